// The entry point of `npm start`, `npm test` and the other npm scripts. It also works in a fresh clone, because it first installs the tools
// that it needs. Before that, it can import only built-in modules of Node.js, and other files that do the same. Installations and builds
// print to stderr, and only the command itself prints to stdout.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { binPath, ensureInstalled, ensurePnpm, environment, root, turboPath } from './bootstrap.mjs';
import { ensureHaproxy, ensurePrometheus, ensureServers } from './ensure-servers.mjs';
import { interruptionSignal, runForeground } from './foreground.mjs';
import { updateRootManifest } from './pack/root-manifest.mjs';
import { isMerged, provideBrowser, provideFor, runStep, slowTiers, stepsOf } from './test-steps.mjs';

/** Runs a tool, and resolves to its exit code. Signals to this process are passed to the tool. */
const run = (command, args, { stdio = 'inherit', cwd = root, env = environment() } = {}) =>
  runForeground(command, args, { cwd, env, stdio });

/** Runs all commands, one after another, even if one fails. Resolves to the exit code of the last command that fails, or to 0. */
async function runAll(...commands) {
  let worst = 0;
  for (const [command, ...args] of commands) worst = (await run(command, args)) || worst;
  return worst;
}

const turbo = (args, options) => run(turboPath(), ['run', ...args], options);
const quiet = { stdio: ['ignore', 2, 2] };
const build = (...filters) =>
  turbo(
    ['build', '--output-logs=new-only', '--log-order=grouped', ...filters.map((each) => `--filter=${each}`)],
    quiet,
  );

async function foreground(target, script, args) {
  const code = await build(target);
  if (code !== 0) return code;
  const path = join(root, script);
  if (!existsSync(path)) throw new Error(`${script} is missing`);
  return run(process.execPath, [path, ...args], { cwd: resolve(process.env.INIT_CWD ?? process.cwd()) });
}

/** Runs the slow tiers of all packages, and prints the time of each task. Resolves to the exit codes. */
async function runSlowTiers(tasks, signal) {
  const { MergedWorkspace } = await import('./merged-workspace.mjs');
  const { runJobs } = await import('./test-jobs.mjs');
  const merged = new MergedWorkspace();
  async function runTimed(step) {
    const began = performance.now();
    const code = await runStep(step, { workspace: isMerged(step) ? merged.folder : root });
    const seconds = Math.round((performance.now() - began) / 1_000);
    console.log(`${step.name} ${step.task} took ${seconds} s, and ended with ${code}`);
    return code;
  }
  try {
    await merged.write();
    return await runJobs(stepsOf(tasks), runTimed, signal);
  } finally {
    merged.remove();
  }
}

/** Runs a task with turbo, which chooses the names of its logs. Then moves each log to its step, where the totals look for it. */
async function runKeepingLogs(task, args) {
  const options = { cwd: root, env: environment(), encoding: 'utf8', maxBuffer: Infinity };
  const plan = spawnSync(turboPath(), ['run', task, '--dry=json', ...args], options);
  if (plan.status !== 0) throw new Error(`turbo cannot plan ${task}: ${plan.stderr}`);
  const planned = JSON.parse(plan.stdout).tasks;
  const moves = stepsOf([task]).flatMap(({ name, log }) =>
    planned.filter((each) => each.package === name).map(({ logFile }) => [join(root, logFile), log]),
  );
  for (const [from] of moves) rmSync(from, { force: true });
  const code = await turbo([task, '--output-logs=hash-only', ...args]);
  for (const [from, to] of moves.filter(([from]) => existsSync(from))) {
    mkdirSync(dirname(to), { recursive: true });
    renameSync(from, to);
  }
  return code;
}

/** Runs some tiers of all packages, or of those that `--filter` selects. The last line of the output contains the totals. */
async function test(tasks, args) {
  for (const task of tasks) await provideFor(task);
  const { deleteLogs, printTotals } = await import('./totals.mjs');
  deleteLogs(tasks);
  const signal = interruptionSignal();
  const flags = ['--continue=dependencies-successful', ...args];
  const built = await turbo(['build', '--output-logs=new-only', '--log-order=grouped', ...flags]);
  if (signal.aborted) return signal.reason;
  // Without `--only`, turbo would build again, because the arguments after `--` are part of the cache key of each task. With
  // `--only`, the key ignores changes to other packages, so a cached result could hide a failure.
  const runTask = (task, more) => runKeepingLogs(task, ['--only', '--force', ...flags, ...more, '--', '--tap']);
  const isWhole = !args.some((arg) => arg.startsWith('--filter') || arg === '-F' || arg === '--affected');
  const codes = [];
  if (!isWhole) for (const task of tasks) codes.push(await runTask(task, []));
  else if (tasks.includes('test')) {
    // turbo starts the packages in any order. Core has the longest first tier, and would keep only one processor busy if it came last.
    const groups = ['--filter=@paxakos/core', '--filter=!@paxakos/core'];
    codes.push(...(await Promise.all(groups.map((group) => runTask('test', [group])))));
  } else codes.push(...(await runSlowTiers(tasks, signal)));
  if (signal.aborted) return signal.reason;
  const passes = await printTotals(tasks, { isWhole, showsTimes: !tasks.includes('test') });
  return built || Math.max(...codes) || (passes ? 0 : 1);
}

