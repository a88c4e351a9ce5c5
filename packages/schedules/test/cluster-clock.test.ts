// Goal: a time that was read before a pause is not taken for the present one.
import test from 'ava';
import { ClusterClock } from '../src/runs/cluster-clock.ts';

test('cluster clock: asks again if the process has paused before the answer', async (t) => {
  let now = 0;
  const clock = new ClusterClock({ now: () => now, after: () => () => {} }, async () => {
    const time = { reached: now, ceiling: now, cluster: 'c' };
    now = 60_000;
    return time;
  });
  t.like(await clock.read(), { reached: 60_000 });
});
