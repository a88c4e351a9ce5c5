// Goal: the appends of each process keep their order in a cluster with processes of the previous release, and no result lies (H123).
// Method: the real code of both releases appends under seeded faults on a virtual clock, while members change their release. `FROM` and
// `SEEDS` choose other seeds.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { seedCount } from '@paxakos/testing';
import test from 'ava';
import { flawsOf, MixedAppends } from './mixed-appends.mjs';
import { applyFaults, loadReleases, memberIds } from './two-releases.mjs';

const folder = mkdtempSync(join(tmpdir(), 'paxakos-appends-'));
let releases;

test.before('the release can be loaded', async () => {
  releases = await loadReleases(folder);
});
test.after.always('clean up', () => rmSync(folder, { recursive: true, force: true }));

const from = Number(process.env.FROM ?? 0);
for (let seed = from; seed < from + seedCount(50, 3); seed += 1)
  test.serial(`H123: appends keep their order in a mixed cluster under faults, seed ${seed}`, async (t) => {
    const world = new MixedAppends(releases, seed);
    const { calls, clock, network, processes } = world;
    const allEnd = () => clock.until(() => calls.every(({ result }) => result !== 'open'), 120_000);
    await world.startAll();
    const endLoad = world.startLoad(true);
    await applyFaults(world);
    endLoad();

    network.setAll({ delayMs: 2, jitterMs: 2, loss: 0 });
    await allEnd();
    const healedFrom = calls.length;
    for (let round = 0; round < 2; round += 1) {
      for (const each of processes.values()) world.burst(each, false);
      await clock.pass(world.below(50));
    }
    await allEnd();

    const states = await clock.run(Promise.all(memberIds.map((id) => processes.get(id).api.query('lines'))));
    const results = {};
    for (const { effect, result } of calls) {
      const key = effect === undefined ? result : `${result} ${effect}`;
      results[key] = (results[key] ?? 0) + 1;
    }
    t.log(JSON.stringify(results));
    t.deepEqual(flawsOf(calls, states[0]), []);
    for (const state of states) t.deepEqual(state, states[0]);
    t.deepEqual(
      calls.slice(healedFrom).filter(({ result }) => result !== 'success'),
      [],
    );
    for (const id of [...processes.keys()].reverse()) await world.stop(id);
  });
