// A step is one tier of the tests of one package. This file lists the steps, and runs one.
import { readFileSync } from 'node:fs';
import { delimiter, dirname, join, relative } from 'node:path';
import { sourcesOf } from '../ava.base.js';
import { environment, manifests, root } from './bootstrap.mjs';
import { ensureBrowser } from './ensure-browser.mjs';
import { ensureHaproxy, ensureNginx, ensurePrometheus, ensureServers } from './ensure-servers.mjs';
import { runLogged } from './foreground.mjs';

/**
 * @typedef {object} Step
 * @property {string} name The name of the package.
 * @property {string} folder Its folder, relative to the root.
 * @property {string} task The name of the tier's script, such as `test:faults`.
 * @property {string} script The text of that script.
 * @property {string[]} files The test files.
 * @property {string} log The file that gets the output.
 * @property {string} lane Steps of one lane must not overlap, because they compile into the same folder.
 */

export const slowTiers = ['test:faults', 'test:upgrade', 'test:campaigns', 'test:browser'];

/** @type {(tasks: string[], isVerifying?: boolean) => Step[]} */
export const stepsOf = (tasks, isVerifying) =>
  tasks.flatMap((task) =>
    manifests().flatMap((path) => {
      const { name, scripts } = JSON.parse(readFileSync(path, 'utf8'));
      const [folder, script] = [relative(root, dirname(path)), scripts?.[task]];
      if (folder === '' || script === undefined) return [];
      const files = sourcesOf(task.split(':')[1], dirname(path), isVerifying);
      const log = join(root, folder, '.turbo', `${task.replaceAll(':', '-')}.log`);
      const lane = script.includes('tsc ') ? name : `${name} ${task}`;
      return files.length === 0 ? [] : [{ name, folder, task, script, files, log, lane }];
    }),
  );

/** Finds or installs the browser, and tells the tests where it is. */
export async function provideBrowser() {
  process.env.PAXAKOS_BROWSER = await ensureBrowser();
}

/**
 * Finds or installs the programs that the tests of a tier start.
 * @param {string} task
 */
export async function provideFor(task, isVerifying = process.env.PAXAKOS_VERIFY === 'true') {
  await (task === 'test:browser' ? provideBrowser() : ensureServers());
  if (task === 'test:browser' && isVerifying) await ensureNginx();
  if (task === 'test:faults') for (const ensure of [ensurePrometheus, ensureHaproxy]) await ensure();
}

/**
 * Returns true if a step runs in the merged workspace. The tests of the scripts pack the packages themselves, and those in a browser
 * bundle them.
 * @type {(step: Step) => boolean}
 */
export const isMerged = ({ folder, task }) => folder !== 'scripts' && ['test:faults', 'test:campaigns'].includes(task);

/**
 * Runs a step, and resolves to its exit code. It does without pnpm, which would take a copy of the workspace for one to install.
 * @param {Step} step
 * @param {{ workspace?: string, args?: string[], bins?: string[], variables?: object }} options `args` are for AVA. `bins` come first in PATH.
 */
export function runStep({ folder, script, log }, { workspace = root, args = [], bins = [], variables }) {
  const cwd = join(workspace, folder);
  // See `extraCertificates`.
  const { PATH, NODE_EXTRA_CA_CERTS: _, ...inherited } = environment();
  const path = [...bins, join(cwd, 'node_modules', '.bin'), PATH].join(delimiter);
  const env = { ...inherited, ...variables, PATH: path, INIT_CWD: cwd };
  // With `exec`, a signal reaches AVA and not its shell.
  return runLogged('sh', ['-c', `${script.replace(/\bava\b/, 'exec ava')} --tap "$@"`, 'sh', ...args], {
    cwd,
    env,
    log,
  });
}
