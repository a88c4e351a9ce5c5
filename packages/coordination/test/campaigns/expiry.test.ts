// Goal: keys with a time to live are deleted in time, by one node, and never if they have changed.
import test from 'ava';
import type { ExpireEntry, MapOperation } from '../../src/index.ts';
import { ChangeReader, type CoordinationCluster, startedCluster } from '../coordination-cluster.ts';

const deletions = (cluster: CoordinationCluster): readonly unknown[] =>
  cluster.events('a', 'apply').flatMap(({ entry, outcome }) => (entry?.type === 'map/expire' ? [outcome] : []));

/** Sets 5,120 keys that expire after 5 s, with few entries. Node b leads afterwards. */
async function setMany(cluster: CoordinationCluster): Promise<void> {
  for (let number = 1; number <= 5; number += 1) {
    const setKey = (_: unknown, key: number): MapOperation => ({
      map: 'config',
      key: `${number}/${key}`,
      value: new Uint8Array([49]),
      ttlMs: 5_000,
    });
    const operations = Array.from({ length: 1_024 }, setKey);
    const entry = { type: 'map/transact', conditions: [], operations } as const;
    await cluster.clock.run(cluster.node('b').append({ id: `${number}`, ...entry }));
  }
}

test('maps: a key expires after its time to live, and only the leader deletes it', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const { config } = cluster.node('c').maps;
  await clock.run(config.set('b', 'here', { ttlMs: 5_000 }));
  await clock.run(config.set('c', 'here'));
  await clock.pass(4_900);
  t.is((await clock.run(config.get('b')))?.value, 'here');
  await clock.pass(600);
  t.is(await clock.run(config.get('b')), undefined);
  t.is((await clock.run(config.get('c')))?.value, 'here');
  await clock.pass(5_000);
  t.deepEqual(deletions(cluster), [1]);
  t.is(cluster.node('c').status, 'leading');
  await cluster.stopAll();
  t.is(cluster.pending('a'), 0);
});

test('maps: a key does not expire if it is set again in time', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const { config } = cluster.node('a').maps;
  for (let count = 0; count < 10; count += 1) {
    await clock.run(config.set('b', count, { ttlMs: 1_000 }));
    await clock.pass(900);
  }
  await clock.run(config.set('b', 'forever'));
  await clock.pass(10_000);
  t.is((await clock.run(config.get('b')))?.value, 'forever');
  t.deepEqual(deletions(cluster), []);
  await cluster.stopAll();
});

test('maps: thousands of keys that expire at once are deleted with just a few small entries', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  await setMany(cluster);
  const reader = new ChangeReader(cluster.node('c').maps.config.watch());
  await clock.pass(5_500);
  t.deepEqual(await clock.run(cluster.node('a').maps.config.entries()), []);
  t.deepEqual(deletions(cluster), Array(5).fill(1_024));
  t.is(reader.changes.length, 2 * 5_120, 'the watch is not too slow');
  const entries = cluster.events('a', 'apply').flatMap(({ entry }) => (entry?.type === 'map/expire' ? [entry] : []));
  const first = entries.flatMap(({ keys }: ExpireEntry) => keys).find(({ version }) => version === 1);
  t.deepEqual(first, { map: 'config', key: '1/0', version: 1 }, 'the entry has no values');
  await cluster.stopAll();
});

test('maps: no other node takes over as leader while the leader is slow to delete expired keys', async (t) => {
  const cluster = await startedCluster();
  const { clock, network } = cluster;
  await setMany(cluster);
  await clock.pass(3_000);
  network.setAll({ delayMs: 300 });
  await clock.pass(8_000);
  t.deepEqual(deletions(cluster), Array(5).fill(1_024));
  t.is(cluster.node('b').status, 'leading');
  await cluster.stopAll();
});

test('maps: if the leader is gone, another node deletes expired keys, even ones it received in a snapshot', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  await clock.run(cluster.node('a').maps.config.set('b', 1, { ttlMs: 20_000 }));
  const { stock } = cluster.node('a').maps;
  await clock.run(Promise.all(Array.from({ length: 4_096 }, (_, count) => stock.set('apple', count))));
  await cluster.stop('b');
  await cluster.start('b', {
    starting: { as: 'recover', snapshot: await cluster.node('a').takeSnapshot({ consistency: 'stale' }) },
  });
  await clock.until(() => cluster.node('b').participation.type === 'active');
  t.is((await clock.run(cluster.node('b').maps.config.get('b')))?.value, 1);
  cluster.kill('a');
  await clock.pass(25_000);
  t.is(await clock.run(cluster.node('b').maps.config.get('b')), undefined);
  await cluster.stopAll();
});