function folderOf(name) {
  const folder = ['', 'packages', 'packages/decorations', 'tests']
    .map((at) => join(root, at, name ?? '?'))
    .find((path) => existsSync(join(path, 'package.json')));
  if (folder === undefined)
    throw new Error('usage: npm run unit|watch -- <package folder> [test/some.test.ts ...] [AVA options]');
  return folder;
}

function ensureServersFor(folder) {
  const { dependencies, devDependencies } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  return '@paxakos/servers' in { ...dependencies, ...devDependencies } ? ensureServers() : undefined;
}

const isInTier = (path, tier) => new RegExp(`test/${tier}(/|$)`).test(path);

/** Runs the normal tests of one package, or the given test files. The files of the longer tiers need their own task. */
async function unit([name, ...args]) {
  const folder = folderOf(name);
  await ensureServersFor(folder);
  // The tests of the scripts and of the site examine every package.
  const built = await build(...(['scripts', 'site'].includes(name) ? [] : [`{./${relative(root, folder)}}...`]));
  if (built !== 0) return built;
  const kind = ['faults', 'campaigns', 'upgrade', 'browser'].find((each) => args.some((arg) => isInTier(arg, each)));
  if (kind === 'browser') await provideFor('test:browser');
  if (args.some((arg) => /faults\/(prometheus|\*|$)|faults$/.test(arg))) await ensurePrometheus();
  if (args.some((arg) => /faults\/(haproxy|\*|$)|faults$/.test(arg))) await ensureHaproxy();
  const task = kind === undefined ? 'test' : `test:${kind}`;
  return run(binPath('pnpm'), ['run', '--silent', task, ...args], { cwd: folder });
}

/** Tests the working tree with the data of each release, and the programs and nodes of the previous one, or the nodes of a commit. */
function testUpgrade([commit]) {
  if (commit !== undefined) process.env.PAXAKOS_UPGRADE_FROM = commit;
  return test(['test:upgrade'], []);
}

/** Tries the newest versions of the libraries that users install beside paxakos. The arguments are for AVA. */
function testNewest(args) {
  process.env.PAXAKOS_NEWEST = 'true';
  return unit(['scripts', 'test/faults/libraries.test.mjs', ...args]);
}

/** Builds the public packages, and writes their tarballs into a folder: all, or those of `names`. Prints their paths. */
async function pack([folder, ...names]) {
  const built = await build('./packages/**');
  if (built !== 0) return built;
  const { writeTarballs } = await import('./pack/tarballs.mjs');
  const destination = folder === undefined ? join(root, 'tarballs') : resolve(process.env.INIT_CWD ?? '.', folder);
  for (const path of await writeTarballs(destination, names)) console.log(path);
  return 0;
}

/** Serves the playground, and passes the arguments to Vite. `bundle`, `screenshot` and `measure` build the page instead. */
async function playground(args) {
  const cwd = join(root, 'playground');
  const [job] = args;
  const built = await build('@paxakos/playground^...');
  if (built !== 0) return built;
  const vite = (...given) => run(process.execPath, ['node_modules/vite/bin/vite.js', ...given], { cwd });
  if (job === 'bundle') return vite('build', ...args.slice(1));
  if (job !== 'screenshot' && job !== 'measure') return vite(...args);
  await provideBrowser();
  return (await vite('build', '--logLevel=warn')) || run(process.execPath, [`bin/${job}.js`], { cwd });
}

/** Serves the site, and passes the arguments to VitePress. `build` writes the site into `site/dist` instead. */
async function docs(args) {
  const vitepress = ['node_modules/vitepress/bin/vitepress.js', ...args];
  return (await build('./packages/**')) || run(process.execPath, vitepress, { cwd: join(root, 'site') });
}

/** Runs the tests of one package after each change to it or to a package that it depends on. */
async function watch([name, ...args]) {
  const folder = folderOf(name);
  await ensureServersFor(folder);
  return run(turboPath(), ['watch', 'test', `--filter={./${relative(root, folder)}}`, '--', ...args]);
}

/** Makes the tests accept the current public API, unless it breaks what the manual of the previous release shows. */
async function accept() {
  const broken = await unit(['scripts', 'test/released-api.test.mjs']);
  if (broken !== 0) return broken;
  updateRootManifest();
  process.env.PAXAKOS_ACCEPT = 'true';
  return unit(['scripts', 'test/api-reports.test.mjs']);
}

