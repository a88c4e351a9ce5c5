// Goal: a watch yields each change once and in order, even if leaders change, nodes restart and snapshots are installed.
import { Readable } from 'node:stream';
import { mock } from 'node:test';
import test from 'ava';
import { MapWatch } from '../src/maps/watches/map-watch.ts';
import { ChangeReader, startedCluster } from './coordination-cluster.ts';

test('watch: begins with the current values, and then yields each change on any node', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const { config, stock } = cluster.node('a').maps;
  await clock.run(config.set('b/x', 1));
  await clock.run(config.set('a/x', 2));
  await cluster.level();
  const other = cluster.node('b').maps.config;
  const [all, some, one] = [other.watch(), other.watch({ prefix: 'a/' }), other.watch('b/x')].map(
    (changes) => new ChangeReader(changes),
  );
  await clock.pass(10);
  await clock.run(stock.set('b/x', 7));
  await clock.run(config.set('a/y', 3));
  await clock.run(config.delete('b/x'));
  await clock.run(config.set('b/x', 4));
  await cluster.level();
  await clock.pass(10);
  t.deepEqual(all?.texts, ['b/x=1', 'a/x=2', 'a/y=3', 'b/x=undefined', 'b/x=4']);
  t.deepEqual(some?.texts, ['a/x=2', 'a/y=3']);
  t.deepEqual(one?.texts, ['b/x=1', 'b/x=undefined', 'b/x=4']);
  await cluster.stopAll();
  t.deepEqual(await Promise.all([all?.end, some?.end, one?.end]), [undefined, undefined, undefined]);
});

test('watch: yields the changes in a snapshot as soon as it is installed', async (t) => {
  const cluster = await startedCluster();
  const { clock, network } = cluster;
  const [a, c] = [cluster.node('a'), cluster.node('c')];
  await clock.run(a.maps.config.set('limit', 1));
  await cluster.level();
  const reader = new ChangeReader(c.maps.config.watch('limit'));
  await clock.until(() => reader.changes.length === 1);
  network.partition(['a', 'b'], ['c']);
  await clock.run(a.maps.config.set('limit', 2));
  await clock.run(a.maps.config.set('limit', 3));
  t.deepEqual(reader.texts, ['limit=1']);
  await clock.run(c.installSnapshot(await a.takeSnapshot({ consistency: 'stale' })));
  t.deepEqual(reader.texts, ['limit=1', 'limit=2', 'limit=3']);
  await cluster.stopAll();
});

test('watch: ends when its signal is aborted, even while a reader is waiting', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const { config } = cluster.node('a').maps;
  const ending = new AbortController();
  const reader = new ChangeReader(config.watch('limit', { signal: ending.signal }));
  await clock.run(config.set('limit', 1));
  ending.abort();
  t.is(await clock.run(reader.end), undefined);
  await clock.run(config.set('limit', 2));
  t.deepEqual(reader.texts, ['limit=1']);
  t.deepEqual(await clock.run(new ChangeReader(config.watch('limit', { signal: ending.signal })).end), undefined);
  await cluster.stopAll();
});

test('watch: return() ends a watch that is waiting for a change', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const changes = cluster.node('a').maps.config.watch();
  const waiting = changes.next();
  await clock.pass(10);
  t.deepEqual(await clock.run((changes as Required<typeof changes>).return()), { done: true, value: undefined });
  t.deepEqual(await waiting, { done: true, value: undefined });
  const stream = Readable.from(cluster.node('a').elections.watch('cron')).resume();
  await clock.pass(10);
  const closed = new Promise((resolve) => stream.on('close', resolve));
  stream.destroy();
  await clock.run(closed);
  await cluster.stopAll();
});

test('watch: a transaction large enough to end all watches is refused', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const { maps } = cluster.node('a');
  const reader = new ChangeReader(cluster.node('b').maps.config.watch());
  const change = (keys: number, value: unknown): Promise<void> =>
    maps.transaction(({ config }) => {
      for (let key = 0; key < keys; key += 1) config.set(`${key}`, value);
    });
  const remedy = 'it can change up to 1,024 keys and 2 MiB';
  const { round } = cluster.node('a');
  t.like(await clock.failure(change(1_025, 1)), { message: `transaction changes 1025 keys: ${remedy}` });
  t.like(await clock.failure(change(3, 'x'.repeat(2 ** 20 - 2))), {
    code: 'PAXAKOS_INVALID',
    message: `transaction changes 2097230 bytes: ${remedy}`,
  });
  t.is(cluster.node('a').round, round);
  await clock.run(change(1_024, 1));
  await cluster.level();
  await clock.pass(10);
  t.is(reader.changes.length, 1_024);
  await cluster.stopAll();
});

