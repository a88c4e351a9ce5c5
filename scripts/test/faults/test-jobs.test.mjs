// Goal: the queue of the slow tiers runs each task of each package once. Method: run it with a function that only records its calls.
import { setImmediate as nextTurn } from 'node:timers/promises';
import test from 'ava';
import { runJobs } from '../../test-jobs.mjs';
import { slowTiers, stepsOf } from '../../test-steps.mjs';

const steps = stepsOf(slowTiers);

test('runJobs: runs each task once, and never two that compile into one folder', async (t) => {
  const [calls, running, overlaps] = [[], new Set(), new Set()];
  async function run({ name, task }) {
    calls.push(`${name} ${task}`);
    // The tests of the scripts are not compiled.
    if (running.has(name) && name !== '@paxakos/scripts') overlaps.add(name);
    running.add(name);
    await nextTurn();
    running.delete(name);
    return name === '@paxakos/cli' ? 1 : 0;
  }
  const codes = await runJobs(steps, run, new AbortController().signal);
  const expected = steps.map(({ name, task }) => `${name} ${task}`);
  const byName = (one, other) => one.localeCompare(other);
  t.deepEqual(calls.toSorted(byName), expected.toSorted(byName));
  t.deepEqual([...overlaps], []);
  t.is(Math.max(...codes), 1);
});

test('runJobs: runs three jobs at once', async (t) => {
  const running = new Set();
  let most = 0;
  async function run(step) {
    most = Math.max(most, running.add(step).size);
    await nextTurn();
    running.delete(step);
    return 0;
  }
  await runJobs(steps, run, new AbortController().signal);
  t.is(most, 3);
});

test('runJobs: starts no further task after an interruption', async (t) => {
  const interruption = new AbortController();
  t.deepEqual(await runJobs(steps, async () => interruption.abort() ?? 0, interruption.signal), [0]);
});
