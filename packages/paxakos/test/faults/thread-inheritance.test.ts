// Goal: a member module computes in the thread what it computes in its process, or the process says why not. Method: real programs that
// print what the module has seen in both places.
import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { cases, dataFolder, isVerifying, livenessMs, skipUnless } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';

const paxakos = new URL('../../src/index.js', import.meta.url).href;

interface Program {
  /** What the module evaluates while it loads, and in a query. */
  readonly seen: string;
  readonly asked?: string;
  readonly before?: string;
  /** Runs while the process is a reserve. */
  readonly asReserve?: string;
  /** Runs while it hosts. */
  readonly after?: string;
  readonly flags?: readonly string[];
  readonly files?: Readonly<Record<string, string>>;
  readonly env?: NodeJS.ProcessEnv;
}

const memberOf = ({ seen, asked = '0' }: Program): string => `
  import { isMainThread } from 'node:worker_threads';
  import { defineMember } from '${paxakos}';
  export const seen = ${seen};
  const empty = () => ({ entryTypes: [], apply() {}, freeze: () => null });
  const look = () => ({ seen, asked: ${asked}, isMainThread });
  export const member = defineMember({ state: { create: empty, thaw: empty }, queries: { look } });`;

/** A host and two heirs make the fourth process a reserve. */
const appOf = ({ before = '', asReserve, after = '' }: Program): string => `
  import { fork } from 'node:child_process';
  import { once } from 'node:events';
  import fs from 'node:fs';
  import { startReplica } from '${paxakos}';
  const [member, lines, others] = [new URL('./member.mjs', import.meta.url), [], []];
  const note = (_, line) => lines.push(line);
  const storage = process.cwd() + '/data';
  const start = () => startReplica({ storage, member, logger: { warn: note, error: note } });
  if (process.send) {
    process.on('disconnect', () => process.exit());
    await start();
    process.send('ready');
  } else {
    ${before};
    while (others.length < ${asReserve === undefined ? 0 : 3}) {
      others.push(fork(process.argv[1]));
      await once(others.at(-1), 'message');
    }
    const replica = await start();
    ${asReserve ?? ''};
    await Promise.all(others.map((other) => other.kill('SIGKILL') && once(other, 'exit')));
    const answer = await replica.query('look');
    ${after};
    await replica.stop();
    const own = await import(member).catch(() => ({}));
    console.log(JSON.stringify({ ...answer, own: own.seen, log: lines.join() }));
  }`;

async function run(t: ExecutionContext, program: Program) {
  const cwd = dataFolder(t);
  const files = { 'member.mjs': memberOf(program), 'app.mjs': appOf(program), ...program.files };
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(cwd, name)), { recursive: true });
    writeFileSync(join(cwd, name), text);
  }
  const args = [...(program.flags ?? []), 'app.mjs', '--fee', '5'];
  const options = { cwd, env: { PATH: process.env['PATH'], ...program.env }, timeout: 2 * livenessMs };
  const { stdout } = await promisify(execFile)(process.execPath, args, options);
  return JSON.parse(stdout) as { seen: unknown; own: unknown; asked: unknown; isMainThread: boolean; log: string };
}

const fees = {
  'package.json': JSON.stringify({ imports: { '#fee': { paid: './five.mjs', default: './zero.mjs' } } }),
  'five.mjs': 'export default 5',
  'zero.mjs': 'export default 0',
};

test.serial(
  'H107 the thread has the arguments, variables, flags and defaults of its process, but not its agents',
  async (t) => {
    const { seen, own, asked, isMainThread } = await run(t, {
      files: { ...fees, 'agent.cjs': 'process.hasAgent = true' },
      flags: ['-C', 'paid'],
      env: { NODE_OPTIONS: '--require ./agent.cjs --max-http-header-size=20000', SECRET: 'read once' },
      before: `(await import('node:dns')).setDefaultResultOrder('ipv6first');
      (await import('node:net')).setDefaultAutoSelectFamily(false);
      (await import('node:tls')).setDefaultCACertificates?.([])`,
      seen: `{
      argv: process.argv.splice(1),
      execArgv: process.execArgv,
      env: [{ ...process.env }, delete process.env.SECRET],
      fee: (await import('#fee')).default,
      commonJs: [typeof require, typeof module, typeof __dirname],
      headers: (await import('node:http')).maxHeaderSize,
      order: (await import('node:dns')).getDefaultResultOrder(),
      family: (await import('node:net')).getDefaultAutoSelectFamily(),
      authorities: (await import('node:tls')).getCACertificates?.().length ?? 0,
    }`,
      asked: 'process.hasAgent === true',
    });
    t.deepEqual([seen, asked, isMainThread], [own, false, false]);
  },
);

