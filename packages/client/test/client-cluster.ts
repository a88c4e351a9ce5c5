import { autofill } from '@paxakos/autofill';
import {
  type ClusterMaps,
  type CoordinatedState,
  coordinated,
  type Elections,
  elections,
  locks,
  type ManagedLocks,
  maps,
  type Presence,
  presence,
} from '@paxakos/coordination';
import {
  createNode,
  type DecorationHost,
  defineDecoration,
  type LogEntry,
  type NodeOptions,
  type PaxakosEvent,
} from '@paxakos/core';
import { volatileStorage } from '@paxakos/core/memory';
import { type DelegationOptions, delegation } from '@paxakos/delegation';
import { ensureLeadership } from '@paxakos/ensure-leadership';
import { heartbeats } from '@paxakos/heartbeats';
import { type NodeClock, RunningCluster } from '@paxakos/testing';
import { trackLeadership } from '@paxakos/track-leadership';
import {
  type Clients,
  type ClientsOptions,
  type ConnectedClient,
  type ConnectOptions,
  clients,
  connect,
} from '../src/index.ts';

export type AddEntry = LogEntry<'add', { readonly amount: number }, number>;

/** A state whose outcome is the sum of all amounts. */
class Sum {
  readonly entryTypes = ['add'];
  sum: number;

  constructor(sum = 0) {
    this.sum = sum;
  }

  apply({ amount }: AddEntry): number {
    this.sum += amount;
    return this.sum;
  }

  freeze(): number {
    return this.sum;
  }
}

type State = CoordinatedState<Sum>;
type Values = { readonly config: unknown; readonly stock: number };
export type TestClient = ConnectedClient<Values, AddEntry>;

interface Apis {
  readonly clients: Clients;
  readonly locks: ManagedLocks;
  readonly elections: Elections;
  readonly maps: ClusterMaps<Values>;
  readonly presence: Presence;
}

export const durationMs = 6_000;
const mapNames = { config: true, stock: true } as const;

/** Three members and any number of clients, on one virtual clock. */
export class ClientCluster extends RunningCluster<State, Apis> {
  readonly #clients = new Map<TestClient, NodeClock>();
  /** Applies to the members that start from now on. */
  clientsOptions: ClientsOptions = {};
  delegationOptions: DelegationOptions = {};
  /** Install a layer below `delegation`, and one between `delegation` and `clients`. */
  installFirst: (host: DecorationHost) => void = () => {};
  installBelow: (host: DecorationHost) => void = () => {};

  constructor(seed = 7, ids = ['a', 'b', 'c']) {
    super({ ids, seed, scribbles: true });
  }

  override async start(id: string, options: Partial<NodeOptions<State>> = {}) {
    const clock = this.clock.view();
    const transport = this.network.transport(id);
    const state = coordinated({ create: () => new Sum(), thaw: (sum: number) => new Sum(sum) });
    const { founders: members, random } = this;
    const builder = createNode({ id, members, state, transport, storage: volatileStorage(), clock, random, ...options })
      .with(defineDecoration()({ name: 'first', install: (host) => this.installFirst(host) ?? {} }))
      .with(trackLeadership())
      .with(heartbeats())
      .with(autofill())
      .with(ensureLeadership())
      .with(delegation(this.delegationOptions))
      .with(defineDecoration()({ name: 'below', install: (host) => this.installBelow(host) ?? {} }))
      .with(clients(this.clientsOptions))
      .with(locks({ durationMs }))
      .with(elections())
      .with(presence())
      .with(maps<Values>(mapNames));
    const node = await this.clock.run(builder.start());
    const events: PaxakosEvent[] = [];
    for (const type of ['hookError', 'failure', 'trouble'] as const)
      node.on(type, (event) => events.push(event as PaxakosEvent));
    this.lives.set(id, { node, clock, transport, events: events as never });
    return node;
  }

  /** Connects a client that uses `member` at first. */
  connect(id: string, member = 'a', options: Partial<ConnectOptions<Values>> = {}): Promise<TestClient> {
    return this.clock.run(this.connecting(id, { members: [{ id: member }], ...options }));
  }

  /** Begins to connect a client, without advancing the clock. */
  async connecting(id: string, options: Partial<ConnectOptions<Values>>): Promise<TestClient> {
    const clock = this.clock.view();
    const common = { id, transport: this.network.transport(id), clock, random: this.random, maps: mapNames };
    const client = await connect<Values, AddEntry>({ ...common, members: [], locks: { durationMs }, ...options });
    this.#clients.set(client, clock);
    return client;
  }

  clockOf(client: TestClient): NodeClock {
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

  /** Resolves to the sum of all amounts that have taken effect. */
  sumAt(id: string): Promise<number> {
    return this.clock.run(this.node(id).read(({ own }) => own.sum, { consistency: 'linearizable' }));
  }
}

/** Starts a cluster that a leads. */
export async function startedCluster(seed?: number, options?: Partial<NodeOptions<State>>): Promise<ClientCluster> {
  const cluster = await new ClientCluster(seed).startAll(options);
  await cluster.clock.run(cluster.node('a').append({ id: 'first', type: 'add', amount: 0 }));
  await cluster.level();
  return cluster;
}

/** Collects items until their iterator ends or throws. */
export function collect<Item>(source: AsyncIterable<Item>): { readonly items: Item[]; readonly end: Promise<unknown> } {
  const items: Item[] = [];
  const read = async (): Promise<void> => {
    for await (const item of source) items.push(item);
  };
  return { items, end: read().catch((error: unknown) => error) };
}

let entries = 0;

export function add(amount: number): AddEntry {
  entries += 1;
  return { id: `add/${entries}`, type: 'add', amount };
}
