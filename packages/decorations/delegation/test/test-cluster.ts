import {
  type AppendFunction,
  type AppendOptions,
  type Channel,
  createNode,
  type NodeOptions,
  type PaxakosEvent,
  type PaxakosNode,
  type Transport,
} from '@paxakos/core';
import { defineInternalDecoration, type InternalHost } from '@paxakos/core/internal';
import { volatileStorage } from '@paxakos/core/memory';
import { noteEvents, RunningCluster } from '@paxakos/testing';
import { trackLeadership } from '@paxakos/track-leadership';
import { type Delegation, type DelegationOptions, delegation } from '../src/index.ts';
import { add, type Ledger, ledgers, type Op } from './test-state.ts';

export type TestNode = PaxakosNode<Op, Ledger> & { readonly delegation: Delegation };
export type Below = (next: AppendFunction) => AppendFunction;

export interface StartOptions extends Partial<NodeOptions<Ledger>> {
  readonly delegation?: DelegationOptions<Ledger>;
  /** A layer below the `delegation` decoration. */
  readonly below?: Below;
}

/** A node that sends only the messages that the test writes. */
export interface Stranger {
  readonly heard: Uint8Array[];
  send(to: string, bytes: Uint8Array): void;
}

/** An append that has reached the layers below the `delegation` decoration. */
export interface Landed {
  readonly at: string;
  readonly id: string;
  readonly options: AppendOptions;
}

/** Nodes with delegation, on one virtual clock and an in-memory network that overwrites frames after their delivery. */
export class TestCluster extends RunningCluster<Ledger, { readonly delegation: Delegation }, StartOptions> {
  /** The appends that have reached the layers below the `delegation` decoration, on any node. */
  readonly landed: Landed[] = [];
  readonly #hosts = new Map<string, Pick<InternalHost, 'appendNoop' | 'stepDown'>>();
  readonly #held = new Map<string, (() => void)[]>();
  /** Called for each frame that is sent. Returns false to drop it. */
  onFrame: (from: string, to: string, frame: Uint8Array) => boolean = () => true;

  constructor(ids: readonly string[] = ['a', 'b', 'c'], seed = 1) {
    super({ ids, seed, scribbles: true });
  }

  #transport(id: string): Transport {
    const inner = this.network.transport(id);
    return {
      frameBytesMax: inner.frameBytesMax,
      open: (self, deliver, cluster) => {
        const receive: typeof deliver = (frame, sender) => {
          const held = this.#held.get(id);
          const copy = held === undefined ? frame : frame.slice();
          if (held === undefined) deliver(frame, sender);
          else held.push(() => deliver(copy, sender));
        };
        return inner.open(self, receive, cluster);
      },
      send: (receivers, frame) => {
        const left = receivers.filter((to) => this.onFrame(id, to.id, frame));
        if (left.length > 0) inner.send(left, frame);
      },
      close: () => inner.close(),
    };
  }

  override async start(id: string, options: StartOptions = {}): Promise<TestNode> {
    const { delegation: delegationOptions, below = (next) => next, ...given } = options;
    const clock = this.clock.view();
    const transport = this.#transport(id);
    const events: PaxakosEvent<Op>[] = [];
    const landing = defineInternalDecoration()({
      name: 'landing',
      install: ({ aroundAppend, appendNoop, stepDown }) => {
        this.#hosts.set(id, { appendNoop, stepDown });
        aroundAppend((next) => {
          const inner = below(next);
          return (entry, appendOptions) => {
            this.landed.push({ at: id, id: entry?.id, options: appendOptions });
            return inner(entry, appendOptions);
          };
        });
        return {};
      },
    });
    const node = await this.clock.run(
      createNode<Ledger>({ ...this.#optionsOf(id, transport), clock, ...given })
        .with(noteEvents(events))
        .with(landing)
        .with(trackLeadership())
        .with(delegation(delegationOptions))
        .start(),
    );
    this.lives.set(id, { node, clock, transport, events });
    return node;
  }

  #optionsOf(id: string, transport: Transport): NodeOptions<Ledger> {
    const { founders: members, random } = this;
    return { id, members, state: ledgers, transport, storage: volatileStorage(), random };
  }

  /** Starts a node that can send any bytes to the `delegation` decorations of other nodes. */
  async startStranger(id: string): Promise<Stranger> {
    const heard: Uint8Array[] = [];
    let channel: Channel | undefined;
    const stranger = defineInternalDecoration()({
      name: 'delegation',
      install(host) {
        channel = host.channel('requests');
        channel.onMessage((_, bytes) => heard.push(bytes.slice()));
        return {};
      },
    });
    const clock = this.clock.view();
    const transport = this.#transport(id);
    const options = { ...this.#optionsOf(id, transport), clock };
    const node = await this.clock.run(createNode<Ledger>(options).with(stranger).start());
    this.lives.set(id, { node: node as never, clock, transport, events: [] });
    return { heard, send: (to, bytes) => channel?.send([{ id: to }], bytes) };
  }

  /** Makes a node lead, although the application appends nothing. */
  async elect(id: string): Promise<void> {
    await this.clock.run(this.bid(id));
  }

  /** Makes a node bid for leadership. Resolves when the node has committed a no-op. */
  bid(id: string, options?: AppendOptions): Promise<unknown> {
    return this.#hosts.get(id)?.appendNoop(options) ?? Promise.reject(new Error(`${id} is not running`));
  }

  /** Holds the frames that reach a node. `deliver` passes them on in a single turn of the event loop, as a socket does. */
  hold(id: string): { deliver(): void } {
    const held: (() => void)[] = [];
    this.#held.set(id, held);
    return {
      deliver: () => {
        this.#held.delete(id);
        for (const deliver of held) deliver();
      },
    };
  }

  stepDown(id: string): void {
    this.#hosts.get(id)?.stepDown();
  }

  /** Makes a node lead, and waits until the others know. */
  async lead(id: string): Promise<void> {
    await this.append(id, add());
    await this.clock.until(() => this.nodes.every((node) => node.leader === id));
    this.landed.length = 0;
  }

  /** Returns how many times this node has applied the entry. */
  async count(at: string, id: string): Promise<number> {
    return (await this.log(at)).filter((other) => other === id).length;
  }

  async log(at: string): Promise<readonly string[]> {
    return this.node(at).read((state) => [...state.log], { consistency: 'stale' });
  }

  /** Appends and waits for the outcome. */
  async append(id: string, entry: Op, options?: AppendOptions): Promise<unknown> {
    const commit = await this.clock.run(this.node(id).append(entry, options));
    return this.clock.run(commit.applied() as Promise<unknown>);
  }
}

/** Starts a cluster that `a` leads. */
export async function ledCluster(
  options: StartOptions = {},
  ids: readonly string[] = ['a', 'b', 'c'],
  seed = 1,
): Promise<TestCluster> {
  const cluster = new TestCluster(ids, seed);
  await cluster.startAll(options);
  await cluster.lead('a');
  return cluster;
}
