import type { Lease } from '@paxakos/leaser';
import type { WatchedNode } from './decoration-watch.ts';
import { type HolderWatch, sharedValue } from './holder-watch.ts';

/** The names of the leases. There are only two, so that the nodes compete for them. */
export const leaseNames: readonly string[] = ['red', 'green'];

/** Takes leases at random times while a node is running. */
export class LeaseWorkload {
  readonly #watched: WatchedNode;
  readonly #holders: HolderWatch;
  readonly #onTaken: (name: string) => void;

  constructor(watched: WatchedNode, holders: HolderWatch, onTaken: (name: string) => void) {
    this.#watched = watched;
    this.#holders = holders;
    this.#onTaken = onTaken;
  }

  async run(): Promise<void> {
    const { node, context } = this.#watched;
    const { random, signal } = context;
    while (!signal.aborted) {
      await this.#pass(random.between(50, 1_200));
      const durationMs = random.pick([600, 1_000, 1_500]);
      const waitMs = random.pick([0, 1_500, 4_000]);
      const names = random.chance(0.2) ? leaseNames : random.pick(leaseNames);
      const isShared = random.chance(0.3);
      const options = { durationMs, waitMs, ...(isShared && { limit: Number.MAX_SAFE_INTEGER, value: sharedValue }) };
      const lease = await node.leaser.takeLease(names, options).catch(() => undefined);
      if (lease !== undefined && !signal.aborted) await this.#hold(lease);
    }
  }

  async #hold(lease: Lease): Promise<void> {
    const { context } = this.#watched;
    const { clock, count, random, signal } = context;
    let isGivenUp = false;
    lease.signal.addEventListener('abort', () => {
      if (!isGivenUp) count('a lease is lost');
    });
    count('a lease is taken');
    this.#holders.taken(lease, this.#watched);
    for (const name of lease.names) this.#onTaken(name);
    // Most holders keep a lease only for a short time. Some keep it until they lose it, which may never happen.
    const until = clock.now() + random.between(0, random.chance(0.1) ? 4_000 : 700);
    while (!signal.aborted && lease.isHeld && clock.now() < until) {
      if (lease.value !== sharedValue) this.#holders.act(lease, this.#watched);
      await this.#pass(40);
    }
    isGivenUp = true;
    await lease.release();
  }

  #pass(ms: number): Promise<void> {
    return new Promise((resolve) => this.#watched.context.clock.after(ms, resolve));
  }
}
