import { autofill } from '@paxakos/autofill';
import { createNode, type LogEntry, type NodeOptions, type PaxakosEvent } from '@paxakos/core';
import { volatileStorage } from '@paxakos/core/memory';
import { delegation } from '@paxakos/delegation';
import { ensureLeadership } from '@paxakos/ensure-leadership';
import { heartbeats } from '@paxakos/heartbeats';
import { type Clients, type ClientsOptions, clients } from '@paxakos/link';
import { type NodeClock, RunningCluster } from '@paxakos/testing';
import { trackLeadership } from '@paxakos/track-leadership';
import {
  type ClusterMaps,
  type CoordinatedClient,
  type CoordinatedClientOptions,
  type CoordinatedState,
  connectCoordinated,
  coordinated,
  type Elections,
  elections,
  locks,
  type ManagedLocks,
  maps,
  type Presence,
  presence,
} from '../src/index.ts';

type AddEntry = LogEntry<'add', { readonly amount: number }, number>;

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
export type TestClient = CoordinatedClient<Values, AddEntry> & Pick<Apis, 'elections' | 'presence'>;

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

  constructor(seed = 7, ids = ['a', 'b', 'c']) {
    super({ ids, seed, scribbles: true });
  }

  override async start(id: string, options: Partial<NodeOptions<State>> = {}) {
    const clock = this.clock.view();
    const transport = this.network.transport(id);
    const state = coordinated({ create: () => new Sum(), thaw: (sum: number) => new Sum(sum) });
    const { founders: members, random } = this;
    const builder = createNode({ id, members, state, transport, storage: volatileStorage(), clock, random, ...options })
      .with(trackLeadership())
      .with(heartbeats())
      .with(autofill())
      .with(ensureLeadership())
      .with(delegation())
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
  connect(id: string, member = 'a', options: Partial<CoordinatedClientOptions<Values>> = {}): Promise<TestClient> {
    return this.clock.run(this.connecting(id, { members: [{ id: member }], ...options }));
  }

  /** Begins to connect a client, without advancing the clock. */
  async connecting(id: string, options: Partial<CoordinatedClientOptions<Values>>): Promise<TestClient> {
    const clock = this.clock.view();
    const common = { id, transport: this.network.transport(id), clock, random: this.random, maps: mapNames };
    const all = { ...common, members: [], locks: { durationMs }, ...options };
    const client = (await connectCoordinated(all, [elections(), presence()])) as unknown as TestClient;
    this.#clients.set(client, clock);
    return client;
  }

  transportOf(id: string) {
    return this.of(id).transport;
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
}

/** Starts a cluster that a leads. */
export async function startedCluster(seed?: number, options?: Partial<NodeOptions<State>>): Promise<ClientCluster> {
  const cluster = await new ClientCluster(seed).startAll(options);
  await cluster.clock.run(cluster.node('a').append({ id: 'first', type: 'add', amount: 0 }));
  await cluster.level();
  return cluster;
}

/** The maps of member c, and those of a client of c, for the tests that apply to both. */
export const mapUsers: Readonly<Record<string, (cluster: ClientCluster) => Promise<ClusterMaps<Values>>>> = {
  member: async (cluster) => cluster.node('c').maps,
  client: async (cluster) => (await cluster.connect('w', 'c')).maps,
};

/** Collects the types of the entries that a member applies from now on. */
export function entryTypesAt(cluster: ClientCluster, id: string): string[] {
  const types: string[] = [];
  cluster.node(id).on('apply', ({ entry }) => entry && types.push(entry.type));
  return types;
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
