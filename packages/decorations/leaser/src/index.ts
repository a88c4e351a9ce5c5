export { LeaseLostError, LeaseTableFullError, LeaseTimeoutError } from '@paxakos/errors';
export { checkedLabel, claimDetails, wallMsOf } from './claim-notes.ts';
export type { ClearerOptions } from './clearer-options.ts';
export type { Lease } from './lease.ts';
export {
  type BatchOutcome,
  type BatchResult,
  decodeLeaseBatch,
  type LeaseBatch,
  type LeaseBatchEntry,
} from './lease-batch.ts';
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
} from './lease-entry.ts';
export { LeaseFormat, leaseFormats } from './lease-format.ts';
export type { LeaseCaller } from './lease-handle.ts';
export { type FrozenLeases, LeaseTable } from './lease-table.ts';
export { type LeaserApi, leaser } from './leaser.ts';
export { checkedLeaseNames, type LeaserOptions, type TakeLeaseOptions } from './leaser-options.ts';
export { hasLostProperty } from './plain-copy.ts';
export type { PortableLeases } from './portable-leases.ts';
export { RemoteLeaser } from './remote-leaser.ts';
export type { RemoteTable } from './remote-session.ts';
export { sessionClearer } from './session-clearer.ts';
export { SessionFeeds } from './session-feeds.ts';
export { type SessionReport, type SessionRequest, sessionReport } from './session-report.ts';
