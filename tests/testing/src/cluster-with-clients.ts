import type {
  AnyState,
  EntryOf,
  LogEntry,
  Member,
  NodeOptions,
  PaxakosEvent,
  PaxakosNode,
  Storage,
  Transport,
} from '@paxakos/core';
import { volatileStorage } from '@paxakos/core/memory';
import { RunningCluster } from './running-cluster.ts';
import type { NodeClock } from './test-clock.ts';

export type AmountEntry = LogEntry<'add', { readonly amount: number }, number>;

/** A state whose outcome is the sum of all amounts. */
export class Sum {
  readonly entryTypes: string[] = ['add'];
  sum: number;

  constructor(sum = 0) {
    this.sum = sum;
  }

  apply({ amount }: AmountEntry): number {
    this.sum += amount;
    return this.sum;
  }

  freeze(): number {
    return this.sum;
  }
}

let entries = 0;

export function addAmount(amount: number): AmountEntry {
  entries += 1;
  return { id: `add/${entries}`, type: 'add', amount };
}

/** The options that place a member or a client in the cluster. */
export interface Placement {
  readonly id: string;
  readonly transport: Transport;
  readonly clock: NodeClock;
  readonly random: () => number;
}

export interface MemberPlacement extends Placement {
  readonly members: readonly Member[];
  readonly storage: Storage;
}

/** Members and any number of clients, on one virtual clock. A subclass adds the decorations, on which this package must not depend. */
export abstract class ClusterWithClients<
  S extends AnyState,
  Apis extends object,
  Client,
  Options,
> extends RunningCluster<S, Apis> {
  readonly #clients = new Map<Client, NodeClock>();

  constructor(seed = 7, ids: readonly string[] = ['a', 'b', 'c']) {
    super({ ids, seed, scribbles: true });
  }

  protected abstract startMember(
    placement: MemberPlacement,
    given: Partial<NodeOptions<S>>,
  ): Promise<PaxakosNode<EntryOf<S>, S> & Apis>;

  protected abstract startClient(placement: Placement, given: Partial<Options>): Promise<Client>;

  #place(id: string): Placement {
    return { id, clock: this.clock.view(), transport: this.network.transport(id), random: this.random };
  }

  override async start(id: string, options: Partial<NodeOptions<S>> = {}): Promise<PaxakosNode<EntryOf<S>, S> & Apis> {
    const placement = { ...this.#place(id), members: this.founders, storage: volatileStorage() };
    const node = await this.clock.run(this.startMember(placement, options));
    const events: PaxakosEvent[] = [];
    for (const type of ['hookError', 'failure', 'trouble'] as const)
      node.on(type, (event) => events.push(event as PaxakosEvent));
    this.lives.set(id, { node, clock: placement.clock, transport: placement.transport, events: events as never });
    return node;
  }

  /** Starts all members, and lets a lead. */
  async startLed(options?: Partial<NodeOptions<S>>): Promise<this> {
    await this.startAll(options);
    await this.clock.run(this.node('a').append({ id: 'first', type: 'add', amount: 0 } as never));
    await this.level();
    return this;
  }

  /** Connects a client that uses `member` at first. */
  connect(id: string, member = 'a', options: Partial<Options> = {}): Promise<Client> {
    return this.clock.run(this.connecting(id, { members: [{ id: member }], ...options }));
  }

  /** Begins to connect a client, without advancing the clock. */
  async connecting(id: string, options: Partial<Options>): Promise<Client> {
    const placement = this.#place(id);
    const client = await this.startClient(placement, options);
    this.#clients.set(client, placement.clock);
    return client;
  }

  transportOf(id: string): Transport {
    return this.of(id).transport;
  }

  clockOf(client: Client): NodeClock {
    return this.#clients.get(client) as NodeClock;
  }

  /** Suspends a member, as SIGSTOP does. */
  pause(id: string): void {
    this.of(id).clock.freeze();
    this.network.pause(id);
  }

  resume(id: string): void {
    this.of(id).clock.thaw();
    this.network.resume(id);
  }
}
