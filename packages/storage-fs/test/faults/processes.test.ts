// Goal: a killed process loses nothing that was acknowledged (H8), and two processes never open one directory (H49). Method: kill
// or suspend child processes that append records or hold the lock.
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import test, { type ExecutionContext } from 'ava';
import { lockDirectory } from '../../src/directory-lock.ts';
import { fsStorage } from '../../src/index.ts';
import { encodeIdentity, thisProcess } from '../../src/process-identity.ts';
import { numberOf, openedLog } from '../model.ts';

const program = fileURLToPath(new URL('../append-child.js', import.meta.url));

async function temporaryDirectory(t: ExecutionContext): Promise<string> {
  const directory = await mkdtemp(join(tmpdir(), 'paxakos-'));
  t.teardown(() => rm(directory, { recursive: true }));
  return directory;
}

function start(t: ExecutionContext, directory: string, what: string): { child: ChildProcess; said: () => string } {
  const child = spawn(process.execPath, [program, directory, what], { stdio: ['ignore', 'pipe', 'inherit'] });
  let text = '';
  child.stdout?.on('data', (data: Buffer) => {
    text += data.toString();
  });
  t.teardown(() => void child.kill('SIGKILL'));
  return { child, said: () => text };
}

async function untilSaid(said: () => string): Promise<void> {
  for (let waited = 0; said() === '' && waited < 60_000; waited += 5) await pause(5);
}

async function kill(child: ChildProcess): Promise<void> {
  const gone = once(child, 'close');
  child.kill('SIGKILL');
  await gone;
}

const ways: Record<string, { flock: string | undefined }> = {
  'with flock': { flock: 'flock' },
  'without flock': { flock: undefined },
  'flock not installed': { flock: 'no-such-program' },
};

test.serial('H49 a killed process that its parent has not reaped holds no lock', async (t) => {
  for (const what of ['hold', 'hold-without-flock']) {
    const directory = await temporaryDirectory(t);
    // The shell starts the child, and then becomes a program that does not reap children.
    const line = '"$0" "$1" "$2" "$3" & echo "pid $!"; exec sleep 60';
    const parent = spawn('sh', ['-c', line, process.execPath, program, directory, what], {
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    t.teardown(() => void parent.kill('SIGKILL'));
    let text = '';
    parent.stdout?.on('data', (data: Buffer) => {
      text += data.toString();
    });
    await untilSaid(() => (text.includes('held') ? text : ''));
    const pid = Number(/pid (\d+)/.exec(text)?.[1]);
    process.kill(pid, 'SIGKILL');
    while (!/^\S+ \(.*\) Z/.test(await readFile(`/proc/${pid}/stat`, 'utf8'))) await pause(5);
    // The main thread may already be a zombie while other threads of the process still run, and could write.
    while ((await readdir(`/proc/${pid}/task`)).length > 1) await pause(5);
    await t.notThrowsAsync(async () => (await lockDirectory(directory, {})).release());
  }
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

for (const [name, options] of Object.entries(ways)) {
  test.serial(
    `H49 ${name}: a directory is locked until its holder is killed, and the error names the pid`,
    async (t) => {
      for (const what of ['hold', 'hold-without-flock']) {
        const directory = await temporaryDirectory(t);
        const { child, said } = start(t, directory, what);
        await untilSaid(said);
        const error = await t.throwsAsync(lockDirectory(directory, options), { code: 'PAXAKOS_STORAGE_LOCKED' });
        t.regex(error?.message ?? '', new RegExp(`process ${child.pid}\\b`));
        child.kill('SIGSTOP');
        await t.throwsAsync(
          lockDirectory(directory, options),
          { code: 'PAXAKOS_STORAGE_LOCKED' },
          'a suspended holder keeps the lock',
        );
        await kill(child);
        const lock = await lockDirectory(directory, options);
        await lock.release();
      }
    },
  );

  test.serial(`H49 ${name}: a process cannot lock a directory again before it has released the lock`, async (t) => {
    const directory = await temporaryDirectory(t);
    for (let turn = 0; turn < 3; turn += 1) {
      const lock = await lockDirectory(directory, options);
      for (const other of Object.values(ways)) {
        const error = await t.throwsAsync(lockDirectory(directory, other), { code: 'PAXAKOS_STORAGE_LOCKED' });
        t.regex(error?.message ?? '', /this process/);
      }
      await lock.release();
    }
  });

  test.serial(
    `H49 ${name}: exactly one of many concurrent attempts locks a directory whose holder is gone`,
    async (t) => {
      const directory = await temporaryDirectory(t);
      for (let turn = 0; turn < 15; turn += 1) {
        const self = await thisProcess(false);
        const stale = { ...self, startTime: '1' };
        if (turn % 2 === 0) {
          for (const old of await readdir(directory)) await rm(join(directory, old));
          await writeFile(join(directory, 'claim-5'), encodeIdentity(stale));
        }
        const tries = await Promise.allSettled(Array.from({ length: 12 }, () => lockDirectory(directory, options)));
        const locks = tries.flatMap((each) => (each.status === 'fulfilled' ? [each.value] : []));
        t.is(locks.length, 1);
        for (const lock of locks) await lock.release();
      }
    },
  );
}

test("H49 each of the two locks keeps other processes out, even if the other lock's file is deleted", async (t) => {
  for (const isClaimDeleted of [true, false]) {
    const directory = await temporaryDirectory(t);
    const lock = await lockDirectory(directory);
    for (const name of await readdir(directory)) {
      if (name.startsWith('claim') === isClaimDeleted) await rm(join(directory, name));
    }
    await t.throwsAsync(lockDirectory(directory), { code: 'PAXAKOS_STORAGE_LOCKED' });
    await lock.release().catch(() => {});
    await (await lockDirectory(directory)).release();
  }
});

test('H49 without flock: a holder on another machine or in another container counts as alive', async (t) => {
  const self = await thisProcess(false);
  for (const other of [{ host: 'elsewhere' }, { pidSpace: 'pid:[1]' }]) {
    const directory = await temporaryDirectory(t);
    await writeFile(join(directory, 'claim-1'), encodeIdentity({ ...self, pid: 999_999, ...other }));
    const error = await t.throwsAsync(lockDirectory(directory, { flock: undefined }), {
      code: 'PAXAKOS_STORAGE_LOCKED',
    });
    t.regex(error?.message ?? '', /if you are sure that this process is gone, delete .*claim-1/);
  }
});

test('H49 a directory can be locked if its claim file is incomplete or names a process that is gone', async (t) => {
  const self = await thisProcess(false);
  const texts = [{ boot: 'earlier' }, { startTime: '1' }, { pid: 2 ** 22 + 5 }].map((other) =>
    encodeIdentity({ ...self, ...other }),
  );
  for (const text of [...texts, '', '{"pid":']) {
    const directory = await temporaryDirectory(t);
    await writeFile(join(directory, 'claim-3'), text);
    await (await lockDirectory(directory, { flock: undefined })).release();
  }
  t.pass();
});
