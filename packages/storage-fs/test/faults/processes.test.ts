// Goal: a killed process loses nothing that was acknowledged (H8), and a directory has one holder at a time, in every kind of container
// (H49, H97). Method: kill or suspend child processes that append records or hold the lock.
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { Worker } from 'node:worker_threads';
import { skipUnless } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { fsStorage } from '../../src/index.ts';
import { lock } from '../kept-lock.ts';
import { numberOf, openedLog } from '../model.ts';
import { temporaryDirectory } from '../temporary-directory.ts';

const program = fileURLToPath(new URL('../append-child.js', import.meta.url));
const locked = { code: 'PAXAKOS_STORAGE_LOCKED' };

interface Child {
  readonly child: ChildProcess;
  readonly said: () => string;
}

function start(t: ExecutionContext, directory: string, what: string, runner = [process.execPath]): Child {
  const [command = '', ...rest] = runner;
  const child = spawn(command, [...rest, program, directory, what], { stdio: ['ignore', 'pipe', 'inherit'] });
  let text = '';
  child.stdout?.on('data', (data: Buffer) => {
    text += data.toString();
  });
  t.teardown(() => void child.kill('SIGKILL'));
  return { child, said: () => text };
}

async function untilSaid(said: () => string): Promise<string> {
  for (let waited = 0; said() === '' && waited < 60_000; waited += 5) await pause(5);
  return said().trim();
}

async function kill(child: ChildProcess): Promise<void> {
  const gone = once(child, 'close');
  child.kill('SIGKILL');
  await gone;
}

/** Waits until no thread of a killed process runs. The main thread may be a zombie while other threads can still write. */
async function untilEnded(pid: number): Promise<void> {
  const isZombie = async (): Promise<boolean> =>
    /^\S+ \(.*\) Z/.test(await readFile(`/proc/${pid}/stat`, 'utf8')) &&
    (await readdir(`/proc/${pid}/task`)).length <= 1;
  while (!(await isZombie().catch(() => true))) await pause(5);
}

test.serial('H49 a killed process that its parent has not reaped holds no lock', async (t) => {
  const directory = await temporaryDirectory(t);
  // The shell starts the child, and then becomes a program that does not reap children.
  const { said } = start(t, directory, 'hold', [
    'sh',
    '-c',
    '"$0" "$@" & echo "pid $!"; exec sleep 60',
    process.execPath,
  ]);
  await untilSaid(() => (said().includes('held') ? said() : ''));
  const pid = Number(/pid (\d+)/.exec(said())?.[1]);
  process.kill(pid, 'SIGKILL');
  await untilEnded(pid);
  await t.notThrowsAsync(async () => (await lock(directory)).release());
});

test.serial(
  'H8 H49 a process that is killed at any moment loses no acknowledged data, and leaves no lock',
  async (t) => {
    const directory = await temporaryDirectory(t);
    let resolved = 0;
    for (let life = 0; life < 12; life += 1) {
      const { child, said } = start(t, directory, 'append');
      await untilSaid(said);
      await pause(life * 7);
      await kill(child);
      resolved = Number(said().trim().split('\n').at(-1));
      const storage = fsStorage({ directory, segmentBytes: 65_536 });
      const { snapshot, records } = await openedLog(storage);
      let last = snapshot?.round ?? 0;
      for await (const record of records) {
        const number = numberOf(record);
        if (number > (snapshot?.round ?? 0)) t.is(number, ++last);
      }
      t.true(last >= resolved, `${last} of ${resolved}`);
      await storage.close();
    }
    t.true(resolved > 12);
  },
);

const runtimes = { Node: [process.execPath], Bun: ['bun'], Deno: ['deno', 'run', '--allow-all'] };

