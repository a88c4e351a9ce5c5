// Goal: `runNow` and named waits never break the order of a group, also in a cluster with processes of the previous release (H121).
// Each run gets the data of its job, whichever releases have rewritten the job.
// Method: the real code of both releases runs jobs under seeded faults on a virtual clock, while members change their release. `FROM` and
// `SEEDS` choose other seeds.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { seedCount } from '@paxakos/testing';
import test from 'ava';
import { dataOf, MixedRetries } from './mixed-retries.mjs';
import { applyFaults, loadReleases } from './two-releases.mjs';

const folder = mkdtempSync(join(tmpdir(), 'paxakos-retries-'));
let releases;

test.before('the release can be loaded', async () => {
  releases = await loadReleases(folder, { schedules: true });
});
test.after.always('clean up', () => rmSync(folder, { recursive: true, force: true }));

/** Yields what is wrong with the runs of one group. Their tokens tell the order in which the log has started them. */
function* flawsOf({ jobs, runs: all }, group) {
  const runs = all.filter((run) => run.group === group).sort((one, other) => one.token - other.token);
  const finished = new Set();
  for (const [at, run] of runs.entries()) {
    const [job, before] = [jobs.get(run.key), runs[at - 1]];
    if (run.startedAt < job.joinsFrom) yield `${run.key} runs before its date`;
    if (before?.key === run.key) {
      if (run.attempt <= before.attempt) yield `${run.key} has attempt ${run.attempt} after ${before.attempt}`;
      const isHurried = job.openCalls > 0 || job.hurriedUntil >= before.endedAt;
      const isRecorded = run.last?.token === before.token && run.last.error?.startsWith('RetryAfterError');
      if (isRecorded && !isHurried && run.startedAt < before.endedAt + before.namedMs)
        yield `${run.key} runs before the end of its wait`;
      continue;
    }
    if (before !== undefined) finished.add(before.key);
    if (finished.has(run.key)) yield `${run.key} runs again after ${before.key}`;
    for (const other of jobs.values())
      if (other.group === group && other.joinedBy < job.joinsFrom && !finished.has(other.key))
        yield `${run.key} overtakes ${other.key}`;
  }
}

/** Calls `runNow` for all jobs until none is left. */
async function drain(world) {
  const { clock } = world;
  for (let rounds = 0; rounds < 100; rounds += 1) {
    const left = await clock.run(world.list());
    if (left.length === 0) return;
    await clock.run(Promise.all(left.map(({ key }) => world.runNow(key))));
    await clock.pass(1_000);
  }
}

const from = Number(process.env.FROM ?? 0);
for (const [cluster, other, few] of [
  ['with the previous release', 'former', 2],
  ['of one release', 'present', 0],
])
  for (let seed = from; seed < from + seedCount(25, few); seed += 1)
    test.serial(`H121: steered retries keep the order of groups in a cluster ${cluster}, seed ${seed}`, async (t) => {
      const world = new MixedRetries({ ...releases, former: releases[other] }, seed);
      const { clock, jobs, network, processes, results, runs } = world;
      await world.startAll();
      const endLoad = world.startLoad();
      await applyFaults(world);
      endLoad();

      network.setAll({ delayMs: 2, jitterMs: 2, loss: 0 });
      await clock.pass(2_000);
      await drain(Object.assign(world, { isHealed: true }));

      const named = runs.filter(({ namedMs }) => namedMs !== undefined).length;
      t.log(JSON.stringify({ jobs: jobs.size, runs: runs.length, named, ...results }));
      t.deepEqual(await clock.run(world.list()), []);
      t.deepEqual(
        [...new Set(runs.map(({ group }) => group))].flatMap((group) => [...flawsOf(world, group)]),
        [],
      );
      for (const { key, data } of runs) t.deepEqual(data, dataOf(key));
      const succeeded = new Set(runs.filter(({ hasSucceeded }) => hasSucceeded).map(({ key }) => key));
      t.deepEqual(
        [...jobs.values()].filter(({ isPlanned, key }) => isPlanned && !succeeded.has(key)),
        [],
      );
      t.notRegex(Object.keys(results).join(), /runNow: (PAXAKOS_INVALID|undefined)|healed runNow: PAXAKOS/);
      for (const id of [...processes.keys()].reverse()) await world.stop(id);
    });
