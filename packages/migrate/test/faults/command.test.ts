// Goal: the command migrates, names each mistake, and can be repeated after it was killed. Method: run it as a process.
import { execFile } from 'node:child_process';
import { chownSync, statSync, watch } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { skipUnless } from '@paxakos/testing';
import test from 'ava';
import { treeOf, unpack } from '../fixture.ts';

const pathOf = (path: string) => fileURLToPath(new URL(path, import.meta.url));
const program = pathOf('../../../bin/paxakos-migrate.js');
const state = fileURLToPath(new URL('../state-module.js', import.meta.url));

function run(...given: string[]) {
  let finish: (result: { code: string | number; output: string }) => void = () => {};
  const ended = new Promise<Parameters<typeof finish>[0]>((resolve) => {
    finish = resolve;
  });
  const child = execFile(process.execPath, [program, ...given], (error, stdout, stderr) =>
    finish({ code: error?.signal ?? error?.code ?? 0, output: stdout + stderr }),
  );
  return Object.assign(ended, { child });
}

test('paxakos-migrate: completes after it was killed while it wrote, and leaves only the result', async (t) => {
  const { folder, lostFrom, nodeOn, old, options } = await unpack(t, 'killed-codec');
  const given = ['--state', state, '--to', options.to, ...options.from];
  const before = await treeOf(old);
  for (const delayMs of [0, 10, 40, 100, 200]) {
    const running = run(...given);
    const watcher = watch(folder, () => setTimeout(() => running.child.kill('SIGKILL'), delayMs));
    const { code } = await running;
    watcher.close();
    t.true(code === 'SIGKILL' || code === 0, `${code}`);
  }
  const { code, output } = await run(...given);
  t.is(code, 0);
  t.regex(output, /igrated the cluster paxakos up to round \d+\..*\n.*\n {2}a: .*new\/a\n/);
  t.deepEqual(await readdir(folder), ['new', 'old']);
  t.deepEqual(await treeOf(old), before);
  const nodes = await Promise.all(['a', 'b', 'c'].map((id) => nodeOn(id, join(options.to, id)).start()));
  for (const node of nodes)
    t.deepEqual(lostFrom(await node.read(({ trail }) => trail, { consistency: 'linearizable' })), []);
  await Promise.all(nodes.map((node) => node.stop()));
});

test('paxakos-migrate: names the mistake, and writes nothing', async (t) => {
  const { folder, options } = await unpack(t, 'killed-codec');
  const { from, to } = options;
  const mistakes: readonly (readonly [readonly string[], number, RegExp])[] = [
    [['--help'], 0, /^Usage: paxakos-migrate/],
    [['--to', to, ...from], 2, /required option '--state/],
    [['--to', '--state', state, ...from], 2, /The path is missing/],
    [['--to', to, '--state', `${state}x`, ...from], 1, /cannot be imported/],
    [['--to', to, '--state', pathOf('../application.js'), ...from], 1, /export const state/],
    [['--to', to, '--state', state, ...from.slice(2)], 1, /^paxakos-migrate: from is not enough: .*\n$/],
  ];
  for (const [given, expected, message] of mistakes) {
    const { code, output } = await run(...given);
    t.is(code, expected);
    t.regex(output, message);
  }
  t.deepEqual(await readdir(folder), ['old']);
});

skipUnless(
  process.getuid?.() === 0,
  'root',
  test,
)('H107 paxakos-migrate: root gives the new directories to the owner of the old ones', async (t) => {
  const { from, to } = (await unpack(t, 'killed-codec')).options;
  for (const old of from) chownSync(old, 4_001, 4_001);
  t.like(await run('--state', state, '--to', to, ...from), { code: 0 });
  for (const name of ['', ...(await readdir(to, { recursive: true }))]) t.is(statSync(join(to, name)).uid, 4_001, name);
});