const isNewNode = process.allowedNodeEnvironmentFlags.has('--experimental-package-map');
const onNewNode = skipUnless(isNewNode, 'Node.js 26.15', test.serial);
const fee = "(await import('#fee')).default";
const paid = { nodeOptions: { conditions: ['paid'] } };

onNewNode('H107 with a configuration file, the member runs on the main thread, and has its flags', async (t) => {
  for (const [flag, name] of [
    ['--experimental-default-config-file', 'node.config.json'],
    ['--experimental-config-file=paid.json', 'paid.json'],
    ['--config-file', 'node.config.json'],
    ['--config-file=paid.json', 'paid.json'],
  ] as const) {
    const files = { ...fees, [name]: JSON.stringify(paid) };
    const result = await run(t, { files, flags: [flag], seen: fee });
    t.like(result, { seen: 5, own: 5, isMainThread: true }, flag);
    t.regex(result.log, /config-file.*on the command line/);
  }
});

if (isVerifying)
  skipUnless(
    process.platform === 'linux',
    'Linux',
    test.serial,
  )('H107 the thread ignores a later change of NODE_OPTIONS, as its process does', async (t) => {
    const program = { files: fees, seen: fee };
    const added = await run(t, { ...program, before: "process.env.NODE_OPTIONS = '-C paid'" });
    t.like(added, { seen: 0, own: 0, isMainThread: false });
    const removed = await run(t, {
      ...program,
      env: { NODE_OPTIONS: '-C paid' },
      before: 'delete process.env.NODE_OPTIONS',
    });
    t.like(removed, { seen: 5, own: 5, isMainThread: false });
  });

/** A package map replaces `node_modules`, so it must list the library and all that it imports. */
function installedPackages(folder: string, packages: Record<string, object> = {}): Record<string, object> {
  if (folder in packages) return packages;
  const manifest = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  const found = Object.keys({ ...manifest.dependencies, ...manifest.peerDependencies })
    .map((name) => [name, join(folder, 'node_modules', name)] as const)
    .filter(([, path]) => existsSync(path))
    .map(([name, path]) => [name, realpathSync(path)] as const);
  packages[folder] = { url: pathToFileURL(folder).href, dependencies: Object.fromEntries(found) };
  for (const [, path] of found) installedPackages(path, packages);
  return packages;
}

onNewNode('H107 the thread has the package map and the experimental modules of its process', async (t) => {
  const packages = {
    app: { url: './', dependencies: { fee: 'fee' } },
    fee: { url: './mapped' },
    ...installedPackages(fileURLToPath(new URL('../../..', import.meta.url))),
  };
  const files = {
    'map.json': JSON.stringify({ packages }),
    'mapped/index.js': 'module.exports = 5',
    'node_modules/fee/index.js': 'module.exports = 0',
  };
  const result = await run(t, {
    files,
    flags: ['--experimental-package-map=map.json', '--experimental-stream-iter'],
    seen: "[(await import('fee')).default, await import('node:stream/iter').then(() => true, () => false)]",
  });
  t.like(result, { seen: [5, true], own: [5, true], isMainThread: false });
});

test.serial(
  'H107 a module that loads with a global of the program runs on the main thread, and a later read warns',
  async (t) => {
    const before = 'globalThis.fee = 5';
    const loaded = await run(t, { before, seen: 'globalThis.fee ?? 0' });
    t.like(loaded, { seen: 5, isMainThread: true });
    t.regex(loaded.log, /reads the global fee/);
    const asked = await run(t, { before, seen: 'globalThis.registry ??= 1', asked: 'typeof fee' });
    t.false(asked.isMainThread);
    t.regex(asked.log, /reads the global fee/);
  },
);

