// Runs the steps of several packages side by side. turbo alone starts packages in any order, so the longest one could come last, and keep
// only one processor busy.

/** The longest come first, and those that wait alternate with those that compute. A run prints the time of each step. */
const order = [
  'tests/integration',
  'packages/cli',
  'examples',
  'scripts',
  'packages/paxakos',
  'packages/simulator',
  'packages/transport-redis',
  'packages/storage-fs',
  'packages/transport-nats',
  'packages/schedules',
  'packages/transport-zmq',
  'packages/coordination',
  'packages/transport-tcp',
  'packages/core',
  'packages/conformance',
  'packages/admin',
];

const placeOf = ([{ folder }]) => (order.includes(folder) ? order.indexOf(folder) : order.length);

/** Calls `run` for each step, until `signal` aborts. The steps of one `lane` form a job, and run in turn. Resolves to the results. */
export async function runJobs(steps, run, signal, jobsAtOnce = 3) {
  const jobs = new Map();
  for (const step of steps) jobs.set(step.lane, [...(jobs.get(step.lane) ?? []), step]);
  const waiting = [...jobs.values()].sort((one, other) => placeOf(one) - placeOf(other));
  const results = [];
  async function work() {
    while (waiting.length > 0) for (const step of waiting.shift()) if (!signal.aborted) results.push(await run(step));
  }
  await Promise.all(Array.from({ length: jobsAtOnce }, work));
  return results;
}
