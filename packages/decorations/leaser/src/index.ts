export { LeaseLostError, LeaseTableFullError, LeaseTimeoutError } from '@paxakos/errors';
export type { ClearerOptions } from './clearing/clearer-options.ts';
export { sessionClearer } from './clearing/session-clearer.ts';
export type { Lease } from './lease.ts';
export { type LeaserApi, leaser } from './leaser.ts';
export { checkedLeaseNames, type LeaserOptions, type TakeLeaseOptions } from './leaser-options.ts';
export type { PortableLeases } from './portable-leases.ts';
export { RemoteLeaser } from './remote/remote-leaser.ts';
export type { RemoteTable } from './remote/remote-session.ts';
export { SessionFeeds } from './remote/session-feeds.ts';
export { type SessionReport, type SessionRequest, sessionReport } from './remote/session-report.ts';
export type { LeaseCaller } from './session/lease-handle.ts';
export { checkedLabel, claimDetails, wallMsOf } from './table/claim-notes.ts';
export {
  type BatchOutcome,
  type BatchResult,
  decodeLeaseBatch,
  type LeaseBatch,
  type LeaseBatchEntry,
} from './table/lease-batch.ts';
export type {
  ClaimRequest,
  ClearEntry,
  EndEntry,
  ExtendEntry,
  LeaseClaim,
  LeaseEntry,
  LeaseSession,
  ReleaseEntry,
  RevokeEntry,
  TakeEntry,
  TakeResult,
} from './table/lease-entry.ts';
export { LeaseFormat, leaseFormats } from './table/lease-format.ts';
export { type FrozenLeases, LeaseTable } from './table/lease-table.ts';
export { hasLostProperty } from './table/plain-copy.ts';
