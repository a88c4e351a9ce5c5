import type { ClaimRequest, LeaseEntry } from '../src/index.ts';

interface ModelClaim extends ClaimRequest {
  readonly session: string;
  isHeld: boolean;
}

/** A lease table without tokens, sizes or indexes. After each entry, it looks at all claims again, until nothing changes. */
export class LeaseModel {
  claims: readonly ModelClaim[] = [];
  readonly #renewals = new Map<string, number>();

  apply(entry: LeaseEntry): void {
    switch (entry.type) {
      case 'lease/take':
        for (const request of entry.claims) this.#take(entry.session, request);
        this.#renew(entry.session);
        break;
      case 'lease/extend':
        this.#renew(entry.session);
        break;
      case 'lease/release':
        this.#keep(({ claim }) => !entry.claims.includes(claim));
        break;
      case 'lease/end':
        this.#keep(({ session }) => session !== entry.session);
        break;
      case 'lease/clear':
        if (this.renewalsOf(entry.session) === entry.renewal) this.#keep(({ session }) => session !== entry.session);
        break;
    }
  }

  /** Returns the number of renewals of a session. The model of a `lease/clear` entry contains this number. */
  renewalsOf(session: string): number {
    return this.#renewals.get(session) ?? 0;
  }

  #renew(session: string): void {
    this.#renewals.set(session, this.renewalsOf(session) + 1);
  }

  #take(session: string, request: ClaimRequest): void {
    if (this.claims.some(({ claim }) => claim === request.claim)) return;
    const made = { ...request, session, isHeld: false };
    if (request.queue || this.#isNext(made, this.claims)) this.claims = [...this.claims, made];
    this.#settle();
  }

  #keep(isKept: (claim: ModelClaim) => boolean): void {
    this.claims = this.claims.filter(isKept);
    this.#settle();
  }

  #settle(): void {
    const next = this.claims.find((claim, at) => !claim.isHeld && this.#isNext(claim, this.claims.slice(0, at)));
    if (next === undefined) return;
    next.isHeld = true;
    this.#settle();
  }

  /** Returns true if no earlier claim for the same leases waits, and if the limits permit one more holder of each lease. */
  #isNext({ names, limit }: ModelClaim, earlier: readonly ModelClaim[]): boolean {
    return names.every((name) => {
      const line = earlier.filter((other) => other.names.includes(name));
      return line.every(({ isHeld }) => isHeld) && line.length < Math.min(limit, ...line.map((other) => other.limit));
    });
  }
}
