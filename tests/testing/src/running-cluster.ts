import type {
  AnyState,
  EntryOf,
  Member,
  NodeOptions,
  PaxakosEvent,
  PaxakosNode,
  Snapshot,
  Transport,
} from '@paxakos/core';
import { type MemoryNetwork, memoryNetwork } from '@paxakos/core/memory';
import { seeded } from './seeded.ts';
import { type NodeClock, TestClock } from './test-clock.ts';

/** One life of a node: from its start until it is killed or stopped. */
export interface NodeLife<S extends AnyState, Apis extends object> {
  readonly node: PaxakosNode<EntryOf<S>, S> & Apis;
  readonly clock: NodeClock;
  readonly transport: Transport;
  readonly events: readonly PaxakosEvent<EntryOf<S>>[];
}

/** The options that all nodes of a cluster share. */
export interface RunningClusterOptions {
  /** The ids of the founders. */
  readonly ids: readonly string[];
  readonly seed: number;
  /** If true, the network overwrites each frame after its delivery, to find code that keeps a reference to it. Default: false. */
  readonly scribbles?: boolean;
  /** Default: a clock whose `run` waits for at most two minutes. */
  readonly clock?: TestClock;
}

/** A cluster of nodes with a common virtual clock and an in-memory network. Subclasses define how a node starts. */
export abstract class RunningCluster<S extends AnyState, Apis extends object, Given = Partial<NodeOptions<S>>> {
  readonly ids: readonly string[];
  /** The `members` option of every node, including those that join later. */
  readonly founders: readonly Member[];
  readonly clock: TestClock;
  readonly random: () => number;
  readonly network: MemoryNetwork;
  protected readonly lives: Map<string, NodeLife<S, Apis>> = new Map();

  constructor({ ids, seed, scribbles = false, clock = new TestClock() }: RunningClusterOptions) {
    this.ids = ids;
    this.founders = ids.map((id) => ({ id }));
    this.clock = clock;
    this.random = seeded(seed);
    this.network = memoryNetwork({ clock: clock.view(), random: this.random, scribbles });
  }

  /** Starts a node, and adds it to `lives`. */
  abstract start(id: string, given?: Given): Promise<PaxakosNode<EntryOf<S>, S> & Apis>;

  /** Starts all nodes, and waits until the cluster is founded. */
  async startAll(given?: Given): Promise<this> {
    const nodes = await Promise.all(this.ids.map((id) => this.start(id, given)));
    await this.clock.until(() => nodes.every((node) => node.participation.type === 'active'));
    return this;
  }

  protected of(id: string): NodeLife<S, Apis> {
    const life = this.lives.get(id);
    if (life === undefined) throw new Error(`node ${id} is not running`);
    return life;
  }

  node(id: string): PaxakosNode<EntryOf<S>, S> & Apis {
    return this.of(id).node;
  }

  get nodes(): readonly (PaxakosNode<EntryOf<S>, S> & Apis)[] {
    return [...this.lives.values()].map(({ node }) => node);
  }

  /** Returns the number of a node's timers that have not fired yet. */
  pending(id: string): number {
    return this.of(id).clock.pending;
  }

  /** Returns the events of one type that a node has emitted since its start. */
  events<Type extends PaxakosEvent['type']>(
    id: string,
    type: Type,
  ): readonly Extract<PaxakosEvent<EntryOf<S>>, { readonly type: Type }>[] {
    return this.of(id).events.filter((event) => event.type === type) as never;
  }

  /** Blocks the event loop while the answers to a node or a client wait. As in Node.js, the overdue timers run before these are read. */
  async block(id: string, ms: number): Promise<void> {
    this.network.pause(id);
    await this.clock.pass(10);
    await this.clock.jump(ms);
    this.network.resume(id);
  }

  /** Ends a node without warning, as `kill -9` ends a process. */
  kill(id: string): void {
    const { clock, transport } = this.of(id);
    clock.kill();
    void transport.close();
    this.lives.delete(id);
  }

  /** Stops a node. Resolves to the number of timers that it has left behind. */
  async stop(id: string): Promise<number> {
    const { node, clock } = this.of(id);
    await this.clock.run(node.stop());
    this.lives.delete(id);
    return clock.pending;
  }

  /** Stops all running nodes, and returns their last snapshots. The nodes can still be inspected afterwards. */
  stopAll(): Promise<readonly (Snapshot | undefined)[]> {
    return this.clock.run(Promise.all(this.nodes.map((node) => node.stop())));
  }

  /** Waits until the given nodes have a state, and have applied the same rounds. By default, waits for all running nodes. */
  async level(...ids: readonly string[]): Promise<void> {
    const nodes = ids.length > 0 ? ids.map((id) => this.node(id)) : this.nodes;
    await this.clock.until(() => {
      const target = Math.max(...nodes.map(({ committed }) => committed));
      return nodes.every(({ round, status }) => round === target && status !== 'disoriented');
    });
  }
}
