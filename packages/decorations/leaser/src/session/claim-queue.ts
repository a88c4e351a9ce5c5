import type { ClaimRequest } from '../table/lease-entry.ts';
import type { LeaseHandle } from './lease-handle.ts';

/** No more claims are added to an entry once its JSON reaches this many characters. */
const entryTextMax = 32_768;

/** The claims of a session that are not in the table yet, as far as this node knows. */
export class ClaimQueue {
  #claims = new Set<LeaseHandle>();
  #isUnsorted = false;
  #isOneByOne = false;

  get size(): number {
    return this.#claims.size;
  }

  has(claim: LeaseHandle): boolean {
    return this.#claims.has(claim);
  }

  add(claim: LeaseHandle): void {
    this.#claims.add(claim);
  }

  /** Requeues a claim that was removed from the table, ahead of claims from later calls. */
  addAgain(claim: LeaseHandle): void {
    this.#claims.add(claim);
    this.#isUnsorted = true;
  }

  delete(claim: LeaseHandle): void {
    this.#claims.delete(claim);
    if (this.#claims.size === 0) this.#isOneByOne = false;
  }

  /** Returns the claims for the next entry. `all` contains all claims of the session, in the order of the calls. */
  next(all: Iterable<LeaseHandle>): readonly ClaimRequest[] {
    if (this.#isUnsorted) this.#claims = new Set([...all].filter((claim) => this.#claims.has(claim)));
    this.#isUnsorted = false;
    const next: ClaimRequest[] = [];
    let text = 0;
    for (const { request } of this.#claims) {
      next.push(request);
      text += JSON.stringify(request).length;
      if (text > entryTextMax || this.#isOneByOne) break;
    }
    return next;
  }

  /** Called if an entry with several claims was refused. A single claim may be to blame, so the claims are now sent one by one. */
  separate(): void {
    this.#isOneByOne = true;
  }
}
