// Goal: a state that applies entries slowly can fall far behind the log. The node then needs only a bounded amount of memory, and
// refuses to take a snapshot until its state has caught up far enough.
import test from 'ava';
import { startedCluster } from '../node/test-cluster.ts';
import { add } from '../node/test-state.ts';

test('takeSnapshot: rejects while the state is more than 131,072 entries behind the log', async (t) => {
  const cluster = await startedCluster({ ids: ['a'], window: 65_536 });
  const a = cluster.node('a');
  for (let count = 0; count < 7; count += 1)
    await cluster.clock.run(Promise.all(Array.from({ length: 20_000 }, () => a.append(add()))));
  const b = await cluster.start('b', { starting: { as: 'join' } });
  // Node b fetches the log much faster than it applies the entries.
  const stop = b.on('apply', () => cluster.clock.stall(8));
  await cluster.clock.until(() => b.committed >= 140_000, 10_000_000);
  t.true(b.round < 8_000);
  await t.throwsAsync(b.takeSnapshot({ consistency: 'stale' }), { code: 'PAXAKOS_SNAPSHOT' });
  stop();
  await cluster.level();
  t.true((await b.takeSnapshot({ consistency: 'stale' })).round >= 140_000);
  await cluster.stopAll();
});

test('a node with a slow state keeps only part of the log in memory while it catches up', async (t) => {
  const cluster = await startedCluster({ ids: ['a'], window: 4_096 });
  const a = cluster.node('a');
  await cluster.clock.run(Promise.all(Array.from({ length: 10_000 }, () => a.append(add()))));
  const b = await cluster.start('b', { starting: { as: 'join' }, tuning: { recentBytesMax: 100_000 } });
  let waiting = 0;
  b.on('apply', () => {
    cluster.clock.stall(1);
    waiting = Math.max(waiting, b.committed - b.round);
  });
  await cluster.level();
  t.true(waiting < 2_000, `${waiting} entries waited in memory`);
  await cluster.stopAll();
});