/** oxlint and knip follow imports into the compiled packages. */
const lint = async () =>
  (await build()) ||
  runAll(
    [binPath('biome'), 'check', '--error-on-warnings', '--diagnostic-level=warn'],
    [binPath('oxlint'), '--type-aware', '--deny-warnings'],
    [join(root, 'scripts/node_modules/.bin/knip'), '--no-config-hints'],
  );
const types = () => turbo(['types', '--output-logs=new-only', '--continue=dependencies-successful']);

/** Takes the place of `changeset publish`. `git-tag` tells the release workflow about the new tags. */
async function publish(flags) {
  const { publishPackages } = await import('./pack/publish.mjs');
  await publishPackages(flags.filter((flag) => flag !== '--no-git-tag'));
  return flags.includes('--no-git-tag') || flags.includes('--dry-run') ? 0 : run(binPath('changeset'), ['git-tag']);
}

/** Applies the changesets. Also raises each other package whose tarball changes, and updates the manifests. */
async function version(args) {
  const { raisePeerRanges } = await import('./peer-ranges.mjs');
  const { addContentsChangeset, versionsOfPackages, writeRelease } = await import('./versions.mjs');
  const first = versionsOfPackages();
  // A tarball names the versions of some other packages, so a new version can change further tarballs.
  do {
    const code = await run(binPath('changeset'), [...args, '--allow-no-changes']);
    if (code !== 0) return code;
    // A peer that this round has raised can concern a package of an earlier round.
    raisePeerRanges(first);
  } while (await addContentsChangeset());
  writeRelease();
  updateRootManifest();
  return 0;
}

async function changeset(args) {
  if (args[0] === 'version') return (await build('./packages/**')) || version(args);
  if (args[0] === 'publish') return (await build('./packages/**')) || publish(args.slice(1));
  return run(binPath('changeset'), args);
}

const commands = {
  start: (args) => foreground('@paxakos/cli', 'packages/cli/bin/paxakos.js', ['demo', ...args]),
  bench: (args) => foreground('@paxakos/bench', 'bench/dist/main.js', args),
  example: (args) => foreground('@paxakos/examples', 'examples/dist/launch/main.js', args),
  simulate: (args) => foreground('@paxakos/integration', 'tests/integration/dist/main.js', args),
  soak: (args) => foreground('@paxakos/integration', 'tests/integration/dist/main.js', ['soak', ...args]),
  drill: (args) => foreground('@paxakos/integration', 'tests/integration/dist/main.js', ['drill', ...args]),
  explore: (args) => foreground('@paxakos/explorer', 'packages/explorer/bin/explore.js', args),
  fuzz: (args) => foreground('@paxakos/simulator', 'packages/simulator/bin/fuzz.js', args),
  mutants: (args) => foreground('*', 'scripts/mutants/main.mjs', args),
  address: (args) => run(process.execPath, [join(root, 'scripts/write-addresses.mjs'), ...args]),
  record: (args) => run(process.execPath, [join(root, 'scripts/releases/record.mjs'), ...args]),
  test: (args) => test(['test'], args),
  'test:slow': (args) => test(slowTiers, args),
  'test:faults': (args) => test(['test:faults'], args),
  'test:campaigns': (args) => test(['test:campaigns'], args),
  'test:upgrade': testUpgrade,
  'test:newest': testNewest,
  'test:browser': (args) => test(['test:browser'], args),
  playground,
  docs,
  lint,
  types,
  format: () => run(binPath('biome'), ['check', '--write', '--diagnostic-level=warn']),
  verify: (args) => run(process.execPath, [join(root, 'scripts/verify/main.mjs'), ...args]),
  accept,
  pack,
  changeset,
  run: ([task, ...args]) => turbo([task, ...args]),
  unit,
  watch,
  pnpm: (args) => run(binPath('pnpm'), args, { cwd: process.cwd() }),
};

const managesPackages = new Set(['install', 'i', 'add', 'remove', 'rm', 'update', 'up', 'import', 'dedupe']);

async function main([name, ...args]) {
  const command = commands[name];
  if (command === undefined) {
    console.error(`usage: node scripts/dev.mjs ${Object.keys(commands).join('|')} [...]`);
    return 2;
  }
  await ensurePnpm();
  // After an edit of the catalog, the root must get the new versions before pnpm writes the lock file.
  if (name === 'pnpm' && args.some((arg) => managesPackages.has(arg))) updateRootManifest();
  else await ensureInstalled();
  return command(args);
}

process.exitCode = await main(process.argv.slice(2)).catch((error) => {
  console.error(error.message);
  return 1;
});
