import type { OpenRounds } from '../../src/contracts/internal-host.ts';
import {
  createNode as createPlainNode,
  type NodeOptions,
  type PaxakosEvent,
  type PaxakosNode,
  type Snapshot,
  type Storage,
  type Tuning,
} from '../../src/index.ts';
import { defineInternalDecoration } from '../../src/internal/index.ts';
import { type MemoryNetwork, memoryNetwork, volatileStorage } from '../../src/memory/index.ts';
import type { Starting } from '../../src/node/runtime/node-options.ts';
import { seeded, TestClock } from './test-clock.ts';
import { TestDisk } from './test-disk.ts';
import { type Ledger, ledgers, type Op } from './test-state.ts';

export type TestNode = PaxakosNode<Op, Ledger>;

export interface ClusterOptions {
  readonly ids?: readonly string[];
  readonly window?: number;
  readonly tuning?: Partial<Tuning>;
  /** If true, each node has a disk that keeps its records. Default: false. */
  readonly disks?: boolean;
  readonly seed?: number;
  readonly retain?: number;
}

export interface StartOptions extends Partial<Omit<NodeOptions<Ledger>, 'starting'>> {
  readonly starting?: Starting;
  /** The types of entry that the code of the node handles. Default: all. */
  readonly entryTypes?: readonly Op['type'][];
  /** Adds decorations to the node before it starts. */
  readonly build?: (builder: ReturnType<typeof createNode<Ledger>>) => { start(): Promise<TestNode> };
}

interface Running {
  readonly node: TestNode;
  readonly kill: () => void;
  readonly pending: () => number;
  readonly events: PaxakosEvent<Op>[];
  readonly openRounds: () => OpenRounds;
}

type Decorate = <Builder extends object>(builder: Builder) => Builder;

/** The path of a module that adds decorations to each node. Another package uses it to run these tests with decorations. */
const decorating = process.env.PAXAKOS_TEST_DECORATE;
const decorate: Decorate =
  decorating === undefined
    ? (builder) => builder
    : ((await import(decorating)) as { readonly decorate: Decorate }).decorate;

/** Creates a node like core's `createNode`, and adds the decorations of the module in `PAXAKOS_TEST_DECORATE`, if it is set. */
export const createNode: typeof createPlainNode = (options) => decorate(createPlainNode(options));

const noted: readonly PaxakosEvent['type'][] = [
  'init',
  'founding',
  'statusChange',
  'activate',
  'install',
  'apply',
  'eject',
  'gaps',
  'outdated',
  'replaced',
  'stranded',
  'hookError',
  'trouble',
  'failure',
];

/**
 * A cluster on a virtual clock and an in-memory network. The network overwrites each frame after its delivery, so a node that
 * keeps a frame without copying it fails (H62).
 */
export class TestCluster {
  readonly ids: readonly string[];
  readonly clock: TestClock = new TestClock();
  readonly network: MemoryNetwork;
  readonly random: () => number;
  readonly disks: Map<string, TestDisk> = new Map();
  readonly #running = new Map<string, Running>();
  readonly #ledgers = new Map<string, Ledger>();
  readonly #options: ClusterOptions;

  constructor(options: ClusterOptions = {}) {
    this.#options = options;
    this.ids = options.ids ?? ['a', 'b', 'c'];
    this.random = seeded(options.seed ?? 1);
    this.network = memoryNetwork({ clock: this.clock.view(), random: this.random, scribbles: true });
    if (options.disks === true)
      for (const id of this.ids) this.disks.set(id, new TestDisk(options.retain, `disk-${id}`));
  }

