// Goal: the commands of the README install paxakos from git and from tarballs, with npm and with pnpm, and never ask a registry for a name
// of this project. The result runs directly, in a worker thread, as a bundle, and in Jest and Vitest. Method: run the commands
// in empty folders, against a copy of the repository and a registry that records the requests.
import { spawn } from 'node:child_process';
import { copyFileSync, cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, delimiter, join, relative } from 'node:path';
import { createInterface } from 'node:readline';
import { freePort, natsServer, redisServer } from '@paxakos/servers';
import { cases, isVerifying } from '@paxakos/testing';
import test from 'ava';
import { build } from 'esbuild';
import { ensureNewestNpm, root } from '../../bootstrap.mjs';
import { tarballNameOf } from '../../pack/contents.mjs';
import { vendorFolder } from '../packed-once.mjs';
import { publicPackages, run, succeeds } from '../workspace.mjs';
import { changeBuses, countProgram } from './bus-changes.mjs';
import { firstProgram, machinesProgram, runJob } from './job-cluster.mjs';
import { localRegistry } from './local-registry.mjs';
import { createNodePage, followTutorial, tutorialPage } from './tutorial.mjs';
import {
  commitWorkingTree,
  filesIn,
  installedBytesMax,
  readmeCommands,
  UserProject,
  userEnvironment,
} from './user-project.mjs';
import { pinned } from './user-tools.mjs';

const scratch = mkdtempSync(join(tmpdir(), 'paxakos-installed-'));
const proxy = await localRegistry();
const user = { url: commitWorkingTree(join(scratch, 'repository')), env: userEnvironment(scratch, proxy) };
const projectOf = (manager, source) => new UserProject(join(scratch, `${manager}-${source}`), { ...user, manager });
const cleanRun = { codes: [0, 0, 0], errors: '' };
const [, banner] = /--banner:js="(.*)"/.exec(readFileSync(join(root, 'packages/paxakos/README.md'), 'utf8'));

const [init, setType, allowGit, installFromGit] = readmeCommands('npm install git+URL');
const packagesPage = 'docs/packages.md';
const [clone, pack, installTarball] = readmeCommands('run pack', packagesPage);
/** An install from git builds and packs the whole repository. */
const npmSource = isVerifying ? 'git' : 'tarball';
const installs = cases(
  [
    ['npm', 'tarball', installTarball],
    ['pnpm', 'tarball', installTarball],
  ],
  [
    ['npm', 'git', installFromGit],
    ['pnpm', 'git', ...readmeCommands('pnpm add', packagesPage)],
  ],
);
const packer = projectOf('npm', 'pack');
const vendor = join(packer.folder, 'vendor');
/** A copy of the first installation, which has only `paxakos`. */
const application = join(scratch, 'application');
/** This project also has the optional packages. */
const complete = projectOf('pnpm', 'tarball').folder;

test.after.always('clean up', () => {
  proxy.close();
  rmSync(scratch, { recursive: true, force: true });
});

if (isVerifying) {
  test.serial('npm run pack: writes a tarball of each public package in a bare clone', async (t) => {
    // The clone has the sources of this workspace, which is built. With these settings, turbo copies that build instead of repeating it.
    const cache = `TURBO_CACHE_DIR="${join(root, '.turbo/cache')}"${process.env.CI === undefined ? '' : ` CI=${process.env.CI}`}`;
    await packer.run(t, clone, `${cache} ${pack}`);
    t.deepEqual(readdirSync(vendor).sort(), publicPackages.map(({ manifest }) => tarballNameOf(manifest)).sort());
    t.deepEqual(proxy.asked, []);
  });

  test.serial('npm pack: writes the same tarball in the folder of a package', async (t) => {
    await packer.run(t, 'cd ../paxakos/packages/paxakos && npm pack --pack-destination ../../../npm-pack');
    const name = readdirSync(packer.folder).find((each) => each.endsWith('.tgz'));
    t.true(readFileSync(join(packer.folder, name)).equals(readFileSync(join(vendor, name))));
  });
} else
  test.before('the working tree can be packed', async () => cpSync(await vendorFolder(), vendor, { recursive: true }));

