import type { RoundNum } from '@paxakos/core/contracts';
import type { SessionView } from '../session/session-view.ts';
import type { BatchOutcome, LeaseBatch } from '../table/lease-batch.ts';
import type { SessionReport } from './session-report.ts';

interface MirroredClaim {
  readonly token?: number;
  readonly place: number;
}

/**
 * A client's copy of the claims of one session, built from reports and from the outcomes of its batches. The mirror lists exactly the claims that
 * the session had in the mirror's round, and never goes back to an earlier round. A claim that it lists as waiting may have been granted.
 */
export class SessionMirror implements SessionView {
  #round: RoundNum = 0;
  /** The number of the session's last renewal as of `#round`; 0 if the table lacked the session. */
  #renewal: number | undefined = 0;
  readonly #claims = new Map<string, MirroredClaim>();
  readonly #ids = new Set<string>();
  #revoked: ReadonlySet<string> | undefined;
  #waiting = 0;
  cursor = '';

  get isWaiting(): boolean {
    return this.#waiting > 0;
  }

  /** Applies a report, unless it is older than the mirror. Returns the ids of the claims that may have changed. */
  update(round: RoundNum, { claims, removed, revoked, cursor = '', renewal }: SessionReport): readonly string[] {
    if (round < this.#round) return [];
    this.#round = round;
    this.#renewal = renewal;
    this.cursor = cursor;
    const listed = new Set(claims.map(([claim]) => claim));
    const gone = (removed ?? [...this.#ids]).filter((claim) => this.#ids.has(claim) && !listed.has(claim));
    for (const claim of gone) this.#remove(claim);
    const wereRevoked = this.#revoked ?? [];
    this.#revoked = revoked && new Set(revoked);
    return [
      ...gone,
      ...wereRevoked,
      ...(revoked ?? []),
      ...claims.filter((claim) => this.#set(...claim)).map(([claim]) => claim),
    ];
  }

  /**
   * Applies this client's own batch to the mirror without a report, and returns true. That is safe only if the batch's outcome proves that no other
   * entry has changed the session (H26). Otherwise, returns false. The proof uses two numbers of the outcome. Every entry that adds a claim changes
   * the session's `renewal`, and every other entry that removes or revokes a claim changes its `size`.
   */
  advance(
    round: RoundNum,
    { released, claims }: LeaseBatch,
    [previous, renewal, size, ...results]: BatchOutcome,
  ): boolean {
    if (round <= this.#round) return true;
    // The outcome of a batch does not show whether a revoked claim is gone, so a report is needed.
    if (this.#revoked !== undefined) return false;
    if (previous === undefined || previous !== this.#renewal) return false;
    const gone = released.filter((claim) => this.#ids.has(claim));
    const made = claims.filter(({ claim }, at) => typeof results[at] === 'number' && !this.#ids.has(claim));
    if (size !== this.#ids.size - gone.length + made.length) return false;
    this.#round = round;
    this.#renewal = renewal;
    for (const claim of gone) this.#remove(claim);
    for (const [at, { claim }] of claims.entries()) {
      const token = results[at];
      if (typeof token === 'number') this.#set(claim, token, token === 0 ? (this.find(claim)?.place ?? 0) : 0);
    }
    return true;
  }

  /** Returns true if the claim has changed. */
  #set(claim: string, token: number, place: number): boolean {
    const old = this.#claims.get(claim);
    if (old !== undefined && (old.token ?? 0) === token && old.place === place) return false;
    if (old !== undefined && old.token === undefined) this.#waiting -= 1;
    if (token === 0) this.#waiting += 1;
    this.#claims.set(claim, token === 0 ? { place } : { token, place });
    this.#ids.add(claim);
    return true;
  }

  #remove(claim: string): void {
    if (this.#ids.delete(claim) && this.#claims.get(claim)?.token === undefined) this.#waiting -= 1;
    this.#claims.delete(claim);
  }

  find(claim: string): MirroredClaim | undefined {
    return this.#claims.get(claim);
  }

  session(): object | undefined {
    return this.#claims.size > 0 ? this : undefined;
  }

  claimsOf(): ReadonlySet<string> {
    return this.#ids;
  }

  revokedOf(): ReadonlySet<string> | undefined {
    return this.#revoked;
  }
}
