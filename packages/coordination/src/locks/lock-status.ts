import type { Clock } from '@paxakos/core/contracts';
import { claimDetails, type LeaseClaim, type LeaseTable } from '@paxakos/leaser';
import { wallMsOf } from '@paxakos/leaser/internal';
import type { LockClaim, LockStatus } from './locks-api.ts';

/** A status lists at most this many waiters, because a watch rebuilds the status whenever a long queue advances. */
const waitersMax = 1_000;

/**
 * Returns the status of a lock. The result shares no object with the lease table, and no field is `undefined`, so encoding it for a client does not
 * change it.
 */
export function lockStatus(table: LeaseTable, name: string, clock: Clock): LockStatus {
  const nowMs = wallMsOf(clock);
  const { length, first } = table.lineOf(name, waitersMax);
  const holders = table
    .holdersOf(name)
    .map((claim) => ({ ...shown(claim, nowMs), token: claim.token ?? 0, isRevoked: claim.revocation !== undefined }));
  return { name, holders, waiters: first.map((claim) => shown(claim, nowMs)), waiterCount: length };
}

function shown(claim: LeaseClaim, nowMs: number): LockClaim {
  const { holder: node, value } = claim;
  const { label = node, since } = claimDetails(claim);
  return {
    node,
    label,
    ...(since !== undefined && { ageMs: Math.max(0, nowMs - since) }),
    ...(value !== undefined && { value: structuredClone(value) }),
  };
}

/**
 * Returns a fingerprint that changes with the status of a lock, and is the same on all members. Holders and waiters join only at the ends of their
 * lists, so the lengths and the last items reveal every change.
 */
export function statusMark(table: LeaseTable, name: string): string {
  const holders = table.holdersOf(name);
  const revoked = holders.filter(({ revocation }) => revocation !== undefined);
  const { length, first } = table.lineOf(name, waitersMax);
  const last = first.at(-1);
  const waiter = last && [last.holder, claimDetails(last)];
  return JSON.stringify([holders.length, holders.at(-1)?.token, revoked.length, length, waiter]);
}