/** Returns the code of the installed package `paxakos`, as a map from path to text. */
function codeIn(folder) {
  const dist = join(folder, 'node_modules/paxakos/dist');
  return new Map(filesIn(dist).map((path) => [relative(dist, path), readFileSync(path, 'utf8')]));
}

/** Checks that the project is small, and has no native code and no install script. */
function assertIsLean(t, project) {
  const { files, bytes } = project.installed();
  t.log(`${bytes} bytes in ${files.length} files`);
  t.true(bytes < installedBytesMax, `the installation has ${bytes} bytes, and the limit is ${installedBytesMax}`);
  t.deepEqual(
    files.filter((path) => /\.(node|gyp)$|node_modules.(ioredis|zeromq|@nats-io)/.test(path)),
    [],
  );
  for (const path of files.filter((each) => basename(each) === 'package.json'))
    t.notRegex(Object.keys(JSON.parse(readFileSync(path, 'utf8')).scripts ?? {}).join(), /install/, path);
}

const copyProgram = (project, path) => project.write(basename(path), readFileSync(join(root, path)));

for (const [manager, source, install] of installs) {
  const project = projectOf(manager, source);

  test.serial(`${manager}, ${source}: the first program of the README hands its job over on Ctrl-C`, async (t) => {
    cpSync(vendor, join(project.folder, 'vendor'), { recursive: true });
    await project.run(t, init, setType, ...(source === 'git' ? [allowGit] : []), install);
    if (!existsSync(application)) cpSync(project.folder, application, { recursive: true, verbatimSymlinks: true });
    assertIsLean(t, project);
    t.deepEqual(codeIn(project.folder), codeIn(application));
    t.is(await project.run(t, `node -p "typeof require('paxakos').startNode"`), 'function\n');
    project.write('report.ts', firstProgram());
    const [installTypeScript] = readmeCommands('npx tsc --init', tutorialPage);
    await project.run(t, installTypeScript, 'npx tsc --module nodenext --target esnext --types node report.ts');
    t.deepEqual(await runJob(project.folder, ['node', 'report.ts']), cleanRun);
    t.deepEqual(proxy.asked, []);
  });
}

if (isVerifying)
  test.serial('the form of the first program for three machines hands its job over on Ctrl-C', async (t) => {
    const project = projectOf('npm', npmSource);
    project.write('machines.js', await machinesProgram());
    t.deepEqual(await runJob(project.folder, [process.execPath, 'machines.js'], { hasIds: true }), cleanRun);
  });

if (isVerifying)
  test.serial('npm 12: the commands of the README install the code from git, although it blocks scripts', async (t) => {
    const bins = [...(await ensureNewestNpm()), user.env.PATH];
    const env = { ...user.env, PATH: bins.join(delimiter) };
    const project = new UserProject(join(scratch, 'npm-12'), { ...user, env, manager: 'npm' });
    t.regex(await project.run(t, 'npm --version'), /^12\./m);
    t.regex(await project.run(t, init, setType, `! ${installFromGit}`), /EALLOWGIT/);
    await project.run(t, allowGit, installFromGit);
    t.is(await project.run(t, `node -p "typeof require('paxakos').startNode"`), 'function\n');
    t.deepEqual(proxy.asked, []);
  });

test.serial('one install: admin, metrics and a recipe work, and load only when they are used', async (t) => {
  const project = projectOf('npm', npmSource);
  copyProgram(project, 'scripts/test/faults/programs/one-install.cjs');
  // Without this feature, Node.js loads the CommonJS copies, and lists them.
  for (const flag of ['', '--no-experimental-require-module'])
    t.deepEqual(JSON.parse(await project.run(t, `node ${flag} one-install.cjs`)), {
      loadedEarly: [],
      visits: 2,
      hasMetrics: true,
    });
});

