// Divides the slow tiers into jobs, and runs three of them at a time. turbo alone starts packages in any order, so the longest one could come
// last, and keep only one processor busy.
import { existsSync } from 'node:fs';
import { join, relative } from 'node:path';
import { root } from './bootstrap.mjs';
import { tested } from './totals.mjs';

/** Its tests run up to 50 processes, and demand that no call fails in a reload. A fifth of a core is too little for that. */
const delicate = 'examples';

/** These run several processes each, or keep the disk busy, so they wait for the delicate job. A run prints the time of each task. */
const heavy = [
  'scripts',
  'tests/integration',
  'packages/cli',
  'packages/paxakos',
  'playground',
  'site',
  'packages/storage-fs',
  'bench',
];

/** The longest of the others. In this order, a transport that waits gets a campaign as its neighbour. */
const light = [
  'simulator',
  'transport-redis',
  'transport-nats',
  'schedules',
  'coordination',
  'transport-zmq',
  'transport-tcp',
];

const jobsAtOnce = 3;
const order = [delicate, ...heavy, ...light.map((name) => `packages/${name}`)];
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
  const waiting = jobsOf(tasks);
  const codes = [];
  let delicateRun;
  async function runJob(job) {
    for (const step of job) if (!signal.aborted) codes.push(await run(step));
  }
  async function work() {
    while (waiting.length > 0) {
      const at = waiting.findIndex(([{ folder }]) => delicateRun === undefined || !heavy.includes(folder));
      const [job] = at < 0 ? [] : waiting.splice(at, 1);
      if (job?.[0].folder === delicate) delicateRun = runJob(job).finally(() => (delicateRun = undefined));
      await (job === undefined || job[0].folder === delicate ? delicateRun : runJob(job));
    }
  }
  await Promise.all(Array.from({ length: jobsAtOnce }, work));
  return codes;
}