for (const [name, runner] of Object.entries(runtimes)) {
  const isInstalled = spawnSync(runner[0] as string, ['--version']).status === 0;
  skipUnless(
    isInstalled,
    name,
    test.serial,
  )(`H49 ${name}: a directory is locked until its holder is killed, and the error names the pid`, async (t) => {
    for (const path of ['short', 'long'.repeat(50)]) {
      const directory = join(await temporaryDirectory(t), path);
      await mkdir(directory);
      const { child, said } = start(t, directory, 'hold', runner);
      t.is(await untilSaid(said), 'held');
      const isInUse = new RegExp(`is in use by process ${child.pid}\\b`);
      await t.throwsAsync(lock(directory), { ...locked, message: isInUse });
      child.kill('SIGSTOP');
      // Each attempt leaves a connection in the queue of the paused holder. Node.js limits this queue to 511 connections.
      const attempts = path === 'short' ? 600 : 1;
      for (let count = 0; count < attempts; count += 1) await t.throwsAsync(lock(directory), { message: isInUse });
      t.regex(await untilSaid(start(t, directory, 'leave', runner).said), isInUse);
      await kill(child);
      const next = start(t, directory, 'leave', runner);
      t.deepEqual(await once(next.child, 'close'), [0, null], 'the lock does not keep the process alive');
      t.is(next.said().trim(), 'held');
      await (await lock(directory)).release();
    }
  });
}

test.serial('H49 a worker thread holds the lock until it ends, although its process continues', async (t) => {
  const directory = await temporaryDirectory(t);
  const worker = new Worker(program, { argv: [directory, 'hold'], execArgv: [], stdout: true });
  t.teardown(async () => void (await worker.terminate()));
  t.is(String((await once(worker.stdout, 'data'))[0]).trim(), 'held');
  await t.throwsAsync(lock(directory), locked);
  await worker.terminate();
  await (await lock(directory)).release();
});

test.serial('H49 exactly one of several processes that start at once locks a directory', async (t) => {
  const directory = await temporaryDirectory(t);
  for (let turn = 0; turn < 3; turn += 1) {
    const children = Array.from({ length: 5 }, () => start(t, directory, 'hold'));
    const answers = await Promise.all(children.map(({ said }) => untilSaid(said)));
    t.is(answers.filter((answer) => answer.includes('is in use')).length, 4, answers.join('\n'));
    await kill((children[answers.indexOf('held')] as Child).child);
  }
});

const unshare = [
  'unshare',
  '--map-root-user',
  '--pid',
  '--net',
  '--uts',
  '--mount',
  '--fork',
  '--kill-child',
  '--mount-proc',
];
const hasNamespaces = spawnSync('unshare', [...unshare.slice(1), 'true']).status === 0;

/** Returns a command that runs `setup`, and then Node.js as PID 1 in new namespaces. Like a distroless image, it finds no other program. */
function containerOf(setup: string): string[] {
  return [...unshare, 'sh', '-c', `${setup} && PATH=/none exec "$0" "$@"`, process.execPath];
}

/** Each function returns the setup of a container. `file` contains a random boot id. */
const containers: Record<string, (name: string, file: string) => string> = {
  'the same host name': () => 'hostname pod',
  'different host names': (name) => `hostname ${name}`,
  'the same host name and different boot ids': (_, file) =>
    `hostname pod && mount --bind ${file} /proc/sys/kernel/random/boot_id`,
  'no /proc': () => 'mount -t tmpfs none /proc',
};

for (const [what, setupOf] of Object.entries(containers)) {
  skipUnless(
    hasNamespaces,
    'namespaces',
    test.serial,
  )(`H97 containers with ${what} never share a directory, and a killed one leaves no lock`, async (t) => {
    const folder = await temporaryDirectory(t);
    const directory = join(folder, 'long'.repeat(50));
    await mkdir(directory);
    const run = async (name: string): Promise<Child> => {
      await writeFile(join(folder, name), crypto.randomUUID());
      return start(t, directory, 'hold', containerOf(setupOf(name, join(folder, name))));
    };
    const first = await run('first');
    t.is(await untilSaid(first.said), 'held');
    t.regex(await untilSaid((await run('second')).said), /is in use by process 1 on /);
    const pid = Number(
      await readFile(`/proc/${first.child.pid}/task/${first.child.pid}/children`, 'utf8').catch(() => 0),
    );
    await kill(first.child);
    if (pid > 0) await untilEnded(pid);
    t.is(await untilSaid((await run('third')).said), 'held');
  });
}
