/** Code that the packages of paxakos share. It can change in any release. */

export { sessionClearer } from './clearing/session-clearer.ts';
export { checkedLeaseNames } from './leaser-options.ts';
export type { PortableLeases } from './portable-leases.ts';
export { RemoteLeaser } from './remote/remote-leaser.ts';
export type { RemoteTable } from './remote/remote-session.ts';
export { SessionFeeds } from './remote/session-feeds.ts';
export type { SessionReport, SessionRequest } from './remote/session-report.ts';
export type { LeaseCaller } from './session/lease-handle.ts';
export { checkedLabel, wallMsOf } from './table/claim-notes.ts';
export { decodeLeaseBatch, type LeaseBatch, type LeaseBatchEntry } from './table/lease-batch.ts';
export type { RevokeEntry } from './table/lease-entry.ts';
export { LeaseFormat } from './table/lease-format.ts';
export { hasLostProperty } from './table/plain-copy.ts';
