// Goal: with `stopOnSignals`, a signal at any moment stops the node and ends the process cleanly. Method: real processes and real signals.
// If `unshare` is permitted, each process is PID 1, so the kernel ignores every signal that the process does not handle.
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { cases, dataFolder, execute, skipUnless, withoutSlowness, withoutWaits } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { fewAtOnce } from './few-at-once.ts';

fewAtOnce(3);

const signalled = fileURLToPath(new URL('./signalled-program.js', import.meta.url));
const draining = fileURLToPath(new URL('./draining-program.js', import.meta.url));
const unshare = ['--user', '--map-root-user', '--pid', '--fork', '--kill-child'];
const launcher = spawnSync('unshare', [...unshare, 'true']).status === 0 ? ['unshare', ...unshare] : [];

async function run(t: ExecutionContext, moment: string, signal: string, program = signalled): Promise<object> {
  const [command, ...args] = [...launcher, process.execPath, program, moment, signal, dataFolder(t)];
  const { code, stdout, stderr } = await execute(command, args).then(
    (output) => ({ code: 0, ...output }),
    (error: Error & { code?: number; stdout: string; stderr: string }) =>
      error.code === undefined ? Promise.reject(error) : error,
  );
  // The other members never start. A process that is slow to reach its signal lives long enough to say so.
  return { code, stdout, error: withoutWaits(withoutSlowness(stderr)).split('\n')[0] };
}

skipUnless(
  launcher.length > 0,
  'namespaces',
  test,
)('the processes of these tests are PID 1', (t) => {
  t.is(spawnSync('unshare', [...unshare, 'sh', '-c', 'echo $$'], { encoding: 'utf8' }).stdout, '1\n');
});

for (const [moment, signal, stdout] of [
  ['during startup', 'SIGTERM', 'stops\n'],
  ['in a start that hangs', 'SIGTERM', ''],
  ['during the first append', 'SIGINT', 'runs\nstops\n'],
  ['while it waits for a lock', 'SIGTERM', 'runs\nstops\n'],
  ['while it waits forever', 'SIGINT', 'runs\nstops\n'],
  ['while a timer keeps it alive', 'SIGTERM', 'runs\nstops\n'],
] as const)
  test(`H99: a process exits cleanly if it receives ${signal} ${moment}`, async (t) => {
    t.deepEqual(await run(t, moment, signal), { code: 0, stdout, error: '' });
  });

test('H99: a process exits cleanly if it receives SIGTERM as soon as it has called startNode', async (t) => {
  // On a slow machine, the process exits before the node has started, so the output can be empty.
  t.like(await run(t, 'as soon as it has called startNode', 'SIGTERM'), { code: 0, error: '' });
});

test('stopOnSignals: an error that the stop has not caused is printed, and sets the exit code', async (t) => {
  t.deepEqual(await run(t, 'before a bug', 'SIGTERM'), { code: 1, stdout: 'runs\nstops\n', error: 'Error: a bug' });
});

test('stopOnSignals: a program with its own listener ends the process itself, although the signal arrives twice', async (t) => {
  t.like(await run(t, 'with a listener of its own', 'SIGTERM'), { code: 7, error: '' });
});

for (const [moment, signal] of cases(
  [
    ['with a listener that raises the signal again, once', 'SIGINT'],
    ['with a listener that raises the signal again after 20 ms', 'SIGTERM'],
    ['with a listener that raises SIGTERM', 'SIGINT'],
    ['with a listener that never exits', 'SIGINT'],
    ['with a listener that raises the signal through an imported kill', 'SIGINT'],
  ],
  [
    ['with a listener that raises the signal again after 20 ms, once', 'SIGINT'],
    ['with a listener that raises the signal again after 2000 ms', 'SIGINT'],
  ],
) as [string, string][])
  test(`stopOnSignals: a process ${moment}, ends after the stop`, async (t) => {
    t.deepEqual(await run(t, moment, signal), { code: 0, stdout: 'runs\nstops\n', error: '' });
  });

for (const moment of [
  'with a listener that stays, and gets further signals',
  'with a listener of its own, and a parent that adds SIGTERM',
  'with a listener that calls that of SIGTERM',
])
  test(`stopOnSignals: a program ${moment}, ends the process itself`, async (t) => {
    t.like(await run(t, moment, 'SIGINT'), { code: 7, error: '' });
  });

for (const signal of cases(['SIGTERM'], ['SIGINT']))
  for (const names of cases([['signal-exit-3', 'signal-exit']], [['signal-exit'], ['signal-exit-3']]))
    test(`stopOnSignals: ${signal} ends a process that uses ${names.join(' and ')}, after all handlers`, async (t) => {
      const { stdout, ...end } = (await run(t, `with ${names.join(' ')}`, signal)) as { stdout: string };
      t.deepEqual(end, { code: 0, error: '' });
      const [first, second, ...others] = stdout.trim().split('\n');
      t.deepEqual([first, second], ['runs', 'stops']);
      t.deepEqual(new Set(others), new Set(names.map((name) => `${name} cleans up`)));
    });

test('stopOnSignals: a program with its own listener ends the process itself, also beside signal-exit', async (t) => {
  t.like(await run(t, 'with a listener of its own, and signal-exit', 'SIGTERM'), { code: 7, error: '' });
});

test('stopOnSignals: if signal-exit hides its count, the node still stops, and the process ends with its work', async (t) => {
  const end = await run(t, 'with a signal-exit that hides its count, and no other work', 'SIGTERM');
  t.deepEqual(end, { code: 0, stdout: 'runs\nstops\nsignal-exit cleans up\n', error: '' });
});

for (const change of ['hides', 'changes'])
  test(`stopOnSignals: if signal-exit 3 ${change} its emitter, the node still stops, and the process ends with its work`, async (t) => {
    const end = await run(t, `with a signal-exit-3 that ${change} its emitter, and no other work`, 'SIGTERM');
    t.deepEqual(end, { code: 0, stdout: 'runs\nstops\nsignal-exit-3 cleans up\n', error: '' });
  });

for (const [title, way, end] of [
  ['runs once, while all nodes of the process still work', 'works', { code: 0, stdout: 'drains\nstops\n', error: '' }],
  ['an error is printed, and the node stops', 'fails', { code: 1, stdout: 'drains\nstops\n', error: 'Error: a bug' }],
  ['is not called for a node that still waits for its directory', 'waits', { code: 0, stdout: '', error: '' }],
] as const)
  test(`drain: ${title}`, async (t) => {
    t.deepEqual(await run(t, way, 'SIGTERM', draining), end);
  });

test('drain: the node stops after drainMs, and says so', async (t) => {
  const { error, ...end } = (await run(t, 'hangs', 'SIGINT', draining)) as { error: string };
  t.deepEqual(end, { code: 0, stdout: 'gives up\nstops\n' });
  t.regex(error, /drain has not ended within 50 ms/);
});
