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
  /** Changes if a claim is granted, moves up, or is cleared. It only decides when a report is sent, never whether a lease is held. */
  readonly summary: string;
  /** The token is 0 while a claim waits. The place is 0 unless the claim waits and places were requested. */
  readonly claims: readonly (readonly [claim: string, token: number, place: number])[];
  /** If this list exists, `claims` contains only the claims that have changed, and the list those that are gone. */
  readonly removed?: readonly string[];
  /** All revoked claims of the session, if it has any. The other lists treat these claims as gone. */
  readonly revoked?: readonly string[];
  readonly cursor?: string;
  /** The number of the session's last renewal, or 0 if the table lacks the session. */
  readonly renewal?: number;
  /** True if the requester may append batches. */
  readonly allowsBatches?: boolean;
}

/** The suffix of a claim id whose caller wants queue positions. Every member can see the suffix, so no request has to list such claims. */
export const placeMark = '+';

export function reportedClaim(table: LeaseTable, claim: string, withPlace: boolean): SessionReport['claims'][number] {
  const { token = 0, names = [] } = table.find(claim) ?? {};
  return [claim, token, withPlace && token === 0 ? Math.max(0, ...names.map((name) => table.placeOf(name, claim))) : 0];
}

/** Returns the report of all claims for a request, or `undefined` if the requester has already seen it. */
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
