/** The part of a lease table that a session keeper reads. */
export interface SessionView {
  /** Returns a claim, whether it holds its leases or is still waiting. */
  find(claim: string): { readonly token?: number } | undefined;
  /** Returns `undefined` if the table does not contain the session. */
  session(session: string): object | undefined;
  /** Returns the ids of a session's claims. */
  claimsOf(session: string): ReadonlySet<string>;
  /** Returns the ids of a session's revoked claims. */
  revokedOf(session: string): ReadonlySet<string> | undefined;
}