test('watch: with `after`, yields only later changes; fails if they are no longer known', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const { config, stock } = cluster.node('a').maps;
  const { version } = await clock.run(config.set('limit', 1));
  await clock.run(config.set('other', 2));
  const reader = new ChangeReader(config.watch(undefined, { after: version }));
  await clock.pass(10);
  t.deepEqual(reader.texts, ['other=2']);
  await clock.run(Promise.all(Array.from({ length: 4_096 }, (_, count) => stock.set('apple', count))));
  const late = new ChangeReader(config.watch(undefined, { after: version }));
  t.like(await clock.run(late.end), { code: 'PAXAKOS_MAP_COMPACTED' });
  // The key itself has not changed, so nothing is missing.
  const one = new ChangeReader(config.watch('limit', { after: version }));
  await clock.run(config.set('limit', 3));
  await clock.pass(10);
  t.deepEqual(one.texts, ['limit=3']);
  await cluster.stopAll();
});

test('watch: a reader that is too slow gets an error, not a gap', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const { stock } = cluster.node('a').maps;
  await clock.run(stock.set('apple', 0));
  const changes = stock.watch();
  t.like(await clock.run(changes.next()), { value: { value: 0 } });
  await clock.run(Promise.all(Array.from({ length: 4_097 }, (_, count) => stock.set('apple', count))));
  t.like(await clock.failure(changes.next()), { code: 'PAXAKOS_MAP_COMPACTED' });
  await cluster.stopAll();
});

test('watch: continues without gaps or duplicates while leaders change, nodes restart and snapshots are installed', async (t) => {
  const cluster = await startedCluster();
  const { clock, network } = cluster;
  const steady = new ChangeReader(cluster.node('c').maps.stock.watch());
  const moving = [new ChangeReader(cluster.node('a').maps.stock.watch())];
  let sets = 0;
  const setFive = async (writer: string): Promise<void> => {
    const { stock } = cluster.node(writer).maps;
    for (let count = 0; count < 5; count += 1) {
      sets += 1;
      await clock.run(stock.set(`${sets % 3}`, sets));
    }
  };
  for (let turn = 0; turn < 12; turn += 1) {
    // The two writers take over the leadership from each other.
    await setFive(turn % 2 === 0 ? 'a' : 'b');
    if (turn % 4 === 1) {
      // Node a restarts, which ends its reader. The next reader continues after the last change that the previous one has seen.
      await cluster.stop('a');
      await cluster.start('a', {
        starting: { as: 'recover', snapshot: await cluster.node('b').takeSnapshot({ consistency: 'stale' }) },
      });
      const after = moving.at(-1)?.changes.at(-1)?.version ?? 0;
      moving.push(new ChangeReader(cluster.node('a').maps.stock.watch(undefined, { after })));
      await clock.until(() => cluster.node('a').participation.type === 'active');
    }
    if (turn % 4 === 2) {
      // Node c misses some changes, and gets them in a snapshot.
      network.partition(['a', 'b'], ['c']);
      await setFive('a');
      await cluster.node('c').installSnapshot(await cluster.node('a').takeSnapshot({ consistency: 'stale' }));
      network.heal();
    }
  }
  await cluster.level();
  await clock.pass(100);
  const expected = Array.from({ length: sets }, (_, at) => at + 1);
  t.deepEqual(
    steady.changes.map(({ value }) => value),
    expected,
  );
  t.deepEqual(
    moving.flatMap(({ changes }) => changes).map(({ value }) => value),
    expected,
  );
  t.true(cluster.events('c', 'install').length >= 3);
  await cluster.stopAll();
});

test.serial('watch: a member passes a change to its watches without the batch of that change', async (t) => {
  const cluster = await startedCluster();
  const { config } = cluster.node('a').maps;
  const add = mock.method(MapWatch.prototype, 'add');
  t.teardown(() => add.mock.restore());
  const reader = new ChangeReader(config.watch('big/7'));
  await cluster.clock.pass(10);
  const value = 'x'.repeat(1_000);
  await cluster.clock.run(Promise.all(Array.from({ length: 50 }, (_, at) => config.set(`big/${at}`, value))));
  await cluster.clock.until(() => reader.changes.length === 1);
  const changes = add.mock.calls.map((call) => call.arguments[0]).filter(({ key }) => key === 'big/7');
  t.deepEqual(
    changes.map((change) => change.value?.buffer.byteLength),
    [1_002],
  );
  await cluster.stopAll();
});