test.serial('one install: the commands of an operator reach the first program through its directory', async (t) => {
  const project = projectOf('npm', npmSource);
  const program = spawn(process.execPath, ['report.js'], { cwd: project.folder, stdio: ['ignore', 'pipe', 'inherit'] });
  t.teardown(() => program.kill('SIGKILL'));
  for await (const line of createInterface(program.stdout)) if (line.includes('writes the report')) break;
  program.stdout.resume();
  const cli = (line) => project.run(t, `npx paxakos ${line} --data report-data --timeout 60s`);
  t.regex(await cli('status'), /^a +leader/m);
  await cli('schedules pause report');
  t.regex(await cli('schedules list'), /^report .*paused/m);
  await cli('backup report.backup');
  t.regex(await project.run(t, 'npx paxakos inspect report.backup'), /backup/);
  t.regex(await project.run(t, '! npx paxakos simulate'), /simulator is not installed: install @paxakos\/cli from/);
  t.deepEqual(proxy.asked, []);
});

const connects = `import { connectTransport } from 'paxakos';
  for (const bus of ['redis://:hush@127.0.0.1:1', 'nats://hush@127.0.0.1:1', 'zmq+tcp://127.0.0.1:1'])
    console.log(await connectTransport(bus).then(() => 'loads', (error) => error.message));`;

for (const project of cases([projectOf('npm', npmSource)], [projectOf('pnpm', 'git')])) {
  const { manager, folder } = project;

  test.serial(`H104 drivers, ${manager}: a missing or unfit one gets the command that mends it`, async (t) => {
    project.write('connects.js', connects);
    await project.run(t, 'npm install ioredis@4.28.5');
    const output = await project.run(t, 'node connects.js');
    t.regex(
      output,
      /^Redis needs ioredis >=.*, but 4\.28\.5 is installed.*\nNATS .* not installed.*\nZeroMQ .* not installed/,
    );
    t.notRegex(output, /hush/);
    const commands = output.match(new RegExp(`(?<=run ")${manager} [^"]+`, 'g'));
    await project.run(t, ...commands);
    t.is(await project.run(t, 'node connects.js'), 'loads\n'.repeat(3));
    t.deepEqual(proxy.asked, []);
  });

  if (isVerifying)
    test.serial(`drivers, ${manager}: one program keeps its data on three members over each bus in turn`, async (t) => {
      project.write('count.js', countProgram);
      await changeBuses(t, folder, { program: 'count.js', order: ['tcp', 'nats', 'redis', 'zmq'] });
    });
}

if (isVerifying) {
  const { folder } = projectOf('npm', npmSource);

  test.serial(
    'drivers: paxakos serve and its clients change the bus, with and without addresses in the log',
    async (t) => {
      for (const order of [
        ['redis', 'addressed', 'nats'],
        ['addressed', 'nats', 'zmq', 'tcp'],
      ])
        await changeBuses(t, folder, { program: 'count.js', order, serves: true });
    },
  );

  test.serial('drivers: the CommonJS copy, which Jest loads, finds them too', async (t) => {
    const project = projectOf('npm', npmSource);
    project.write(
      'connects.cjs',
      `(async () => { ${connects.replace(/import (.*) from (.*);/, 'const $1 = require($2);')} })();`,
    );
    t.is(await project.run(t, 'node --no-experimental-require-module connects.cjs'), 'loads\n'.repeat(3));
  });

  for (const [format, program] of Object.entries({ esm: 'count.mjs', cjs: 'count.cjs' }))
    test.serial(`drivers: a bundle as ${format} changes the bus, with only ZeroMQ installed beside it`, async (t) => {
      const target = new UserProject(join(scratch, `drivers-${format}`), { ...user, manager: 'npm' });
      const options = { format, outfile: join(target.folder, program), banner: format === 'esm' ? { js: banner } : {} };
      for (const resolveDir of [application, folder])
        await bundle(t, resolveDir, undefined, { ...options, stdin: { contents: countProgram, resolveDir } });
      await target.run(t, init, 'npm install zeromq@6');
      await changeBuses(t, target.folder, { program, order: ['nats', 'zmq', 'redis', 'tcp'] });
    });
}

