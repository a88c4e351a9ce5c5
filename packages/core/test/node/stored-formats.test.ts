// Goal: a member declares only the stored formats that all its standbys read, and what it has declared outlasts a restart of the others.
// Method: states with a format, and standbys that the test adds and removes, on a virtual network.
import test from 'ava';
import type { Standby, Standbys } from '../../src/contracts/format.ts';
import { defineDecoration, type Format } from '../../src/index.ts';
import { type StartOptions, TestCluster } from './test-cluster.ts';
import { add } from './test-state.ts';

class Machine implements Standbys {
  all: readonly Standby[] = [];
  #listener = (): void => {};

  onChange(listener: () => void): () => void {
    this.#listener = listener;
    return () => {};
  }

  reading(...versions: number[]): this {
    this.all = versions.map((version) => ({ name: `process ${version}`, reads: () => version, handles: () => true }));
    this.#listener();
    return this;
  }
}

class StoringCluster extends TestCluster {
  readonly #formats = new Map<string, Format>();

  format(id: string, name = 'notes'): Format {
    return this.#formats.get(`${id} ${name}`) as Format;
  }

  reading(id: string, notes: number): StartOptions {
    const probe = defineDecoration()({
      name: 'probe',
      install: ({ format }) => {
        this.#formats.set(`${id} notes`, format('notes')).set(`${id} wire`, format('wire', 3));
        return {};
      },
    });
    const state = { ...this.optionsOf(id).state, formats: { notes } };
    return { state, version: 300, entryVersions: { bytes: 300 }, build: (builder) => builder.with(probe) };
  }

  static async found(standbys: Machine = new Machine()): Promise<StoringCluster> {
    const cluster = new StoringCluster({ disks: true });
    const start = (id: string) => cluster.start(id, { ...cluster.reading(id, 3), ...(id === 'c' && { standbys }) });
    const nodes = await Promise.all(cluster.ids.map(start));
    await cluster.clock.until(() => nodes.every(({ participation }) => participation.type === 'active'));
    await cluster.clock.pass(1_000);
    return cluster;
  }

  async restartWithoutC(): Promise<void> {
    this.kill('c');
    for (const id of ['a', 'b']) await this.restart(id, this.reading(id, 3));
  }
}

const newEntry = { id: 'new', type: 'bytes', bytes: Uint8Array.of(1) } as const;

test('H106: a stored format follows the oldest standby of any member, but a format of messages does not', async (t) => {
  const machine = new Machine().reading(2, 3);
  const cluster = await StoringCluster.found(machine);
  const readByAll = (name?: string): number[] => cluster.ids.map((id) => cluster.format(id, name).readByAll);
  t.deepEqual([...readByAll(), ...readByAll('wire')], [2, 2, 2, 3, 3, 3]);
  t.regex(String(cluster.format('c').refusalOf(3, 'a note')), /but "c" reads version 2: .*: process 2$/);
  for (const version of [3, 1]) {
    machine.reading(version);
    await cluster.clock.pass(100);
    t.deepEqual(readByAll(), [version, version, version]);
  }
  await cluster.stopAll();
});

test('H106: the peers learn of a change of the standbys although its message is lost', async (t) => {
  const machine = new Machine();
  const cluster = await StoringCluster.found(machine);
  for (const version of [2, 3]) {
    cluster.network.setAll({ loss: 1 });
    machine.reading(version);
    await cluster.clock.pass(1_000);
    cluster.network.setAll({ loss: 0 });
    await cluster.append('a', add());
    await cluster.clock.pass(1_000);
    t.is(cluster.format('a').readByAll, version);
  }
  await cluster.stopAll();
});

test('H106: entryVersions waits for the standbys', async (t) => {
  const machine = new Machine().reading(1);
  const cluster = await StoringCluster.found(machine);
  for (const id of ['a', 'c']) {
    const refusal = await cluster.clock.failure(cluster.node(id).append(newEntry));
    t.like(refusal, { code: 'PAXAKOS_UPGRADE', members: new Map([['c', 1]]) });
  }
  machine.reading();
  await cluster.clock.pass(100);
  await cluster.append('a', newEntry);
  await cluster.stopAll();
});

test('H106: what a member that is down has declared holds after a restart, once it has had time to speak', async (t) => {
  const cluster = await StoringCluster.found();
  await cluster.restartWithoutC();
  t.is(cluster.format('b').readBy('c'), 1);
  await cluster.clock.pass(2_000);
  t.deepEqual([cluster.format('a').readByAll, cluster.format('b').readByAll], [3, 3]);
  await cluster.append('a', newEntry);
  await cluster.start('c', cluster.reading('c', 2));
  await cluster.clock.pass(1_000);
  t.is(cluster.format('a').readByAll, 2);
  await cluster.restartWithoutC();
  await cluster.clock.pass(2_000);
  for (const id of ['a', 'b']) t.deepEqual(cluster.format(id).refusalOf(3, 'a note')?.members, new Map([['c', 2]]));
  await cluster.stopAll();
});

test('a damaged note of the formats counts as a missing one', async (t) => {
  const cluster = await StoringCluster.found();
  cluster.disks.get('a')?.notes.set('peer-formats', new Uint8Array(40));
  await cluster.restartWithoutC();
  await cluster.clock.pass(2_000);
  t.deepEqual(cluster.format('a').refusalOf(3, 'a note')?.members, new Map([['c', undefined]]));
  await cluster.stopAll();
});
