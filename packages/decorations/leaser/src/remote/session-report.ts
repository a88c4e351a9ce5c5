import type { LeaseTable } from '../table/lease-table.ts';

/** Asks for the claims of one lease session. */
export interface SessionRequest {
  readonly session: string;
  /** The `cursor` of an earlier report. The answer then lists only the changes since that report, if the member still knows them. */
  readonly since?: string;
  /** If it is set, the answer waits for a change. Its text has no meaning. */
  readonly seen?: string;
}

/** The claims of one lease session, for a process that has no lease table. */
export interface SessionReport {
  /** A client of 0.11 returns this as `seen`. Without it, that client would poll without waiting. */
  readonly summary: '';
  /** The token is 0 while a claim waits. The place is 0 unless the claim waits and has the `placeMark`. */
  readonly claims: readonly (readonly [claim: string, token: number, place: number])[];
  /** The ids of the claims that are gone since the request's `since`. If this field exists, `claims` lists only the claims that have changed. */
  readonly removed?: readonly string[];
  /** All revoked claims of the session, if it has any. `claims` and `removed` treat a revoked claim as gone. */
  readonly revoked?: readonly string[];
  readonly cursor?: string;
  /** The number of the session's last renewal, or 0 if the table lacks the session. */
  readonly renewal: number;
  /** True if the requester may append batches. */
  readonly allowsBatches: boolean;
}

/**
 * A claim's id ends with this mark if its caller wants to know its queue position. Every member can see the mark, so no request has to list such
 * claims.
 */
export const placeMark = '+';

export function reportedClaim(table: LeaseTable, claim: string): SessionReport['claims'][number] {
  const { token = 0, names = [] } = table.find(claim) ?? {};
  const hasPlace = token === 0 && claim.endsWith(placeMark);
  return [claim, token, hasPlace ? Math.max(0, ...names.map((name) => table.placeOf(name, claim))) : 0];
}
