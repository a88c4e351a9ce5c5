/** The request engine: the two ends of a link on which messages get lost, repeated and reordered. */

export { type CheckedAppend, CheckQueue, type CheckQueueParts } from './check-queue.ts';
export { Outbox, type OutboxParts } from './outbox.ts';
export { type RequestState, RequestTable } from './request-table.ts';
export { Resequencer } from './resequencer.ts';
