// Goal: a lock whose release has failed becomes free, also while its process keeps taking others. Method: a decoration refuses all
// entries for a moment, on a virtual clock.
import test from 'ava';
import { startedCluster } from './coordination-cluster.ts';

const durationMs = 6_000;

test('a failed release is repeated although other locks of the process make each renewal needless', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const { interference, locks } = cluster.node('a');
  const [kept, failing] = await clock.run(
    Promise.all([locks.take('kept', { durationMs }), locks.take('failing', { durationMs })]),
  );
  interference.beforeAppend = () => {
    throw new Error('refused');
  };
  await clock.run(failing.release());
  interference.beforeAppend = undefined;
  t.is((await clock.run(locks.holdersOf('failing'))).length, 1);
  for (let ms = 0; ms < durationMs; ms += durationMs / 20) {
    await clock.run(locks.using('busy', () => {}, { durationMs }));
    await clock.pass(durationMs / 20);
  }
  t.deepEqual([await clock.run(locks.holdersOf('failing')), kept.isHeld], [[], true]);
});
