/** Code that the packages of paxakos share. It can change in any release. */

export { type AppendHistory, AppendSessions } from './append-sessions.ts';
export { errorAfter, leavesDoubt } from './doubt.ts';
export { DueQueue } from './due-queue.ts';
export { type Cancellation, SpareSignals } from './spare-signals.ts';
export { TicketQueue, ticketLimits } from './ticket-queue.ts';
