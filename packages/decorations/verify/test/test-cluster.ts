import type { Starting } from '@paxakos/core';
import {
  type Codec,
  createNode,
  type DecorationHost,
  defineDecoration,
  type NodeOptions,
  type PaxakosEvent,
  type PaxakosNode,
} from '@paxakos/core';
import { volatileStorage } from '@paxakos/core/memory';
import { noteEvents, RunningCluster, type TestDisk } from '@paxakos/testing';
import { type Check, type Verify, type VerifyOptions, verify } from '../src/index.ts';
import { add, type Op, Sum } from './test-state.ts';

export type TestNode = PaxakosNode<Op, Sum> & { readonly verify: Verify };

export interface ClusterOptions {
  readonly ids?: readonly string[];
  readonly seed?: number;
  /** The founders' window, in rounds. Default: 4. */
  readonly concurrency?: number;
  readonly verify?: VerifyOptions<Sum, Op>;
  /** Returns the codec of a node. Default: `jsonCodec`. */
  readonly codecOf?: (id: string) => Codec;
}

export interface StartOptions {
  readonly starting?: Starting;
  readonly flags?: Readonly<Record<string, boolean>>;
  readonly disk?: TestDisk;
  readonly node?: Pick<NodeOptions<Sum>, 'tuning' | 'storage'>;
  readonly verify?: VerifyOptions<Sum, Op>;
  /** Installs a fake decoration instead of `verify`, so that the test can send any message. */
  readonly fake?: (host: DecorationHost) => void;
  /** Other decorations, which are installed before (`below`) or after (`above`) `verify`. */
  readonly below?: AnyDecoration;
  readonly above?: AnyDecoration;
}

type AnyDecoration = Parameters<ReturnType<typeof createNode<Sum>>['with']>[0];

const nothing = (name: string): AnyDecoration =>
  defineDecoration()({ name, install: () => ({}) }) as unknown as AnyDecoration;

/** Nodes with `verify`, on one virtual clock and an in-memory network. */
export class TestCluster extends RunningCluster<Sum, { readonly verify: Verify }, StartOptions> {
  readonly #checks = new Map<string, Check[]>();
  readonly #states = new Map<string, Sum>();
  readonly #options: ClusterOptions;

  constructor(options: ClusterOptions = {}) {
    const { ids = ['a', 'b', 'c'], seed = 1 } = options;
    super({ ids, seed, scribbles: true });
    this.#options = options;
  }

  override async start(id: string, options: StartOptions = {}): Promise<TestNode> {
    const { starting, flags, disk, fake, below = nothing('below'), above = nothing('above') } = options;
    const clock = this.clock.view();
    const events: PaxakosEvent<Op>[] = [];
    const transport = this.network.transport(id);
    const made = (state: Sum): Sum => {
      this.#states.set(id, state);
      return state;
    };
    const first = { sum: 0, everyRounds: 10, intervalMs: 1_000, digests: 0 };
    const all: NodeOptions<Sum> = {
      id,
      members: this.founders,
      concurrency: this.#options.concurrency ?? 4,
      state: { create: () => made(new Sum(first)), thaw: (frozen) => made(new Sum(frozen)) },
      transport,
      storage: disk?.storage() ?? volatileStorage(),
      clock,
      random: this.random,
      ...(this.#options.codecOf && { codec: this.#options.codecOf(id) }),
      ...(starting === undefined ? {} : { starting }),
      ...(flags === undefined ? {} : { flags }),
      ...options.node,
    };
    const real = verify<Sum, Op>({ ...this.#options.verify, ...options.verify });
    const install = (host: DecorationHost): object => {
      fake?.(host);
      return {};
    };
    const standIn = defineDecoration()({ name: 'verify', install }) as unknown as typeof real;
    const builder = createNode<Sum>(all)
      .with(noteEvents(events))
      .with(below as never) as unknown as ReturnType<typeof createNode<Sum>>;
    const decorated = builder.with(fake === undefined ? real : standIn).with(above as never);
    const node = (await this.clock.run(decorated.start())) as unknown as TestNode;
    const checks: Check[] = [];
    if (fake === undefined && flags?.verify !== false) node.verify.onCheck((check) => checks.push(check));
    this.lives.set(id, { node, clock, transport, events });
    this.#checks.set(id, checks);
    return node;
  }

  /** Returns the results of the checkpoints that a node has reported since its last start. */
  checks<Type extends Check['type']>(id: string, type: Type): readonly Extract<Check, { readonly type: Type }>[] {
    const checks = this.#checks.get(id);
    if (checks === undefined) throw new Error(`node ${id} never ran`);
    return checks.filter((check) => check.type === type) as never;
  }

  /** Returns the last state that a node created. */
  state(id: string): Sum {
    const state = this.#states.get(id);
    if (state === undefined) throw new Error(`node ${id} has created no state`);
    return state;
  }

  async append(id: string, entry: Op): Promise<number> {
    const commit = await this.clock.run(this.node(id).append(entry));
    await this.clock.run(commit.applied() as Promise<unknown>);
    return commit.round;
  }

  /** Appends one entry after another until the node has applied this round. */
  async appendTo(id: string, round: number): Promise<void> {
    while (this.node(id).round < round) await this.append(id, add());
  }
}

/** Starts a cluster and all its nodes. */
export async function startedCluster(options: ClusterOptions = {}, each: StartOptions = {}): Promise<TestCluster> {
  const cluster = new TestCluster(options);
  await cluster.startAll(each);
  return cluster;
}
