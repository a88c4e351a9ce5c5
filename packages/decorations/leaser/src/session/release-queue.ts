import type { Clock } from '@paxakos/core/contracts';
import { batchClaimsMax } from '../table/lease-batch.ts';

/** Appends the entries that remove claims. Both functions retry until `signal` is aborted. */
export interface ReleaseAppender {
  release(claims: readonly string[], signal: AbortSignal): Promise<unknown>;
  /** Removes the whole session. */
  end(signal: AbortSignal): Promise<unknown>;
}

/** Claims that are released together. */
class ReleaseGroup {
  readonly claims = new Set<string>();
  readonly limit = new AbortController();
  /** Resolves once the claims are removed, or the attempts have ended. */
  readonly done: Promise<void>;
  settle = (): void => {};

  constructor(clock: Clock, limitMs: number) {
    this.done = new Promise((resolve) => {
      const cancel = clock.after(limitMs, () => {
        this.limit.abort();
        resolve();
      });
      this.settle = () => {
        cancel();
        resolve();
      };
    });
  }
}

/**
 * The claims that a session no longer needs. One group of claims is in flight at a time, and all claims released meanwhile share the next entry. If
 * an append fails, its claims are released at the next renewal, or cleared after the session has expired.
 */
export class ReleaseQueue {
  readonly #clock: Clock;
  readonly #limitMs: number;
  readonly #appender: ReleaseAppender;
  #next: ReleaseGroup | undefined;
  #isSending = false;
  /** Resolves once the claims that were queued last are removed, or the attempts have ended. */
  drained: Promise<void> = Promise.resolve();

  constructor(clock: Clock, limitMs: number, appender: ReleaseAppender) {
    this.#clock = clock;
    this.#limitMs = limitMs;
    this.#appender = appender;
  }

  /** Queues claims for the next entry. Resolves once they are removed, or after `limitMs`. Never rejects. */
  add(claims: Iterable<string>): Promise<void> {
    this.#next ??= new ReleaseGroup(this.#clock, this.#limitMs);
    for (const claim of claims) this.#next.claims.add(claim);
    this.drained = this.#next.done;
    return this.drained;
  }

  /** Sends the queued claims, as soon as no other group is in flight. */
  send(): void {
    const group = this.#isSending ? undefined : this.#take();
    if (group === undefined) return;
    this.#isSending = true;
    void this.#release(group).then(() => {
      this.#isSending = false;
      group.settle();
      this.send();
    });
  }

  /**
   * Passes the queued releases to `append`, which sends them in the same batch as new claims. If that batch fails, the releases are sent in an entry
   * of their own.
   */
  sendWith(append: (released: readonly string[]) => Promise<unknown>): void {
    const group = (this.#next?.claims.size ?? 0) > batchClaimsMax ? undefined : this.#take();
    const commit = append([...(group?.claims ?? [])]);
    if (group !== undefined) commit.then(group.settle, () => this.#release(group).then(group.settle));
  }

  /** If releases are queued, appends one `lease/end` for the whole session instead. */
  endSession(): void {
    const group = this.#take();
    if (group !== undefined) this.#appender.end(group.limit.signal).then(group.settle, group.settle);
  }

  #take(): ReleaseGroup | undefined {
    const group = this.#next;
    this.#next = undefined;
    return group;
  }

  #release({ claims, limit }: ReleaseGroup): Promise<unknown> {
    const all = [...claims];
    const commits: Promise<unknown>[] = [];
    for (let from = 0; from < all.length; from += batchClaimsMax)
      commits.push(this.#appender.release(all.slice(from, from + batchClaimsMax), limit.signal));
    return Promise.allSettled(commits);
  }
}
