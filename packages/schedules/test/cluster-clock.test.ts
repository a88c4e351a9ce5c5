// Goal: a time that was read before a pause is not taken for the present one.
import test from 'ava';
import { ClusterClock } from '../src/runs/cluster-clock.ts';

test('cluster clock: asks again if the process has paused before the answer', async (t) => {
  let now = 0;
  const clock = new ClusterClock({ now: () => now, after: () => () => {} }, async () => {
    const time = { reached: now, ceiling: now, cluster: 'c', scheduleCount: 0, isFull: false };
    now = 60_000;
    return time;
  });
  t.like(await clock.read(), { reached: 60_000 });
});

test('H111 cluster clock: the calls during a reading share the next one, or its failure', async (t) => {
  let [now, readings] = [0, 0];
  const clock = new ClusterClock({ now: () => now, after: () => () => {} }, async () => {
    if (++readings === 3) throw new Error('no majority');
    return { reached: now, ceiling: now, cluster: 'c', scheduleCount: 0, isFull: false };
  });
  const first = clock.read();
  now = 7;
  t.like(await Promise.all([first, clock.read(), clock.read()]), [{ reached: 0 }, { reached: 7 }, { reached: 7 }]);
  t.like(await Promise.allSettled([clock.read(), clock.read()]), [{ status: 'rejected' }, { status: 'rejected' }]);
  t.like([await clock.read(), readings], [{ reached: 7 }, 4]);
});
