// Goal: paxakos works with each minor version of the libraries that it accepts. Method: install that version into an empty folder, and run
// a short test beside it. The oldest version of a driver, and the newest of each major version, get all tests of their transport.
// `npm run test:newest` takes the versions from the registry instead of the list.
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { dataFolder, isVerifying } from '@paxakos/testing';
import test from 'ava';
import pLimit from 'p-limit';
import { binPath, root } from '../../bootstrap.mjs';
import { catalog } from '../../catalog.mjs';
import { libraries, majorOf, minorOf, newestOf } from '../libraries.mjs';
import { link } from '../pack-packages.mjs';
import { publicPackages, succeeds } from '../workspace.mjs';
import { localRegistry } from './local-registry.mjs';
import { userEnvironment } from './user-project.mjs';

const wantsNewest = process.env.PAXAKOS_NEWEST === 'true';
const registry = await localRegistry();
const scratch = mkdtempSync(join(tmpdir(), 'paxakos-libraries-'));
const installing = userEnvironment(scratch, registry);
const fewAtOnce = pLimit(2);

test.after.always('clean up', () => {
  registry.close();
  rmSync(scratch, { recursive: true, force: true });
});

function versionsOf(library) {
  if (!wantsNewest) return library.versions.filter((version) => isVerifying || version === library.inCi);
  const view = ['view', library.name, 'versions', '--json', '--prefer-online'];
  return newestOf(library, JSON.parse(execFileSync('npm', view, { encoding: 'utf8' })));
}

/** Links each dependency of a package into `home`, unless `home` has its own version. */
function linkDependencies(folder, home) {
  const modules = join(root, folder, 'node_modules');
  const names = readdirSync(modules).flatMap((name) =>
    name.startsWith('@') ? readdirSync(join(modules, name)).map((inner) => `${name}/${inner}`) : [name],
  );
  for (const name of names.filter((each) => !each.startsWith('.') && !existsSync(join(home, 'node_modules', each))))
    link(join(modules, name), join(home, 'node_modules', name));
}

const builds = new Map();

/** Compiles the tests of a package once. Resolves to the folder of the result. */
function buildOf(t, folder) {
  const build = join(scratch, folder);
  const flags = ['--project', 'tsconfig.test.json', '--noCheck', '--noResolve', '--incremental', 'false'];
  if (!builds.has(folder))
    builds.set(folder, succeeds(t, binPath('tsc'), [...flags, '--outDir', build], { cwd: join(root, folder) }));
  return builds.get(folder).then(() => build);
}

async function runTests(t, home, { folder, files = ['**/*'], titles = [''], without = [] }) {
  linkDependencies(folder, home);
  for (const path of ['dist', 'package.json']) cpSync(join(root, folder, path), join(home, path), { recursive: true });
  cpSync(await buildOf(t, folder), join(home, 'build'), { recursive: true });
  const settings = {
    files: [...files.map((file) => `build/test/${file}.test.js`), '!**/*.verify.*'],
    match: [...titles.map((title) => `${title}*`), ...without.map((part) => `!*${part}*`)],
    workerThreads: false,
    timeout: '10m',
  };
  writeFileSync(join(home, 'ava.config.js'), `export default ${JSON.stringify(settings)};`);
  const env = { PAXAKOS_VERIFY: undefined };
  const output = await succeeds(t, join(root, folder, 'node_modules/.bin/ava'), [], { cwd: home, env });
  // Otherwise, a renamed test would drop out in silence.
  for (const title of titles) t.true(output.includes(` ${title}`), `no test of ${folder} begins with "${title}"`);
  t.log(/\d+ tests? passed/.exec(output)[0]);
}

function copyPrograms(home, ...names) {
  for (const name of names) cpSync(new URL(`programs/${name}`, import.meta.url), join(home, name));
}

async function compileProgram(t, home, { folder, compiles }) {
  linkDependencies(folder, home);
  link(join(root, folder), join(home, 'node_modules/@paxakos', basename(folder)));
  copyPrograms(home, compiles);
  const flags = ['--noEmit', '--strict', '--skipLibCheck', '--module', 'nodenext', '--types', 'node'];
  await succeeds(t, binPath('tsc'), [...flags, compiles], { cwd: home });
}

async function runProgram(t, home, { program }) {
  linkDependencies('packages/stores', home);
  link(join(root, 'packages/paxakos'), join(home, 'node_modules/paxakos'));
  copyPrograms(home, program, 'run-cases.mjs');
  const output = await succeeds(t, process.execPath, [program, join(home, 'data')], { cwd: home, limitMs: 120_000 });
  t.log(/\d+ cases passed/.exec(output)[0]);
}

for (const library of libraries) {
  const { name, versions: listed, checkOf } = library;
  const versions = versionsOf(library);
  // The version that a transport pins has all its tests anyway.
  const isDriver = publicPackages.some(({ manifest }) => name in (manifest.dependencies ?? {}));

  for (const [at, version] of versions.entries()) {
    const isEnd = version === listed[0] || majorOf(version) !== majorOf(versions[at + 1] ?? '');
    const isWhole = (isVerifying || wantsNewest) && isEnd && isDriver && version !== catalog.get(name);
    const check = { ...checkOf(version), ...(isWhole && { files: undefined, titles: undefined }) };
    const run = async (t) => {
      if (!listed.map(minorOf).includes(minorOf(version))) t.log(`add ${version} to scripts/test/libraries.mjs`);
      const home = dataFolder(t);
      const install = ['install', '--prefix=.', '--ignore-scripts', `${name}@${version}`, ...(check.beside ?? [])];
      await succeeds(t, 'npm', install, { cwd: home, env: installing });
      if (check.compiles !== undefined) await compileProgram(t, home, check);
      await (check.program === undefined ? runTests : runProgram)(t, home, check);
    };
    if (isWhole) test.serial(`${name} ${version}: passes all tests of its transport`, run);
    else test(`${name} ${version}: passes the short test`, (t) => fewAtOnce(run, t));
  }
}
