// Goal: a cluster with sealed frames starts, appends, loses a node and changes its keys. Method: real nodes on the in-memory
// network. A restarted node begins with its final snapshot.

import type { Starting } from '@paxakos/core';
import { applyWith, createNode, type LogEntry, type PaxakosNode, type State } from '@paxakos/core';
import type { TransportTrouble } from '@paxakos/core/contracts';
import { type MemoryNetwork, memoryNetwork } from '@paxakos/core/memory';
import test from 'ava';
import {
  type AuthenticatedOptions,
  type AuthenticatedTransport,
  authenticated,
  newKey,
  newKeyPair,
  type RejectedFrames,
} from '../../src/index.ts';
import { settled } from '../wire.ts';

const [oldKey, nextKey] = [newKey(), newKey()];

type Op = LogEntry<'add', { value: number }, number>;

class Sum implements State<Op, number> {
  value: number;
  constructor(value = 0) {
    this.value = value;
  }
  apply = applyWith<Op>({ add: ({ value }) => (this.value += value) });
  freeze = () => this.value;
}

const ids = ['a', 'b', 'c'] as const;
type Id = (typeof ids)[number] | 'd';
const members = ids.map((id) => ({ id }));

interface Running {
  readonly node: PaxakosNode<Op, Sum>;
  readonly transport: AuthenticatedTransport;
}

class Cluster {
  readonly network: MemoryNetwork = memoryNetwork({ scribbles: true });
  readonly running: Map<Id, Running> = new Map();
  readonly dropped: TransportTrouble[] = [];

  start(id: Id, keys: readonly string[], starting?: Starting): Promise<Running> {
    return this.startWith(id, { keys }, starting);
  }

  async startWith(id: Id, options: AuthenticatedOptions, starting?: Starting): Promise<Running> {
    const transport = authenticated(this.network.transport(id), options);
    const onTrouble = transport.onTrouble?.bind(transport);
    transport.onTrouble = (listener) =>
      onTrouble?.((trouble) => {
        if (trouble.type === 'dropped') this.dropped.push(trouble);
        listener(trouble);
      });
    const state = { create: () => new Sum(), thaw: (value: number) => new Sum(value) };
    const how = starting === undefined ? {} : { starting };
    const node = await createNode({ id, members, state, transport, ...how }).start();
    const running = { node, transport };
    this.running.set(id, running);
    return running;
  }

  async startAll(keys: readonly string[]): Promise<void> {
    await Promise.all(ids.map((id) => this.start(id, keys)));
  }

  async restart(id: Id, keys: readonly string[]): Promise<void> {
    const snapshot = await this.node(id).stop();
    if (snapshot === undefined) throw new Error('no final snapshot');
    await this.start(id, keys, { as: 'resume', snapshot });
  }

  node(id: Id): Running['node'] {
    return (this.running.get(id) as Running).node;
  }

  get rejected(): readonly RejectedFrames[] {
    return [...this.running.values()].map(({ transport }) => transport.rejected);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([...this.running.values()].map(({ node }) => node.stop()));
  }
}

const add = (value: number) => ({ id: crypto.randomUUID(), type: 'add' as const, value });

/** The longest time that a test waits for an expected event, in ms. */
const livenessMs = 60_000;

async function until(holds: () => boolean): Promise<void> {
  const end = performance.now() + livenessMs;
  while (!holds()) {
    if (performance.now() > end) throw new Error(`the expected event did not happen within ${livenessMs} ms`);
    await new Promise((resolve) => setTimeout(resolve, 2));
  }
}

const total = (cluster: Cluster, id: Id) => cluster.node(id).read(({ value }) => value, { consistency: 'stale' });

test.serial('three nodes start, append and apply entries, and no frame is rejected or dropped', async (t) => {
  await using cluster = new Cluster();
  await cluster.startAll([oldKey]);
  await (await cluster.node('a').append(add(1))).applied();
  await Promise.all(ids.map((id) => cluster.node(id).append(add(1))));
  await until(() => ids.every((id) => cluster.node(id).round >= 4));
  for (const id of ids) t.is(await total(cluster, id), 4);
  for (const { forged, foreign, replayed } of cluster.rejected) t.is(forged + foreign + replayed, 0);
  t.deepEqual(cluster.dropped, [], 'no message had to be repeated');
});

test.serial('a node that restarts with the same id takes part again', async (t) => {
  await using cluster = new Cluster();
  await cluster.startAll([oldKey]);
  await cluster.node('a').append(add(1));
  for (const id of ids) {
    await cluster.restart(id, [oldKey]);
    const commit = await cluster.node('b').append(add(1));
    await until(() => cluster.node(id).round >= commit.round);
    await cluster.node(id).append(add(1));
  }
  await until(() => ids.every((id) => cluster.node(id).round >= 7));
  for (const id of ids) t.is(await total(cluster, id), 7);
});

test.serial('key rotation: no append fails while the key of a running cluster changes node by node', async (t) => {
  await using cluster = new Cluster();
  await cluster.startAll([oldKey]);
  let isDone = false;
  let restarting: Id | undefined;
  let appended = 0;
  const appending = (async () => {
    while (!isDone) {
      // Each append goes to a node that is not restarting, so that the cluster never pauses.
      const id = ids.find((each) => each !== restarting) ?? 'a';
      await cluster.node(id).append(add(1));
      appended += 1;
      await settled(); // otherwise only microtasks would ever run
    }
  })();
  for (const keys of [[oldKey, nextKey], [nextKey, oldKey], [nextKey]]) {
    for (const id of ids) {
      restarting = id;
      const before = appended;
      await until(() => appended > before);
      await cluster.restart(id, keys);
      restarting = undefined;
      const after = appended;
      await until(() => appended > after);
    }
  }
  isDone = true;
  await t.notThrowsAsync(appending);
  await until(() => ids.every((id) => cluster.node(id).round >= appended));
  for (const id of ids) t.is(await total(cluster, id), appended);
  for (const { foreign, forged } of cluster.rejected) t.is(foreign + forged, 0);
});

test.serial('a node with a different key does not take part, and the other nodes continue', async (t) => {
  await using cluster = new Cluster();
  await Promise.all([cluster.start('a', [oldKey]), cluster.start('b', [oldKey]), cluster.start('c', [oldKey])]);
  await cluster.node('a').append(add(1));
  await cluster.restart('c', [nextKey]);
  const { round } = await cluster.node('a').append(add(1));
  await until(() => cluster.node('b').round >= round);
  t.true(cluster.node('c').round < round);
  t.true(cluster.rejected.some(({ foreign }) => foreign > 0));
});

test.serial('key pairs: a new node joins while the others run', async (t) => {
  await using cluster = new Cluster();
  const pairs = { a: newKeyPair(), b: newKeyPair(), c: newKeyPair(), d: newKeyPair() };
  const publicKeys: Record<string, string> = Object.fromEntries(ids.map((id) => [id, pairs[id].publicKey]));
  const start = (id: Id) => cluster.startWith(id, { privateKey: pairs[id].privateKey, publicKeys });
  await Promise.all(ids.map(start));
  await cluster.node('a').append(add(1));
  publicKeys.d = pairs.d.publicKey;
  await cluster.node('b').members.add({ id: 'd' });
  await start('d');
  const { round } = await cluster.node('d').append(add(1));
  await until(() => [...ids, 'd' as const].every((id) => cluster.node(id).round >= round));
  t.is(await total(cluster, 'd'), 2);
  for (const { forged, foreign, replayed } of cluster.rejected) t.is(forged + foreign + replayed, 0);
});
