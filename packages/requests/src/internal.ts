/** Code that the packages of paxakos share. It can change in any release. */

export { DueQueue } from './due-queue.ts';
export { TicketQueue, ticketLimits } from './ticket-queue.ts';
