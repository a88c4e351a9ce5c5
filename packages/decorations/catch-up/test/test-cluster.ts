import type { Starting } from '@paxakos/core';
import {
  createNode,
  type DecorationHost,
  defineDecoration,
  type NodeOptions,
  type PaxakosEvent,
  type PaxakosNode,
  type Storage,
} from '@paxakos/core';
import { volatileStorage } from '@paxakos/core/memory';
import { noteEvents, RunningCluster } from '@paxakos/testing';
import { type CatchUp, type CatchUpOptions, catchUp } from '../src/index.ts';
import { add, fill, type Op, Sum } from './test-state.ts';

export type TestNode = PaxakosNode<Op, Sum> & { readonly catchUp: CatchUp };

export interface ClusterOptions {
  readonly ids?: readonly string[];
  readonly seed?: number;
  readonly catchUp?: CatchUpOptions<Sum>;
  /** The number of entries before a snapshot that are retained for peers. Default: 0. */
  readonly retain?: number;
  /** The size of the log between two snapshots, in bytes. Default: 4,096. */
  readonly snapshotEveryBytes?: number;
}

export interface StartOptions {
  readonly starting?: Starting;
  readonly flags?: Readonly<Record<string, boolean>>;
  readonly storage?: Storage;
  readonly catchUp?: CatchUpOptions<Sum>;
  /** Installs a fake decoration instead of `catchUp`, so that the test can send any message. */
  readonly fake?: (host: DecorationHost) => void;
  /** The maximum size of a frame, in bytes. Larger frames do not reach the node. */
  readonly frameBytesMax?: number;
}

type Progress = NonNullable<CatchUp['progress']>;

/** Nodes with `catchUp`, on one virtual clock and an in-memory network that overwrites frames after their delivery. */
export class TestCluster extends RunningCluster<Sum, { readonly catchUp: CatchUp }, StartOptions> {
  readonly #progress = new Map<string, Progress[]>();
  readonly #states = new Map<string, Sum>();
  readonly #options: ClusterOptions;

  constructor(options: ClusterOptions = {}) {
    const { ids = ['a', 'b', 'c'], seed = 1 } = options;
    super({ ids, seed, scribbles: true });
    this.#options = options;
  }

  override async start(id: string, options: StartOptions = {}): Promise<TestNode> {
    const { starting, flags, storage, fake, frameBytesMax } = options;
    const { retain = 0, snapshotEveryBytes = 4_096 } = this.#options;
    const clock = this.clock.view();
    const events: PaxakosEvent<Op>[] = [];
    const transport = this.network.transport(id);
    const open = transport.open.bind(transport);
    transport.open = (self, deliver, cluster) =>
      open(self, (frame) => frame.length <= (frameBytesMax ?? frame.length) && deliver(frame), cluster);
    const made = (state: Sum): Sum => {
      this.#states.set(id, state);
      return state;
    };
    const all: NodeOptions<Sum> = {
      id,
      members: this.founders,
      state: {
        create: () => made(new Sum({ sum: 0, retryMs: 250, filling: '' })),
        thaw: (frozen) => made(new Sum(frozen)),
      },
      transport,
      storage: storage ?? volatileStorage({ retain }),
      clock,
      random: this.random,
      snapshotEveryBytes,
      tuning: { recentBytesMax: 1 },
      ...(starting === undefined ? {} : { starting }),
      ...(flags === undefined ? {} : { flags }),
    };
    const real = catchUp<Sum>({ ...this.#options.catchUp, ...options.catchUp });
    const install = (host: DecorationHost): object => {
      fake?.(host);
      return {};
    };
    const standIn = defineDecoration()({ name: 'catchUp', install }) as unknown as typeof real;
    const decorated = createNode<Sum>(all)
      .with(noteEvents(events))
      .with(fake === undefined ? real : standIn);
    const node = (await this.clock.run(decorated.start())) as TestNode;
    const progress: Progress[] = [];
    if (fake === undefined && flags?.catchUp !== false)
      node.catchUp.onProgress((now) => now !== undefined && progress.push(now));
    this.lives.set(id, { node, clock, transport, events });
    this.#progress.set(id, progress);
    return node;
  }

  /** Returns the progress that a node has reported since its last start. */
  progress(id: string): readonly Progress[] {
    const progress = this.#progress.get(id);
    if (progress === undefined) throw new Error(`node ${id} never ran`);
    return progress;
  }

  /** Returns the last state that a node created. */
  state(id: string): Sum {
    const state = this.#states.get(id);
    if (state === undefined) throw new Error(`node ${id} has created no state`);
    return state;
  }

  async append(id: string, entry: Op): Promise<void> {
    const commit = await this.clock.run(this.node(id).append(entry));
    await this.clock.run(commit.applied() as Promise<unknown>);
  }

  /** Appends `count` entries. After many entries, the peers no longer retain all of them. */
  async appendMany(id: string, count: number): Promise<void> {
    const commits = Array.from({ length: count }, () => this.node(id).append(add()));
    for (const commit of await this.clock.run(Promise.all(commits))) await this.clock.run(commit.applied());
  }
}

/** Starts a cluster with all its nodes. */
export async function startedCluster(options: ClusterOptions = {}, each: StartOptions = {}): Promise<TestCluster> {
  const cluster = new TestCluster(options);
  await cluster.startAll(each);
  return cluster;
}

/** Starts a cluster in which `c` was cut off until the other nodes had dropped the entries that `c` lacks. */
export async function leftBehind(options: ClusterOptions = {}, each: StartOptions = {}): Promise<TestCluster> {
  const cluster = await startedCluster(options, each);
  await cluster.append('a', fill(200_000));
  await cluster.level();
  cluster.network.cut('c');
  await cluster.appendMany('a', 300);
  await cluster.level('a', 'b');
  return cluster;
}
