/** The request engine: the two ends of a link on which messages get lost, repeated and reordered. */

export { Outbox, type OutboxParts } from './outbox.ts';
export { type RequestState, RequestTable } from './request-table.ts';
