import { join } from 'node:path';
import { inputsOfTests } from '../verify/inputs.mjs';
import { programTask } from '../verify/program-task.mjs';
import { detectorsOf } from './detectors.mjs';

/** One task for the mutants of each source. They run without the switch, so a test file must kill them with the cases of CI. */
export const mutantTasks = (mutants) =>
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
