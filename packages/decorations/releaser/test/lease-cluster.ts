import { createNode, type NodeOptions, type PaxakosEvent, type PaxakosNode } from '@paxakos/core';
import { volatileStorage } from '@paxakos/core/memory';
import { type Lease, type LeaserApi, type LeaseTable, leaser, type TakeLeaseOptions } from '@paxakos/leaser';
import { RunningCluster } from '@paxakos/testing';
import { type ReleaserApi, type ReleaserOptions, releaser } from '../src/index.ts';
import { type LeasingEntry, type LeasingState, leasingStates } from './leasing-state.ts';

interface Apis {
  readonly leaser: LeaserApi;
  readonly releaser: ReleaserApi;
}

export type LeaseNode = PaxakosNode<LeasingEntry, LeasingState> & Apis;

/** Options for the start of a node. */
export interface StartOptions extends Partial<NodeOptions<LeasingState>> {
  readonly rate?: number;
  readonly driftMax?: number;
  readonly clearExpired?: boolean;
  readonly releasing?: Partial<ReleaserOptions<LeasingState>>;
}

const table = ({ leases }: LeasingState): LeaseTable => leases;

/** Nodes with leasers and releasers on one virtual clock. */
export class LeaseCluster extends RunningCluster<LeasingState, Apis, StartOptions> {
  constructor(ids: readonly string[] = ['a', 'b', 'c']) {
    super({ ids, seed: 11 });
  }

  override async start(
    id: string,
    { rate, driftMax = 0, clearExpired = true, releasing, ...options }: StartOptions = {},
  ): Promise<LeaseNode> {
    const clock = this.clock.view(rate);
    const transport = this.network.transport(id);
    const storage = volatileStorage();
    const { founders: members, random } = this;
    const all = { id, members, state: leasingStates, transport, storage, clock, random, ...options };
    const starting = createNode(all)
      .with(leaser({ table, driftMax, clearExpired }))
      .with(releaser({ table, driftMax, ...releasing }))
      .start();
    const node = await this.clock.run(starting);
    const events: PaxakosEvent<LeasingEntry>[] = [];
    for (const type of ['apply', 'hookError', 'failure'] as const)
      node.on(type, (event) => events.push(event as PaxakosEvent<LeasingEntry>));
    this.lives.set(id, { node, clock, transport, events });
    return node;
  }

  /** Starts all nodes, and waits until each of them can vote. */
  override async startAll(options: StartOptions | ((id: string) => StartOptions) = {}): Promise<this> {
    const of = typeof options === 'function' ? options : () => options;
    const nodes = await Promise.all(this.ids.map((id) => this.start(id, of(id))));
    await this.clock.until(() => nodes.every((node) => node.participation.type === 'active'));
    return this;
  }

  get running(): readonly string[] {
    return [...this.lives.keys()];
  }

  errors(id: string): readonly string[] {
    return this.of(id).events.flatMap((event) =>
      event.type === 'hookError' ? [`${event.hook}: ${String(event.error)}`] : [],
    );
  }

  /** Returns the outcomes of all `lease/clear` entries that a node has applied since it started. */
  clears(id: string): readonly unknown[] {
    return this.of(id).events.flatMap((event) =>
      event.type === 'apply' && event.entry?.type === 'lease/clear' ? [event.outcome] : [],
    );
  }

  /** Makes a node the leader. */
  async lead(id: string): Promise<void> {
    await this.append(id, { id: `lead-${id}-${this.clock.now}`, type: 'note', text: '' });
    await this.clock.until(() => this.node(id).status === 'leading');
  }

  async taken(id: string, name = 'x', options: TakeLeaseOptions = { durationMs: 3_000 }): Promise<Lease> {
    return this.clock.run(this.node(id).leaser.takeLease(name, options));
  }

  /** Returns the table of a node. */
  table(id: string): LeaseTable {
    let found: LeaseTable | undefined;
    void this.node(id).read(
      ({ leases }) => {
        found = leases;
      },
      { consistency: 'stale' },
    );
    return found as LeaseTable;
  }

  /** Waits until a claim is gone from the table of a node. Returns the time. */
  async gone(at: string, claim: string): Promise<number> {
    await this.clock.until(() => this.table(at).find(claim) === undefined);
    return this.clock.now;
  }

  /** Suspends the process of a node: the node receives nothing, and its timers wait. */
  freeze(id: string): void {
    this.of(id).clock.freeze();
    this.network.pause(id);
  }

  /** Resumes the process of a node. Overdue timers fire before it receives anything. */
  async thaw(id: string): Promise<void> {
    this.of(id).clock.thaw();
    await this.clock.pass(0);
    this.network.resume(id);
  }

  /** Appends an entry, and returns its outcome. */
  async append(id: string, entry: LeasingEntry): Promise<unknown> {
    const commit = await this.clock.run(this.node(id).append(entry));
    return this.clock.run(commit.applied() as Promise<unknown>);
  }
}

/** Starts a cluster with all its nodes. */
export async function startedCluster(
  options: StartOptions | ((id: string) => StartOptions) = {},
  ids?: readonly string[],
): Promise<LeaseCluster> {
  const cluster = new LeaseCluster(ids);
  await cluster.startAll(options);
  return cluster;
}
