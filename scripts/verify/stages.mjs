// Lists the tasks of `npm run verify`.
import { createReadStream, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ensureNode, environment, root } from '../bootstrap.mjs';
import { runLogged } from '../foreground.mjs';
import { detectorsOf } from '../mutants/detectors.mjs';
import { isMerged, runStep, slowTiers, stepsOf } from '../test-steps.mjs';
import { formatFailure, readResults, tail } from '../totals.mjs';
import { everything, inputsOfTests } from './inputs.mjs';

/** @import { Stage, Task } from './verification.mjs' */
/** @import { Step } from '../test-steps.mjs' */

const newestNode = '24.9.0';

/** @type {(name: string, inputs: Task['inputs'], args: string[]) => Task} */
const programTask = (name, inputs, args) => ({
  name,
  lane: name,
  inputs,
  async run(log) {
    const env = { ...environment(), NODE_EXTRA_CA_CERTS: undefined };
    const code = await runLogged(process.execPath, args, { cwd: root, env, log });
    return { passed: code === 0 ? 1 : 0, skips: [], problems: code === 0 ? [] : [tail(readFileSync(log, 'utf8'), 40)] };
  },
});

/** @type {(name: string, step: Step, optionsOf: () => object | Promise<object>) => Task & Step} */
const testTask = (name, step, optionsOf) => ({
  ...step,
  name,
  // The rules of the repository also apply to the tests of all packages.
  inputs: step.folder === 'scripts' && step.task === 'test' ? everything : inputsOfTests(step.folder, step.files),
  async run(log) {
    const code = await runStep({ ...step, log }, { ...(await optionsOf()), variables: { PAXAKOS_VERIFY: 'true' } });
    const { passed, skips, failures } = await readResults(createReadStream(log, 'utf8'));
    const problems = failures.map((failure) => formatFailure(step.name, failure));
    return { passed, skips, problems: code === 0 || problems.length > 0 ? problems : [`the tests end with ${code}`] };
  },
});

/** These tests accept no timeout here, so they get the machine for themselves: that of the pods, and those that measure their starvation. */
const isStrict = ({ folder, files }) =>
  files[0].includes('/kubernetes-guide.') ||
  /\bnew Starvation\(t\)/.test(readFileSync(join(root, folder, files[0]), 'utf8'));

/** One task for the mutants of each source. They run without the switch, so a test file must kill them with the cases of CI. */
const mutantTasks = (mutants) =>
  [...new Set(mutants.map(({ file }) => file))].map((file) => {
    const detectors = mutants.filter((each) => each.file === file).flatMap(detectorsOf);
    const folders = new Set([
      file.replace(/\/src\/.*/, ''),
      ...detectors.map(({ folder }) => join('packages', folder)),
    ]);
    // The simulator with schedules or transactions takes its workload from there.
    if (folders.has('packages/schedules') || folders.has('packages/simulator')) folders.add('tests/integration');
    const all = [...folders].map((folder) => inputsOfTests(folder));
    const inputs = (path) => path.startsWith('scripts/mutants/') || all.some((each) => each(path));
    return programTask(`mutants of ${file}`, inputs, ['scripts/mutants/main.mjs', '--jobs=1', file]);
  });

/**
 * Returns all tasks, the quickest stages first. Each file of a slow tier is a task, so that a failure repeats little.
 * @type {(options: { mutants: object[], mergedFolder: string }) => Stage[]}
 */
export function stagesOf({ mutants, mergedFolder }) {
  const checks = ['lint', 'types', 'changesets'].map((name) =>
    programTask(name, everything, ['scripts/dev.mjs', name]),
  );
  const quick = stepsOf(['test'], true).flatMap((step) => [
    testTask(`npm test of ${step.folder}`, step, () => ({})),
    testTask(`npm test of ${step.folder} on node-${newestNode}`, step, async () => ({
      bins: [await ensureNode(newestNode)],
    })),
  ]);
  const slow = stepsOf(slowTiers, true).flatMap((step) =>
    step.files.map((file) => {
      const single = { ...step, files: [file] };
      const args = isStrict(single) ? [file, '--serial'] : [file];
      return testTask(`${step.folder}/${file}`, single, () => ({
        workspace: isMerged(step) ? mergedFolder : root,
        args,
      }));
    }),
  );
  return [
    { atOnce: 1, tasks: checks },
    { atOnce: 3, tasks: quick },
    { atOnce: 3, tasks: slow.filter((task) => !isStrict(task)) },
    { atOnce: 1, tasks: slow.filter(isStrict) },
    { atOnce: 2, tasks: mutantTasks(mutants) },
  ];
}