/** Each way and each package manager occurs once in these two projects. */
for (const project of cases([projectOf('pnpm', 'tarball')], [projectOf('npm', npmSource)])) {
  const name = basename(project.folder).replace('-', ', ');

  test.serial(`${name}: an exported node compiles with the settings of tsc --init`, async (t) => {
    rmSync(join(project.folder, 'report.ts'));
    copyProgram(project, 'scripts/test/faults/programs/exported-node.ts');
    await project.run(t, 'npx tsc --init', 'npx tsc', 'node exported-node.js');
  });

  test.serial(`${name}: the other tarballs share the classes and types of paxakos`, async (t) => {
    const decorations = 'npm install ./vendor/paxakos-leaser-0.*.tgz ./vendor/paxakos-releaser-0.*.tgz';
    await project.run(
      t,
      ...readmeCommands('paxakos-cli', packagesPage),
      ...readmeCommands('paxakos-core', createNodePage),
      decorations,
    );
    const servers = [await natsServer(), await redisServer()];
    for (const server of servers) t.teardown(() => server[Symbol.asyncDispose]());
    const ports = [await freePort(), await freePort(), await freePort(), await freePort()];
    const stock = readFileSync(join(root, 'examples/src/stock.ts'), 'utf8').replace(/710(\d)/g, (_, at) => ports[at]);
    project.write('stock.ts', stock);
    copyProgram(project, 'scripts/test/faults/programs/added-tarballs.ts');
    await project.run(t, 'npx tsc --types node');
    const buses = [...servers.map(({ url }) => url), `zmq+tcp://a@127.0.0.1:${ports[1]}`];
    const output = await project.run(t, `node added-tarballs.js ${ports[0]} ${buses.join(' ')}`);
    t.deepEqual(output.match(/^held.*/gm), Array(3).fill('held: true, cleared: 0'));
    t.regex(await project.run(t, 'node stock.js a'), /^a> /);
    t.regex(await project.run(t, 'npx paxakos simulate --seeds 1'), /\b1 seed/);
    t.deepEqual(proxy.asked, []);
  });
}

test.serial('tutorial and the guide to createNode: their transcripts hold on three processes', async (t) => {
  t.deepEqual(readmeCommands('git+URL', tutorialPage), [init, setType, allowGit, installFromGit]);
  rmSync(join(complete, 'stock-data'), { recursive: true, force: true });
  t.is(await followTutorial(t, projectOf('pnpm', 'tarball')), 7);
});

test.serial(
  'worker threads: a terminated worker leaves the process running, and frees its port and its directory',
  async (t) => {
    copyFileSync(join(root, 'scripts/test/faults/worker-node.mjs'), join(application, 'worker-node.mjs'));
    const output = await succeeds(t, process.execPath, ['worker-node.mjs', await freePort()], { cwd: application });
    t.is(output, 'version 1, exit code 1\nversion 2, exit code 1\nversion 3, exit code 0\n');
  },
);

/** This project has the test runners, and a copy of the `paxakos` in `application`. */
const runners = projectOf('pnpm', 'runners');
const runnerVersions = pinned('jest', '@types/jest', '@types/node', 'ts-jest', 'typescript', 'vite', 'vitest');

/** Runs test files with a runner. Fails unless `count` tests pass. */
async function runTests(t, command, count, fake = 'never') {
  const members = await Promise.all(['a', 'b', 'c'].map(async (id) => `${id}@127.0.0.1:${await freePort()}`));
  const variables = `FAKE=${fake} TCP=tcp://${members.join()} TMPDIR=${scratch}`;
  const output = await runners.run(t, `${variables} node_modules/.bin/${command} --testTimeout=60000`);
  t.regex(output, new RegExp(`Tests:? +${count} passed`));
}

