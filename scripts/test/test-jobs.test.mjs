// Goal: the queue of the slow tiers runs each task of each package once. Method: run it with a function that only records its calls.
import { setImmediate as nextTurn } from 'node:timers/promises';
import test from 'ava';
import { runJobs } from '../test-jobs.mjs';
import { tested } from '../totals.mjs';

const tasks = ['test:faults', 'test:upgrade', 'test:campaigns', 'test:browser'];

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
  const codes = await runJobs(tasks, run, new AbortController().signal);
  const expected = tasks.flatMap((task) => tested(task).map(({ name }) => `${name} ${task}`));
  const byName = (one, other) => one.localeCompare(other);
  t.deepEqual(calls.toSorted(byName), expected.toSorted(byName));
  t.deepEqual([...overlaps], []);
  t.is(Math.max(...codes), 1);
});

test('runJobs: runs three jobs at once, and no heavy one beside the examples', async (t) => {
  const [running, besideExamples] = [new Set(), new Set()];
  let most = 0;
  async function run(step) {
    most = Math.max(most, running.add(step).size);
    if ([...running].some(({ folder }) => folder === 'examples')) besideExamples.add(step.folder);
    // The examples outlast all light jobs.
    for (let turns = step.folder === 'examples' ? 100 : 1; turns > 0; turns -= 1) await nextTurn();
    running.delete(step);
    return 0;
  }
  await runJobs(tasks, run, new AbortController().signal);
  t.is(most, 3);
  t.true(besideExamples.has('packages/simulator'));
  for (const folder of ['scripts', 'packages/cli', 'tests/integration']) t.false(besideExamples.has(folder), folder);
});

test('runJobs: starts no further task after an interruption', async (t) => {
  const interruption = new AbortController();
  t.deepEqual(await runJobs(tasks, async () => interruption.abort() ?? 0, interruption.signal), [0]);
});
