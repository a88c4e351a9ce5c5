import type { EntryOf } from '@paxakos/core';
import { createNode, defineDecoration, type NodeOptions, type PaxakosEvent, type PaxakosNode } from '@paxakos/core';
import { volatileStorage } from '@paxakos/core/memory';
import { RunningCluster } from '@paxakos/testing';
import {
  type ClusterMaps,
  type CoordinatedState,
  coordinated,
  type Elections,
  elections,
  type KeyChange,
  type Locks,
  locks,
  maps,
} from '../src/index.ts';

type Entry = EntryOf<CoordinatedState>;

interface Apis {
  readonly locks: Locks;
  readonly elections: Elections;
  readonly maps: ClusterMaps<{ readonly config: unknown; readonly stock: number }>;
  /** These functions run before and after each append. If one throws, the append fails. `repeat` appends a copy of the entry. */
  readonly interference: {
    beforeAppend: (() => void) | undefined;
    afterCommit: ((repeat: () => Promise<unknown>) => unknown) | undefined;
  };
}

export type CoordinationNode = PaxakosNode<Entry, CoordinatedState> & Apis;

const interference = defineDecoration()({
  name: 'interference',
  inert: { beforeAppend: undefined, afterCommit: undefined },
  install: ({ aroundAppend }): Apis['interference'] => {
    const api: Apis['interference'] = { beforeAppend: undefined, afterCommit: undefined };
    aroundAppend((next) => async (entry, options) => {
      api.beforeAppend?.();
      const commit = await next(entry, options);
      await api.afterCommit?.(() => next(entry, options));
      return commit;
    });
    return api;
  },
});

/** Nodes with all decorations of this package, on one virtual clock. */
export class CoordinationCluster extends RunningCluster<CoordinatedState, Apis> {
  constructor(ids: readonly string[] = ['a', 'b', 'c']) {
    super({ ids, seed: 7 });
  }

  override async start(id: string, options: Partial<NodeOptions<CoordinatedState>> = {}): Promise<CoordinationNode> {
    const clock = this.clock.view();
    const transport = this.network.transport(id);
    const { founders: members, random } = this;
    const events: PaxakosEvent<Entry>[] = [];
    const storage = volatileStorage();
    const all = { id, members, state: coordinated(), transport, storage, clock, random, ...options };
    const builder = createNode(all)
      .with(interference)
      .with(locks({ durationMs: 3_000 }))
      .with(elections())
      .with(maps<{ config: unknown; stock: number }>({ config: true, stock: true }));
    const node = await this.clock.run(builder.start());
    for (const type of ['apply', 'hookError', 'failure', 'eject', 'install'] as const)
      node.on(type, (event) => events.push(event as PaxakosEvent<Entry>));
    this.lives.set(id, { node, clock, transport, events });
    return node;
  }
}

/** Starts a cluster with all its nodes. */
export function startedCluster(): Promise<CoordinationCluster> {
  return new CoordinationCluster().startAll();
}

/** Reads changes until their iterator ends or throws. */
export class ChangeReader<Value> {
  readonly changes: KeyChange<Value>[] = [];
  readonly end: Promise<unknown>;

  constructor(changes: AsyncIterable<KeyChange<Value>>) {
    const read = async (): Promise<void> => {
      for await (const change of changes) this.changes.push(change);
    };
    this.end = read().catch((error: unknown) => error);
  }

  /** The changes in short form, such as `limit=10`. */
  get texts(): readonly string[] {
    return this.changes.map(({ key, value }) => `${key}=${String(value)}`);
  }
}
