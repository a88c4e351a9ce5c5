// Goal: members and clients of the previous release and of the working tree share maps and locks, and no call fails because of a format
// (H41). Method: the real code of both releases runs on a virtual clock, while members are down, restart or change their release. `FROM` and
// `SEEDS` choose other seeds.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { seedCount } from '@paxakos/testing';
import test from 'ava';
import { flawsOf, MixedMaps } from './mixed-maps.mjs';
import { applyFaults, loadReleases, memberIds } from './two-releases.mjs';

const folder = mkdtempSync(join(tmpdir(), 'paxakos-maps-'));
let releases;

test.before('the release can be loaded', async () => {
  releases = await loadReleases(folder, { maps: { m: true }, locks: {} });
});
test.after.always('clean up', () => rmSync(folder, { recursive: true, force: true }));

async function assertNothingIsLost(t, world) {
  const { calls, clock, processes } = world;
  const views = await clock.run(Promise.all([...processes.values()].map(({ api }) => api.maps.m.entries())));
  t.deepEqual(flawsOf(calls, views[0]), []);
  for (const view of views) t.deepEqual(view, views[0]);
  for (const id of [...processes.keys()].reverse()) await world.stop(id);
}

/** Starts a and b with these releases, c with the previous one, and a client of each release. */
async function startCluster(a, b) {
  const world = new MixedMaps(releases, 1);
  world.keepsWayBack = false;
  for (const [id, release] of Object.entries({ a, b, c: 'former' })) await world.start(id, release);
  await world.clock.until(() => memberIds.every((id) => world.processes.get(id).api.participation.type === 'active'));
  await world.start('x', 'former');
  await world.start('y', 'present');
  return world;
}

for (const a of ['former', 'present'])
  for (const b of ['former', 'present']) {
    // In its first second, a member does not know the formats of a peer that is down.
    test.serial(`H41: a first change succeeds just after a restart, with c down (a is ${a}, b is ${b})`, async (t) => {
      const world = await startCluster(a, b);
      await world.clock.pass(3_000);
      await world.kill('c');
      for (const id of ['y', 'a']) await world.stop(id);
      await world.start('a', a);
      await world.start('y', 'present', { members: ['a'] });
      world.change(world.processes.get('y'), 'set');
      await world.allEnd();
      t.like(world.calls, [{ result: 'success' }]);
      await assertNothingIsLost(t, world);
    });

    test.serial(`H41: changes succeed while c is down, also after restarts (a is ${a}, b is ${b})`, async (t) => {
      const world = await startCluster(a, b);
      await world.clock.pass(3_000);
      await world.kill('c');
      for (const [id, release] of Object.entries({ a, b })) {
        await world.stop(id);
        await world.start(id, release);
        t.deepEqual(await world.failuresOfEveryChange(), [], `after the restart of ${id}`);
      }
      await world.start('c', 'former');
      await assertNothingIsLost(t, world);
    });
  }

const from = Number(process.env.FROM ?? 0);
for (let seed = from; seed < from + seedCount(50, 3); seed += 1)
  test.serial(`H41: no change of a map is lost or refused in a mixed cluster under faults, seed ${seed}`, async (t) => {
    const world = new MixedMaps(releases, seed);
    await world.startAll();
    const endLoad = world.startLoad();
    await applyFaults(world);
    endLoad();

    world.network.setAll({ delayMs: 2, jitterMs: 2, loss: 0 });
    await world.allEnd();
    await world.clock.pass(5_000);
    t.deepEqual(await world.failuresOfEveryChange(), []);
    t.deepEqual(
      world.calls.filter(({ result }) => /UPGRADE|INVALID|UNKNOWN_ENTRY|Error/.test(result)),
      [],
    );
    await assertNothingIsLost(t, world);
  });
