// Divides the slow tiers into jobs, and runs a few of them at a time. turbo alone starts packages in any order, so the longest one could come
// last, and keep only one processor busy.
import { existsSync } from 'node:fs';
import { join, relative } from 'node:path';
import pLimit from 'p-limit';
import { root } from './bootstrap.mjs';
import { tested } from './totals.mjs';

/** Most tests wait about as long as they compute. With the concurrency in `ava.base.js`, two files run for each processor. */
const jobsAtOnce = 4;

/** These jobs start first, in this order. A run prints the time of each task. */
const longest = [
  'scripts',
  'packages/cli',
  'tests/integration',
  'examples',
  'packages/paxakos',
  'packages/transport-redis',
  'packages/transport-nats',
  'packages/transport-zmq',
  'packages/simulator',
  'packages/schedules',
  'site',
];

const placeOf = ({ folder }) => (longest.includes(folder) ? longest.indexOf(folder) : longest.length);

/** Returns `{ name, folder, tasks }` for each job. The tasks of a package that compiles its tests form one job, because they share `build`. */
function jobsOf(tasks) {
  const jobs = new Map();
  for (const task of tasks)
    for (const { name, folder } of tested(task)) {
      const key = existsSync(join(folder, 'tsconfig.test.json')) ? name : `${name} ${task}`;
      jobs.set(key, { name, folder: relative(root, folder), tasks: [...(jobs.get(key)?.tasks ?? []), task] });
    }
  return [...jobs.values()].sort((one, other) => placeOf(one) - placeOf(other));
}

/** Calls `run(task, name)` for each task of each package, until `signal` aborts. Resolves to the exit codes. */
export async function runJobs(tasks, run, signal) {
  const limit = pLimit(jobsAtOnce);
  const codes = [];
  async function runJob(job) {
    for (const task of job.tasks) {
      if (signal.aborted) return;
      codes.push(await run(task, job.name));
    }
  }
  await Promise.all(jobsOf(tasks).map((job) => limit(() => runJob(job))));
  return codes;
}
