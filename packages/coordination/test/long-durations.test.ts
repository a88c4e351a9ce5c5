// Goal: durations beyond the 24.8 days of a platform timer work. Method: a cluster on a virtual clock, and a table whose log has recorded years.
import { longMsMax } from '@paxakos/core/plugin-kit';
import test from 'ava';
import { startedCluster } from './client-cluster.ts';

const yearMs = 365 * 86_400_000;

for (const kind of ['member', 'client'])
  test(`ttlMs, waitMs and holdMsMax may be years, and do not end at once, on a ${kind}`, async (t) => {
    const cluster = await startedCluster();
    const { clock } = cluster;
    const { maps, locks, elections } = kind === 'member' ? cluster.node('c') : await cluster.connect('w', 'c');
    await clock.run(maps.stock.set('set', 1, { ttlMs: 30 * 86_400_000 }));
    await clock.run(maps.stock.increment('increment', 1, { ttlMs: longMsMax }));
    await clock.run(maps.transaction(({ stock }) => stock.set('transaction', 1, { ttlMs: 3 * yearMs })));
    await clock.run(elections.run('leader', () => {}, { holdMsMax: yearMs }));
    const first = await clock.run(locks.take('job', { holdMsMax: yearMs }));
    const second = locks.take('job', { waitMs: yearMs });
    await clock.pass(3_000);
    t.false(first.signal.aborted);
    await clock.run(first.release());
    await clock.run(second);
    t.is((await clock.run(maps.stock.entries())).length, 3);
    await t.throwsAsync(maps.stock.set('k', 1, { ttlMs: longMsMax + 1 }), { code: 'PAXAKOS_INVALID' });
  });
