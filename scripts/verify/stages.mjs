// Lists the tasks of `npm run verify`.
import { createReadStream, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ensureNewestNpm, ensureNode, root } from '../bootstrap.mjs';
import { isMerged, runStep, slowTiers, stepsOf } from '../test-steps.mjs';
import { formatFailure, readResults } from '../totals.mjs';
import { everything, inputsOfTests } from './inputs.mjs';
import { programTask } from './program-task.mjs';

/** @import { Stage, Task } from './verification.mjs' */
/** @import { Step } from '../test-steps.mjs' */

/** The first tier runs on each of these. CI runs the slow tiers with the npm of its Node.js, so here they run with the newest. */
const runtimes = {
  'this Node.js': () => [],
  'the oldest Node.js': async () => [await ensureNode('26.0.0')],
};

/** The folders whose tests have compiled in this run. The next file of a slow tier need not compile them again. */
const compiled = new Set();

/** @type {(name: string, step: Step, optionsOf: () => object | Promise<object>) => Task & Step} */
const testTask = (name, step, optionsOf) => ({
  ...step,
  name,
  // The rules of the repository also apply to the tests of all packages.
  inputs: step.folder === 'scripts' && step.task === 'test' ? everything : inputsOfTests(step.folder, step.files),
  async run(log) {
    const options = { workspace: root, ...(await optionsOf()), variables: { PAXAKOS_VERIFY: 'true' } };
    const [folder, compilation] = [join(options.workspace, step.folder), /\btsc [^&]*&& /];
    const script = compiled.has(folder) ? step.script.replace(compilation, '') : step.script;
    const code = await runStep({ ...step, script, log }, options);
    if (code === 0 && compilation.test(script)) compiled.add(folder);
    const { passed, skips, failures } = await readResults(createReadStream(log, 'utf8'));
    const problems = failures.map((failure) => formatFailure(step.name, failure));
    return { passed, skips, problems: code === 0 || problems.length > 0 ? problems : [`the tests end with ${code}`] };
  },
});

/** These tests accept no timeout here, so they get the machine for themselves: that of the pods, and those that measure their starvation. */
const isStrict = ({ folder, files }) =>
  files[0].includes('/kubernetes-guide.') ||
  /\bnew Starvation\(t\)/.test(readFileSync(join(root, folder, files[0]), 'utf8'));

/**
 * Returns all tasks, the quickest stages first. Each file of a slow tier is a task, so that a failure repeats little.
 * @type {(mergedFolder: string) => Stage[]}
 */
export function stagesOf(mergedFolder) {
  const checks = ['lint', 'types'].map((name) => programTask(name, everything, ['scripts/dev.mjs', name]));
  const quick = stepsOf(['test'], true).flatMap((step) =>
    Object.entries(runtimes).map(([name, binsOf]) =>
      testTask(`npm test of ${step.folder} on ${name}`, step, async () => ({ bins: await binsOf() })),
    ),
  );
  const slow = stepsOf(slowTiers, true).flatMap((step) =>
    step.files.map((file) => {
      const single = { ...step, files: [file] };
      const args = isStrict(single) ? [file, '--serial'] : [file];
      const options = { workspace: isMerged(step) ? mergedFolder : root, args };
      return testTask(`${step.folder}/${file}`, single, async () => ({ ...options, bins: await ensureNewestNpm() }));
    }),
  );
  return [
    { atOnce: 1, tasks: checks },
    { atOnce: 3, tasks: quick },
    { atOnce: 3, tasks: slow.filter((task) => !isStrict(task)) },
    { atOnce: 1, tasks: slow.filter(isStrict) },
  ];
}
