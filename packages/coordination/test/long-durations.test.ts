// Goal: durations beyond the 24.8 days of a platform timer work. Method: a cluster on a virtual clock, and a table whose log has recorded years.
import { longMsMax } from '@paxakos/core/internal';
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

for (const kind of ['member', 'client'])
  test(`a ttlMs with two readings gets a message that names both, on a ${kind}`, async (t) => {
    const cluster = await startedCluster();
    const reasons: unknown[] = [];
    const note = ({ trouble }: { trouble: { reason?: string } }) => void reasons.push(trouble.reason);
    const [node, client] = [cluster.node('c'), await cluster.connect('w', 'c')];
    node.on('trouble', note);
    client.on('trouble', note);
    const { stock } = (kind === 'member' ? node : client).maps;
    for (const ttlMs of [60 * yearMs, 1_800_000_000]) await cluster.clock.run(stock.set('k', 1, { ttlMs }));
    t.deepEqual(reasons, []);
    await t.throwsAsync(stock.set('k', 1, { ttlMs: Date.UTC(2027, 0) }), {
      message: /57 years, and not as the date 2027-01-01T/,
    });
    await t.throwsAsync(stock.set('k', 1, { ttlMs: '6M' as never }), {
      message: /6 minutes are 360000, and 6 months about 15552000000$/,
    });
  });
