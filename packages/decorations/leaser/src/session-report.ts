import type { LeaseTable } from './lease-table.ts';

/** Asks for the claims of one lease session. */
export interface SessionRequest {
  readonly session: string;
  /** If true, the report contains the places of waiting claims. */
  readonly withPlaces: boolean;
  /** The summary of an earlier report. If it is set, the answer waits until the summary differs. */
  readonly seen?: string;
}

/** The claims of one lease session, for a process that has no lease table. */
export interface SessionReport {
  /** Changes if a claim is granted, moves up, or is cleared. It only decides when a report is sent, never whether a lease is held. */
  readonly summary: string;
  /** The token is 0 while a claim waits. The place is 0 unless the claim waits and places were requested. */
  readonly claims: readonly (readonly [claim: string, token: number, place: number])[];
}

/** Returns the report for a request, or `undefined` if the requester has already seen it. */
export function sessionReport(
  table: LeaseTable,
  { session, withPlaces, seen }: SessionRequest,
): SessionReport | undefined {
  const lines = new Map<string, ReadonlyMap<string, number>>();
  const placeIn = (name: string, claim: string): number => {
    const line = lines.get(name) ?? new Map(table.waitersFor(name).map((waiter, at) => [waiter.claim, at + 1]));
    lines.set(name, line);
    return line.get(claim) ?? 0;
  };
  let lastToken = 0;
  let places = 0;
  const claims = Array.from(table.claimsOf(session), (claim) => {
    const { token = 0, names = [] } = table.find(claim) ?? {};
    const place = withPlaces && token === 0 ? Math.max(...names.map((name) => placeIn(name, claim))) : 0;
    lastToken = Math.max(lastToken, token);
    places += place;
    return [claim, token, place] as const;
  });
  const summary = `${claims.length}/${lastToken}/${places}`;
  return summary === seen ? undefined : { summary, claims };
}
