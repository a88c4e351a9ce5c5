// Goal: a change takes effect once, even if its node cannot tell at first whether it was committed. Method: commit a second copy of the
// entry, and let the append fail.
import { createNode } from '@paxakos/core';
import { memoryNetwork } from '@paxakos/core/memory';
import { delegation } from '@paxakos/delegation';
import { TestClock } from '@paxakos/testing';
import { trackLeadership } from '@paxakos/track-leadership';
import test from 'ava';
import { coordinated, maps } from '../src/index.ts';
import { CoordinationCluster, startedCluster } from './coordination-cluster.ts';

/** Makes the next append of node a fail after its entry was committed. `meanwhile` runs before a copy is committed. */
function failOnce(cluster: CoordinationCluster, meanwhile: () => Promise<unknown> = async () => {}): void {
  const { interference } = cluster.node('a');
  interference.afterCommit = async (repeat) => {
    interference.afterCommit = undefined;
    await meanwhile();
    await repeat();
    throw new Error('no answer');
  };
}

/** Returns the number of rounds after the first change that have not reached the state. */
const copies = (cluster: CoordinationCluster): number => {
  const entries = cluster.events('a', 'apply').map(({ entry }) => entry);
  return entries.slice(entries.findIndex(Boolean)).filter((entry) => entry === undefined).length;
};

test('maps: a repeated change does not overwrite a later one, and returns its own version', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const other = cluster.node('b').maps.config;
  failOnce(cluster, () => other.set('limit', 2));
  const { version } = await clock.run(cluster.node('a').maps.config.set('limit', 1));
  const current = await clock.run(other.get('limit'));
  t.is(copies(cluster), 1);
  t.is(version, 1);
  t.deepEqual(current, { key: 'limit', value: 2, version: 2 });
  await cluster.stopAll();
});

test('maps: a repeated conditional change succeeds if its first copy did', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  failOnce(cluster);
  await t.notThrowsAsync(clock.run(cluster.node('a').maps.config.set('limit', 1, { if: 'absent' })));
  t.is(copies(cluster), 1);
  await cluster.stopAll();
});

test('maps: a repeated conditional change fails if its first copy did, even if its condition now holds', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const other = cluster.node('b').maps.config;
  await clock.run(other.set('limit', 1));
  failOnce(cluster, () => other.delete('limit'));
  const failure = await clock.failure(cluster.node('a').maps.config.set('limit', 2, { if: 'absent' }));
  t.like(failure, { code: 'PAXAKOS_MAP_CONFLICT' });
  t.is(copies(cluster), 1);
  t.is(await clock.run(other.get('limit')), undefined);
  await cluster.stopAll();
});

test('maps: a change still returns its result if the node only learns of it from a snapshot', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const [a, b] = [cluster.node('a'), cluster.node('b')];
  // Node a loses its state before it applies its own entry, and then gets the state of node b.
  a.interference.afterCommit = async () => {
    a.interference.afterCommit = undefined;
    await a.eject(new Error('test'));
    await b.append({ id: 'x', type: 'map/expire', keys: [] });
    await a.installSnapshot(await b.takeSnapshot({ consistency: 'stale' }));
  };
  t.deepEqual(await clock.run(a.maps.config.set('limit', 1)), { version: 1 });
  t.is((await clock.run(b.maps.config.get('limit')))?.version, 1);
  await cluster.stopAll();
});

test('maps: if the result stays unknown, the call fails after 30 s and reports an unknown effect', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const { interference, maps } = cluster.node('a');
  const fail = (): never => {
    throw new Error('no answer');
  };
  interference.beforeAppend = fail;
  const before = clock.now;
  t.like(await clock.failure(maps.config.set('limit', 1)), { code: 'PAXAKOS_DECORATION', effect: 'unknown' });
  t.true(clock.now - before >= 30_000);
  // If the node has applied the entry, it finds the result by the ticket.
  Object.assign(interference, { beforeAppend: undefined, afterCommit: fail });
  t.deepEqual(await clock.run(maps.config.set('limit', 1)), { version: 1 });
  t.is((await clock.run(maps.config.get('limit')))?.version, 1);
  await cluster.stopAll();
  t.is(cluster.pending('a'), 0);
});

test('maps: thousands of concurrent changes take effect, even if there is no majority at first', async (t) => {
  const cluster = await startedCluster();
  const { clock, network } = cluster;
  const { stock } = cluster.node('a').maps;
  network.partition(['a'], ['b', 'c']);
  const changes = Promise.all(Array.from({ length: 5_000 }, (_, count) => stock.set(`${count}`, count)));
  await clock.pass(3_000);
  network.heal();
  await clock.run(changes);
  t.is((await clock.run(stock.entries())).length, 5_000);
  await cluster.stopAll();
});

test('maps: changes take effect exactly once, although their leader dies', async (t) => {
  const clock = new TestClock();
  const network = memoryNetwork({ clock: clock.view() });
  const members = ['a', 'b', 'c'].map((id) => ({ id }));
  const start = async (id: string) => {
    const options = {
      id,
      members,
      state: coordinated(),
      transport: network.transport(id),
      clock: clock.view(),
    };
    const builder = createNode(options).with(trackLeadership()).with(delegation());
    return builder.with(maps<{ stock: number }>({ stock: true })).start();
  };
  const starting = Promise.all([start('a'), start('b'), start('c')]);
  const [a, b, c] = await clock.run(starting);
  await clock.run(a.maps.stock.set('sum', 0));
  await clock.run(b.maps.stock.set('sum', 0));
  t.is(a.status, 'leading');
  const ids: (string | undefined)[] = [];
  b.on('apply', ({ entry }) => ids.push(entry?.id));
  network.setAll({ delayMs: 5 });
  const { stock } = b.maps;
  const changes = Array.from({ length: 50 }, (_, count) => [
    stock.set(`${count}`, count),
    b.maps.transaction((all) => all.stock.set('sum', (all.stock.get('sum') ?? 0) + 1)),
  ]);
  await clock.pass(12);
  network.partition(['a'], ['b', 'c']);
  await clock.run(Promise.all(changes.flat()));
  t.true(ids.filter((id) => id === undefined).length >= 1, 'the log contains copies');
  t.is((await clock.run(c.maps.stock.get('sum')))?.value, 50);
  t.is((await clock.run(c.maps.stock.entries())).length, 51);
  await clock.run(Promise.all([a, b, c].map((node) => node.stop())));
});

test('maps: a change waits up to 30 s for the founders of a new cluster', async (t) => {
  const cluster = new CoordinationCluster();
  const { maps: ofA } = await cluster.start('a');
  t.like(await cluster.clock.failure(ofA.stock.set('lamp', 1)), { code: 'PAXAKOS_UNFOUNDED' });
  const setting = ofA.stock.set('lamp', 2);
  setting.catch(() => {});
  await cluster.clock.pass(20_000);
  for (const id of ['b', 'c']) await cluster.start(id);
  await t.notThrowsAsync(cluster.clock.run(setting));
  t.is(cluster.events('a', 'apply').filter(({ entry }) => entry !== undefined).length, 1);
  await cluster.stopAll();
});
