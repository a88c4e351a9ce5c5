import type { Session } from '@paxakos/core';
import { add, type DecoratedCluster } from '@paxakos/testing';

/** One append of a load. */
export interface Append {
  readonly node: string;
  readonly id: string;
  readonly hasTicket: boolean;
  tookMs: number;
  result: { readonly outcome: unknown } | { readonly error: unknown } | undefined;
}

/** Appends on each node at random intervals. Half of the appends have a session ticket. */
export class VirtualLoad {
  readonly appends: Append[] = [];
  /** The nodes that append nothing at the moment. */
  readonly resting = new Set<string>();
  readonly #cluster: DecoratedCluster<object>;

  constructor(cluster: DecoratedCluster<object>) {
    this.#cluster = cluster;
  }

  async begin(id: string): Promise<void> {
    const { clock, random } = this.#cluster;
    const session = await clock.run(this.#cluster.node(id).session());
    const timers = clock.view();
    const next = (): void => {
      if (!this.resting.has(id)) void this.#append(id, random() < 0.5 ? session : undefined);
      timers.after(random() * 80, next);
    };
    next();
  }

  async #append(node: string, session: Session | undefined): Promise<void> {
    const entry = add(1, `e${this.appends.length}`);
    const append: Append = { node, id: entry.id, hasTicket: session !== undefined, tookMs: 0, result: undefined };
    this.appends.push(append);
    const ticket = session?.next();
    const startedAt = this.#cluster.clock.now;
    try {
      const commit = await this.#cluster.node(node).append(entry, ticket && { session: ticket });
      append.result = { outcome: await commit.applied() };
    } catch (error) {
      append.result = { error };
    }
    append.tookMs = this.#cluster.clock.now - startedAt;
    if (ticket !== undefined) session?.acknowledge(ticket);
  }
}
