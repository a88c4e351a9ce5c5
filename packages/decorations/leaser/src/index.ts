export { LeaseLostError, LeaseTableFullError, LeaseTimeoutError } from '@paxakos/errors';
export type { ClearerOptions } from './clearing/clearer-options.ts';

export type { Lease } from './lease.ts';
export { type LeaserApi, leaser } from './leaser.ts';
export type { LeaserOptions, TakeLeaseOptions } from './leaser-options.ts';

export { claimDetails } from './table/claim-notes.ts';

export type {
  ClaimRequest,
  ClearEntry,
  EndEntry,
  ExtendEntry,
  LeaseClaim,
  LeaseEntry,
  LeaseSession,
  ReleaseEntry,
  TakeEntry,
  TakeResult,
} from './table/lease-entry.ts';
export { leaseFormats } from './table/lease-format.ts';
export { type FrozenLeases, LeaseTable } from './table/lease-table.ts';
