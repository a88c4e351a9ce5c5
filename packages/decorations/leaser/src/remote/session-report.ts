import type { LeaseTable } from '../table/lease-table.ts';

/** Asks for the claims of one lease session. */
export interface SessionRequest {
  readonly session: string;
  /** If true, the report contains the queue positions of waiting claims. */
  readonly withPlaces: boolean;
  /** The summary of an earlier report. If it is set, the answer waits until the summary differs. */
  readonly seen?: string;
  /**
   * The `cursor` of an earlier report, or an empty string. `SessionFeeds` then reports only the changes since that report, if it can. With
   * `seen`, the answer waits for such a change.
   */
  readonly since?: string;
}

/** The claims of one lease session, for a process that has no lease table. The optional fields answer a request that has `since`. */
export interface SessionReport {
  /**
   * A short text that changes if a claim is granted, moves up in a queue, or is cleared. It only decides when a report is sent, never whether a lease
   * is held.
   */
  readonly summary: string;
  /** The token is 0 while a claim waits. The place is 0 unless the claim waits and places were requested. */
  readonly claims: readonly (readonly [claim: string, token: number, place: number])[];
  /** The ids of the claims that are gone since the request's `since`. If this field exists, `claims` lists only the claims that have changed. */
  readonly removed?: readonly string[];
  /** All revoked claims of the session, if it has any. `claims` and `removed` treat a revoked claim as gone. */
  readonly revoked?: readonly string[];
  readonly cursor?: string;
  /** The number of the session's last renewal, or 0 if the table lacks the session. */
  readonly renewal?: number;
  /** True if the requester may append batches. */
  readonly allowsBatches?: boolean;
}

/**
 * A claim's id ends with this mark if its caller wants to know its queue position. Every member can see the mark, so no request has to list such
 * claims.
 */
export const placeMark = '+';

export function reportedClaim(table: LeaseTable, claim: string, withPlace: boolean): SessionReport['claims'][number] {
  const { token = 0, names = [] } = table.find(claim) ?? {};
  return [claim, token, withPlace && token === 0 ? Math.max(0, ...names.map((name) => table.placeOf(name, claim))) : 0];
}

/** Returns a report of all claims of the requested session, or `undefined` if its summary equals `seen`, so that the requester already has it. */
export function sessionReport(
  table: LeaseTable,
  { session, withPlaces, seen }: SessionRequest,
): SessionReport | undefined {
  const claims = Array.from(table.claimsOf(session), (claim) => reportedClaim(table, claim, withPlaces));
  const lastToken = claims.reduce((last, [, token]) => Math.max(last, token), 0);
  const places = claims.reduce((sum, [, , place]) => sum + place, 0);
  const summary = `${claims.length}/${lastToken}/${places}`;
  return summary === seen ? undefined : { summary, claims };
}
