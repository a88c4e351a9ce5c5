// Divides the mutants into the tasks of `npm run verify`.
import { join } from 'node:path';
import { inputsOfTests } from '../verify/inputs.mjs';
import { programTask } from '../verify/program-task.mjs';
import { detectorsOf } from './detectors.mjs';

/** The lists of mutants are no inputs, because each task has its own mutants as its definition. */
const isRunner = (path) => path.startsWith('scripts/mutants/') && !path.endsWith('-mutants.mjs');

/** Mutants with the same tests share a task, so that these tests run only once without a mutant. */
const taskNameOf = ({ file, tests }) => (tests === undefined ? `mutants of ${file}` : `mutants for ${tests.join(' ')}`);

function inputsOf(mutants) {
  const folders = new Set([
    ...mutants.map(({ file }) => file.replace(/\/src\/.*/, '')),
    ...mutants.flatMap(detectorsOf).map(({ folder }) => join('packages', folder)),
  ]);
  // The simulator with schedules or transactions takes its workload from there.
  if (folders.has('packages/schedules') || folders.has('packages/simulator')) folders.add('tests/integration');
  const names = mutants[0].tests?.slice(1);
  const files = names?.some((name) => /[{*]/.test(name)) ? undefined : names?.map((name) => `test/${name}.test.ts`);
  // Of the workloads, no test file runs.
  const all = [...folders].map((folder) =>
    inputsOfTests(folder, files ?? (folder === 'tests/integration' && !names ? [] : undefined)),
  );
  return (path) => isRunner(path) || all.some((each) => each(path));
}

/**
 * The tasks run without the switch of `verify`. A detector sets it only for a mutant that has survived the cases of CI.
 * @type {(mutants: { title: string, file: string, tests?: string[] }[]) => import('../verify/verification.mjs').Task[]}
 */
export const mutantTasks = (mutants) =>
  [...new Set(mutants.map(taskNameOf))].map((name) => {
    const own = mutants.filter((mutant) => taskNameOf(mutant) === name);
    const args = ['scripts/mutants/main.mjs', '--jobs=1', ...own.map(({ title }) => `--title=${title}`)];
    return { ...programTask(name, inputsOf(own), args), definition: own };
  });
