// Goal: a storage uses its new format only while no member and no standby is known to lack it, and a silent member changes nothing (H115).
// Method: disks that record what they are told, on a virtual network.
import assert from 'node:assert';
import test from 'ava';
import { applyWith, type Standby } from '../../src/index.ts';
import { type StartOptions, TestCluster } from './test-cluster.ts';
import { add } from './test-state.ts';

/** Only a node whose state has formats remembers those of its peers. */
class StoringCluster extends TestCluster {
  override start(id: string, options: StartOptions = {}): ReturnType<TestCluster['start']> {
    return super.start(id, { state: { ...this.optionsOf(id).state, formats: { notes: 2 } }, ...options });
  }
}

async function founded(ofC: StartOptions = {}): Promise<TestCluster> {
  const cluster = new StoringCluster({ disks: true });
  const nodes = await Promise.all(cluster.ids.map((id) => cluster.start(id, id === 'c' ? ofC : {})));
  await cluster.clock.until(() => nodes.every(({ participation }) => participation.type === 'active'));
  await cluster.clock.pass(1_000);
  return cluster;
}

/** Returns what each disk was told since the last call. */
const told = (cluster: TestCluster) => cluster.ids.map((id) => cluster.disks.get(id)?.formats.splice(0).join());

test('H115: formatVersionMax on one member holds back the storage of all, and takes them back', async (t) => {
  const cluster = await founded({ formatVersionMax: 7 });
  t.deepEqual(told(cluster), ['7', '7', '7']);
  for (const version of [8, 7]) {
    await cluster.restart('c', { formatVersionMax: version });
    await cluster.clock.pass(1_000);
    t.deepEqual(told(cluster).map(Number), [version, version, version]);
  }
  await cluster.stopAll();
});

test('H115: the storage follows the standbys, and is not told before they count', async (t) => {
  const older: Standby = { name: 'older', reads: () => 1, handles: () => true };
  let onChange = (): void => {};
  const standbys = {
    all: [older],
    onChange: (listener: () => void) => {
      onChange = listener;
      return () => {};
    },
  };
  const cluster = await founded({ standbys });
  t.deepEqual(told(cluster), ['1', '1', '1']);
  for (const all of [[], [older]]) {
    standbys.all = all;
    onChange();
    const version = all.length === 0 ? '8' : '1';
    t.is(cluster.disks.get('c')?.formats.join(), version, 'at once, because the host may be about to stop');
    await cluster.clock.pass(100);
    t.deepEqual(told(cluster), [version, version, version]);
  }
  await cluster.stopAll();
});

test('H115: a silent member moves the storage in neither direction, until its last word counts', async (t) => {
  const cluster = await founded();
  t.deepEqual(told(cluster), ['8', '8', '8']);
  cluster.kill('c');
  cluster.disks.get('a')?.notes.clear();
  for (const id of ['a', 'b']) await cluster.restart(id);
  await cluster.clock.pass(5_000);
  await cluster.stopAll();
  t.deepEqual(told(cluster), ['', '8', '']);
});

test('H115: code that cannot continue the log leaves the storage as it is, so that it can be rolled back', async (t) => {
  const cluster = await founded({ formatVersionMax: 7 });
  await cluster.append('a', add());
  await cluster.clock.pass(1_000);
  told(cluster);
  const broken = { apply: () => assert.fail('a bug'), freeze: () => 0 };
  const lacking = { apply: applyWith({ other: () => {} }), freeze: () => 0 };
  for (const state of [broken, lacking]) {
    cluster.kill('c');
    await cluster.start('c', { state: { create: () => state, thaw: () => state } as never });
    await cluster.clock.pass(1_000);
    t.deepEqual([cluster.node('c').status, told(cluster)[2]], [state === broken ? 'disoriented' : 'outdated', '']);
  }
  await cluster.stopAll();
});
