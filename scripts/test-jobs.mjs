// Divides the slow tiers into jobs, and runs a few of them at a time. turbo alone starts packages in any order, so the longest one could come
// last, and keep only one processor busy.
import { existsSync } from 'node:fs';
import { join, relative } from 'node:path';
import pLimit from 'p-limit';
import { root } from './bootstrap.mjs';
import { tested } from './totals.mjs';

/**
 * The tests of these folders run several processes each, and can keep two processors busy. Four of them side by side starve each other, so
 * they have a queue of their own. The longest come first, except `examples`: it starts up to 50 processes at once, and must not meet the
 * installations of `scripts`, which stall the disk. A run prints the time of each task.
 */
const crowded = ['scripts', 'packages/cli', 'tests/integration', 'examples', 'packages/paxakos', 'bench'];

/** These come first in the other queue. They take longest, and a transport that waits gets a campaign as its neighbour. */
const early = [
  'simulator',
  'transport-redis',
  'transport-nats',
  'schedules',
  'transport-zmq',
  'transport-tcp',
  'storage-fs',
];

const jobsPerQueue = 2;
const order = [...crowded, ...early.map((name) => `packages/${name}`)];
const placeOf = ([{ folder }]) => (order.includes(folder) ? order.indexOf(folder) : order.length);

/** Returns the steps of each job. The tasks of a package that compiles its tests form one job, because they share `build`. */
function jobsOf(tasks) {
  const jobs = new Map();
  for (const task of tasks)
    for (const { name, folder, log } of tested(task)) {
      const key = existsSync(join(folder, 'tsconfig.test.json')) ? name : `${name} ${task}`;
      jobs.set(key, [...(jobs.get(key) ?? []), { name, folder: relative(root, folder), log, task }]);
    }
  return [...jobs.values()].sort((one, other) => placeOf(one) - placeOf(other));
}

/** Calls `run({ name, folder, log, task })` for each task of each package, until `signal` aborts. Resolves to the exit codes. */
export async function runJobs(tasks, run, signal) {
  const [ofCrowded, ofOthers] = [pLimit(jobsPerQueue), pLimit(jobsPerQueue)];
  const queueOf = ([{ folder }]) => (crowded.includes(folder) ? ofCrowded : ofOthers);
  const codes = [];
  async function runJob(job) {
    for (const step of job) {
      if (signal.aborted) return;
      codes.push(await run(step));
    }
  }
  await Promise.all(jobsOf(tasks).map((job) => queueOf(job)(() => runJob(job))));
  return codes;
}