  /** The options of one node. */
  optionsOf(id: string): NodeOptions<Ledger> {
    const { window, tuning, retain } = this.#options;
    const storage: Storage = this.disks.get(id)?.storage() ?? volatileStorage(retain === undefined ? {} : { retain });
    return {
      id,
      members: this.ids.map((founder) => ({ id: founder })),
      ...(window !== undefined && { concurrency: window }),
      state: ledgers((ledger) => this.#ledgers.set(id, ledger)),
      transport: this.network.transport(id),
      storage,
      clock: this.clock.view(),
      random: this.random,
      tuning: tuning ?? {},
    };
  }

  async start(id: string, options: StartOptions = {}): Promise<TestNode> {
    const { build, entryTypes, ...given } = options;
    const clock = this.clock.view();
    const state = ledgers((ledger) => this.#ledgers.set(id, ledger), entryTypes);
    const all: NodeOptions<Ledger> = { ...this.optionsOf(id), state, clock, ...given };
    const events: PaxakosEvent<Op>[] = [];
    // This decoration collects the events. Unlike a listener of the node, it also sees the events that occur while the node
    // starts.
    let openRounds = (): OpenRounds => ({ from: 1, to: 0, committed: 0, clusters: [] });
    const watching = defineInternalDecoration()({
      name: 'watching',
      install: ({ onEvent, openRounds: seen }) => {
        openRounds = seen;
        for (const type of noted) onEvent(type, (event) => events.push(event as PaxakosEvent<Op>));
        return {};
      },
    });
    const builder = createNode(all).with(watching) as ReturnType<typeof createNode<Ledger>>;
    const node = await this.clock.run((build?.(builder) ?? builder).start());
    const kill = (): void => {
      clock.kill();
      this.disks.get(id)?.crash();
      void all.transport?.close();
    };
    this.#running.set(id, { node, kill, pending: () => clock.pending, events, openRounds });
    return node;
  }

  /** Starts all nodes, and waits until the cluster is founded. */
  async startAll(options: StartOptions = {}): Promise<readonly TestNode[]> {
    const nodes = await Promise.all(this.ids.map((id) => this.start(id, options)));
    await this.clock.until(() => nodes.every((node) => node.participation.type === 'active'));
    return nodes;
  }

  /** Ends a node as `kill -9` does. */
  kill(id: string): void {
    this.#running.get(id)?.kill();
    this.#running.delete(id);
  }

  /** Kills a node and starts it again, with its disk if it has one. */
  async restart(id: string, options: StartOptions = {}): Promise<TestNode> {
    this.kill(id);
    return await this.start(id, options);
  }

  async stop(id: string): Promise<Snapshot | undefined> {
    const snapshot = await this.clock.run(this.node(id).stop());
    this.#running.delete(id);
    return snapshot;
  }

  async stopAll(): Promise<void> {
    await this.clock.run(Promise.all([...this.#running.values()].map(({ node }) => node.stop())));
    this.#running.clear();
  }

  node(id: string): TestNode {
    const running = this.#running.get(id);
    if (running === undefined) throw new Error(`node ${id} is not running`);
    return running.node;
  }

  /** The rounds that the node's window covers, and the clusters that govern them. */
  openRounds(id: string): OpenRounds {
    this.node(id);
    return (this.#running.get(id) as Running).openRounds();
  }

  get nodes(): readonly TestNode[] {
    return [...this.#running.values()].map(({ node }) => node);
  }

  /** Returns the number of timers that the node has set and that have not fired yet. */
  pending(id: string): number {
    return this.#running.get(id)?.pending() ?? 0;
  }

  events<Type extends PaxakosEvent['type']>(
    id: string,
    type: Type,
  ): readonly Extract<PaxakosEvent<Op>, { readonly type: Type }>[] {
    const events = this.#running.get(id)?.events ?? [];
    return events.filter((event) => event.type === type) as never;
  }

  /** The state that a node created last. */
  ledger(id: string): Ledger {
    const ledger = this.#ledgers.get(id);
    if (ledger === undefined) throw new Error(`node ${id} has not created a state`);
    return ledger;
  }

  /** Waits until these nodes have applied every committed round. Default: all running nodes. */
  async level(...ids: readonly string[]): Promise<void> {
    const names = ids.length > 0 ? ids : [...this.#running.keys()];
    const rounds = (): readonly number[] => names.map((id) => this.node(id).round);
    await this.clock.until(() => {
      const target = Math.max(...names.map((id) => this.node(id).committed));
      return rounds().every((round) => round === target);
    });
  }

  /** Returns the log of each of these nodes: the ids of the entries that its state has applied. Default: all running nodes. */
  logs(...ids: readonly string[]): readonly (readonly string[])[] {
    return (ids.length > 0 ? ids : [...this.#running.keys()]).map((id) => this.ledger(id).log);
  }

  /** Appends and waits for the outcome. */
  async append(id: string, entry: Op, options?: Parameters<TestNode['append']>[1]): Promise<unknown> {
    const commit = await this.clock.run(this.node(id).append(entry, options));
    return this.clock.run(commit.applied() as Promise<unknown>);
  }
}

/** Creates a cluster and starts all of its nodes. */
export async function startedCluster(options: ClusterOptions = {}, each: StartOptions = {}): Promise<TestCluster> {
  const cluster = new TestCluster(options);
  await cluster.startAll(each);
  return cluster;
}
