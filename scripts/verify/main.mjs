// Proves a release: runs every test with all its cases. docs/development.md explains it.
import { environment, root, turboPath } from '../bootstrap.mjs';
import { interruptionSignal, runForeground } from '../foreground.mjs';
import { MergedWorkspace } from '../merged-workspace.mjs';
import { isMerged, provideFor } from '../test-steps.mjs';
import { stagesOf } from './stages.mjs';
import { Verification } from './verification.mjs';

/** A variable that is left in the shell, such as `SEEDS=1` or `PAXAKOS_GOLDEN=update`, must not weaken a result that is remembered. */
function clearVariables() {
  for (const name of Object.keys(process.env))
    if (/^(SEEDS?$|FROM$|PAXAKOS_(?!BROWSER$|EXTRA_CA_CERTS$))/.test(name)) delete process.env[name];
}

/** @type {(args: string[], merged: MergedWorkspace) => Promise<number>} */
async function verify(args, merged) {
  const words = args.filter((arg) => arg !== '--list');
  const isChosen = ({ name }) => words.length === 0 || words.some((word) => name.includes(word));
  const all = stagesOf(merged.folder);
  const stages = all.map((stage) => ({ ...stage, tasks: stage.tasks.filter(isChosen) }));
  const verification = new Verification(stages, { repository: root, print: console.log });
  const { tasks, open } = verification;
  const unknown = words.find((word) => !tasks.some(({ name }) => name.includes(word)));
  if (unknown !== undefined) {
    console.error(`no task has "${unknown}" in its name\nusage: npm run verify -- [--list] [parts of names ...]`);
    return 2;
  }
  if (args.includes('--list')) {
    for (const task of tasks) console.log(`${open.includes(task) ? 'open  ' : 'passed'} ${task.name}`);
    return 0;
  }
  if (words.length > 0) console.log('this is only a selection: a release needs the command without arguments');
  const signal = interruptionSignal();
  // The build follows the reading of the content. Otherwise, an edit during the build would count as tested.
  const built = await runForeground(turboPath(), ['run', 'build', '--output-logs=errors-only'], {
    cwd: root,
    env: environment(),
  });
  if (built !== 0) return built;
  for (const tier of new Set(open.map(({ task = 'test' }) => task))) await provideFor(tier, true);
  if (open.some(isMerged)) await merged.write();
  return (await verification.run(signal)) ? 0 : (signal.reason ?? 1);
}

clearVariables();
const merged = new MergedWorkspace();
process.exitCode = await verify(process.argv.slice(2), merged).finally(() => merged.remove());