test.serial('Jest and Vitest: run the samples of the guide without a configuration', async (t) => {
  await runners.run(t, init, `pnpm add --ignore-scripts ${runnerVersions}`);
  for (const name of ['paxakos', 'croner'])
    cpSync(join(application, 'node_modules', name), join(runners.folder, 'node_modules', name), { recursive: true });
  cpSync(join(root, 'scripts/test/faults/runners'), runners.folder, { recursive: true });
  const [forVitest, forJest, app, nightly] = readFileSync(join(root, 'docs/guides/testing.md'), 'utf8').match(
    /(?<=```js\n).*?(?=```)/gs,
  );
  runners.write('for-vitest.test.js', forVitest);
  runners.write('for-jest.test.js', forJest);
  runners.write('app.js', app);
  runners.write('for-vitest-nightly.test.js', nightly);
  const named = ['docs/guides/jobs.md', 'docs/guides/testing.md'].flatMap((page) => [
    ...readFileSync(join(root, page), 'utf8').matchAll(/(?<=```js\n)\/\/ (\S+\.js)\n.*?(?=```)/gs),
  ]);
  for (const [code, name] of named) runners.write(name.replace(/^.*\.test\./, 'for-vitest-$&'), code);
  await Promise.all([
    runTests(t, 'vitest run --globals for-vitest everything', 8),
    runTests(t, 'jest for-jest everything', 5),
  ]);
});

if (isVerifying)
  test.serial('Jest and Vitest: nothing hangs under fake timers from before or after the import', async (t) => {
    const [jest, vitest] = ['jest everything', 'vitest run --globals everything'];
    const runs = cases(
      [
        [jest, 'before'],
        [vitest, 'after'],
      ],
      [
        [jest, 'after'],
        [vitest, 'before'],
      ],
    );
    await Promise.all(runs.map(([command, fake]) => runTests(t, command, 3, fake)));
  });

if (isVerifying)
  test.serial('ts-jest: finds the code and the types of paxakos', (t) => runTests(t, 'jest --preset ts-jest typed', 1));

/** Bundles the README's program with the packages in `from`. Resolves to a folder that contains only the bundle. */
async function bundle(t, from, bus, options = {}) {
  const folder = mkdtempSync(join(scratch, 'bundle-'));
  const stdin = { contents: bus === undefined ? firstProgram() : await machinesProgram(bus), resolveDir: from };
  const outfile = join(folder, 'job.mjs');
  const { warnings } = await build({
    stdin,
    outfile,
    bundle: true,
    platform: 'node',
    format: 'esm',
    logLevel: 'silent',
    ...options,
  });
  t.deepEqual(warnings, []);
  return folder;
}

const expected = /on the main thread.*its thread cannot be loaded/;

test.serial(
  'esbuild: a bundle hosts on the main thread, whether or not the optional packages are installed',
  async (t) => {
    for (const from of cases([application], [complete]))
      t.deepEqual(await runJob(await bundle(t, from), [process.execPath, 'job.mjs'], { expected }), cleanRun);
  },
);

for (const [name, start] of Object.entries({ NATS: natsServer, Redis: redisServer }))
  if (isVerifying)
    test.serial(`esbuild: a bundle with the banner from the README runs over ${name}`, async (t) => {
      const server = await start();
      t.teardown(() => server[Symbol.asyncDispose]());
      const folder = await bundle(t, complete, server.url, { banner: { js: banner } });
      t.deepEqual(await runJob(folder, [process.execPath, 'job.mjs'], { hasIds: true, expected }), cleanRun);
    });

if (isVerifying)
  test.serial(
    'esbuild: if a bundle lacks the banner or the package for NATS, the error names the remedy',
    async (t) => {
      const outputOf = async (from) => {
        const cwd = await bundle(t, from, 'nats://127.0.0.1:1');
        return (await run(process.execPath, ['job.mjs'], { cwd, env: { NODE_PATH: '' } })).output;
      };
      t.true((await outputOf(complete)).includes(`: bundle with --banner:js="${banner}"`));
      t.regex(await outputOf(application), /is not installed: run "npm install @nats-io\/transport-node@3/);
    },
  );
