// Goal: the bank of the guide runs with its member in a thread: compiled, under tsx, and as a bundle. Method: real processes.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { ApplicationFolder, dataFolder, isVerifying, until } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { build } from 'esbuild';
import { loadMember, startNode } from 'paxakos';
import type { member } from '../../src/bank/bank.ts';
import { fewAtOnce } from './few-at-once.ts';

fewAtOnce(2);

const tsx = createRequire(import.meta.url).resolve('tsx/cli');

function started(t: ExecutionContext, cwd: string, args: readonly string[]) {
  const child = spawn(process.execPath, args, { cwd });
  const exited = once(child, 'exit');
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (data) => (output += data));
  const stop = async (): Promise<void> => {
    child.kill('SIGTERM');
    await exited;
    t.notRegex(output, /main thread|Error/);
  };
  t.teardown(async () => {
    if (!t.passed) t.log(output);
    child.kill('SIGTERM');
    // A stopping member writes a snapshot into the folder that the next teardown deletes.
    await exited;
  });
  return {
    stop,
    prints: (line: string) =>
      until(line, () => output.includes(line) || child.exitCode !== null).then(() => t.regex(output, RegExp(line))),
  };
}

/** The second run reads the snapshot of the first, whose `StateMap` must be that of the member's codec. */
async function runsTwice(t: ExecutionContext, cwd: string, args: readonly string[]): Promise<void> {
  for (const cents of [5, 10]) {
    const run = started(t, cwd, args);
    await run.prints(`ada has ${cents} cents\nthe balance is ${cents}`);
    await run.stop();
    t.true(readdirSync(join(cwd, 'data')).some((name) => name.startsWith('snapshot-')));
  }
}

/** Returns a project with the sources of the bank. */
function project(t: ExecutionContext, type: 'module' | 'commonjs'): string {
  const folder = dataFolder(t);
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ type }));
  symlinkSync(resolve('node_modules'), join(folder, 'node_modules'));
  copyFileSync('src/bank/bank.ts', join(folder, 'bank.ts'));
  writeFileSync(join(folder, 'app.mts'), readFileSync('src/bank/app.ts'));
  return folder;
}

if (isVerifying)
  test('bank sample: a process watches the payments of another one', async (t) => {
    const [cwd, args] = [dataFolder(t), [fileURLToPath(new URL('../../src/bank/app.js', import.meta.url))]];
    const first = started(t, cwd, args);
    await first.prints('ada has 5 cents\nthe balance is 5');
    const second = started(t, cwd, args);
    await Promise.all([first.prints('the balance is 10'), second.prints('ada has 10 cents')]);
    await first.stop();
    await second.stop();
  });

test('bank sample: runs under tsx', (t) => runsTwice(t, project(t, 'module'), [tsx, 'app.mts']));

test('bank sample: runs on the main thread, with a warning, if tsx has moved the files of its API', async (t) => {
  const other = new ApplicationFolder(t, []);
  const exports = { './cjs/api': './api.cjs', './esm/api': './api.cjs' };
  const files = { 'api.cjs': 'exports.register = () => {};', 'loader.js': `import '${import.meta.resolve('tsx')}';` };
  other.install('tsx', { exports }, files);
  const run = started(t, project(t, 'module'), ['--import', join(other.path, 'node_modules/tsx/loader.js'), 'app.mts']);
  for (const line of ['main thread', 'ada has 5 cents']) await run.prints(line);
});

if (isVerifying)
  test('bank sample: runs with --import tsx, as CommonJS', (t) =>
    runsTwice(t, project(t, 'commonjs'), ['--import', 'tsx', 'app.mts']));

test('bank sample: runs as two bundles, without node_modules', async (t) => {
  const outdir = dataFolder(t);
  const entryPoints = ['src/bank/app.ts', 'src/bank/bank.ts'];
  const js =
    "import { createRequire as requireFrom } from 'node:module'; const require = requireFrom(import.meta.url);";
  await build({
    entryPoints,
    outdir,
    bundle: true,
    platform: 'node',
    format: 'esm',
    banner: { js },
    logLevel: 'error',
  });
  writeFileSync(join(outdir, 'package.json'), '{"type":"module"}');
  await runsTwice(t, outdir, ['app.js']);
  // This node and the module have different copies of paxakos, as with `paxakos serve`.
  const { definition } = await loadMember(join(outdir, 'bank.js'));
  const options = { id: 'a', members: ['a'], transport: 'memory:bank', storage: join(outdir, 'data'), schedules: true };
  await using node = await startNode({ ...options, member: definition as unknown as typeof member });
  t.is(await node.query('balance', 'ada'), 10);
  await t.notThrowsAsync(node.takeSnapshot());
});