if (isVerifying)
  test.serial('H107 a reserve loads the module with the variables of its start', async (t) => {
    const program = { env: { FEE: '5' }, seen: 'process.env.FEE', asked: 'process.env.FEE' };
    t.like(await run(t, { ...program, asReserve: "process.env.FEE = '0'" }), {
      seen: '5',
      asked: '0',
      isMainThread: false,
    });
  });

test.serial(
  'H107 a reserve runs the code that it has loaded, although a deployment has replaced an import',
  async (t) => {
    // This file changes too, but a new copy of the library is no reason to leave the thread.
    const library = './node_modules/@paxakos/part/index.mjs';
    const recorded = `/"code":"(.+?)"/.exec(fs.readFileSync('data/outcomes', 'utf8'))[1]`;
    const asReserve = `const former = ${recorded}; fs.writeFileSync('${library}', ';');
      fs.renameSync('five.mjs', 'old.mjs'); fs.writeFileSync('five.mjs', 'export default 6')`;
    const after = `lines.push(former === ${recorded} ? 'the former code' : 'other code')`;
    const { seen, log } = await run(t, {
      files: { ...fees, [library]: '' },
      seen: `(await import('${library}'), await import('./five.mjs')).default`,
      asReserve,
      after,
    });
    t.is(seen, 5);
    t.regex(log, /the former code$/, 'otherwise, the new code would pass for unchanged');
    t.regex(log, /five\.mjs has changed/);
  },
);

test.serial('H107 the module is not loaded again in another working directory', async (t) => {
  const before = "await (await start()).stop(); fs.mkdirSync('other'); process.chdir('other')";
  const { seen, own, log } = await run(t, { before, seen: 'process.cwd()' });
  t.is(seen, own);
  t.regex(log, /working directory/);
});

test.serial('startReplica: loads a module anew that has failed to load before', async (t) => {
  const before = "await start().catch(() => fs.writeFileSync('late.mjs', 'export default 5'))";
  t.like(await run(t, { before, seen: "(await import('./late.mjs')).default" }), { seen: 5, isMainThread: false });
});

const onLinux = skipUnless(process.platform === 'linux', 'Linux', test.serial);

/** Returns code that lowers `ulimit -v`, so that this many megabytes stay free. */
const leaving = (megabytes: number): string =>
  `const used = /VmSize:\\s*(\\d+)/.exec(fs.readFileSync('/proc/self/status', 'utf8'))[1] * 1024;
  process.on('worker', () => lines.push('a thread has started'));
  const limits = ['--core=0', '--as=' + (used + ${megabytes} * 2 ** 20)];
  (await import('node:child_process')).execFileSync('prlimit', ['--pid=' + process.pid, ...limits])`;

for (const megabytes of cases([300], [150, 400, 700, 900, 1_400]))
  onLinux(
    `H107 a ulimit -v that leaves ${megabytes} MB starts no thread, and does not abort the process`,
    async (t) => {
      // Otherwise, glibc gives 64 MiB of the room to each of Node's own threads at its first `malloc`, and the heap gets only the remainder.
      const env = { MALLOC_ARENA_MAX: '1' };
      const { isMainThread, log } = await run(t, { before: leaving(megabytes), seen: '0', env });
      t.true(isMainThread);
      t.regex(log, /ulimit -v/);
      t.notRegex(log, /a thread has started/);
    },
  );

onLinux('H107 a ulimit -v that leaves 3 GB has room for the threads', async (t) => {
  t.like(await run(t, { before: leaving(3_000), seen: '0' }), { isMainThread: false });
});

test('require.main: without process.mainModule, a module that needs it runs in its process, with a warning', async (t) => {
  const files = {
    'main.cjs': "require('./folder.cjs'); if (process.env.HIDE) delete process.mainModule; import('./app.mjs');",
    'folder.cjs': 'module.exports = require.main.path;',
  };
  const program = { seen: "(await import('./folder.cjs')).default", files, flags: ['main.cjs'] };
  const [usual, hidden] = [await run(t, program), await run(t, { ...program, env: { HIDE: '1' } })];
  t.like(usual, { seen: usual.own, isMainThread: false });
  t.like(hidden, { seen: hidden.own, isMainThread: true });
  t.regex(hidden.log, /the thread cannot load the member module/);
});
