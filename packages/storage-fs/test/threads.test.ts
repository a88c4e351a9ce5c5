// Goal: the storage never waits for libuv's pool, and still works if it has no thread. Method: block the pool or a thread with reads from
// a named pipe, and replace `Worker`. The tests are serial, because both affect the whole process.
import { randomFill } from 'node:crypto';
import { once } from 'node:events';
import { closeSync, fstatSync, readdirSync, writeSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import threads, { type Worker } from 'node:worker_threads';
import { realTime } from '@paxakos/core/plugin-kit';
import test, { type ExecutionContext } from 'ava';
import { read } from '../src/files/file-calls.ts';
import { FileThreads } from '../src/files/file-threads.ts';
import { nodeFileSystem } from '../src/files/node-file-system.ts';
import { writeDurably } from '../src/files/write-all.ts';
import { fsStorage } from '../src/index.ts';
import { fillPool, openPipe } from './full-pool.ts';
import { bytesOf, numberOf, openedLog, snapshotOf } from './model.ts';
import { temporaryDirectory } from './temporary-directory.ts';
import { withFaults } from './with-faults.ts';

/** Opens a log, fills several segments, saves a snapshot, and opens the log again. Returns the numbers of the records after the snapshot. */
async function wholeLife(directory: string): Promise<number[]> {
  const first = fsStorage({ directory, segmentBytes: 65_536 });
  await first.open();
  for (const number of [1, 2, 3, 4, 5]) {
    const parts = [bytesOf(number, number === 4 ? 5_000_000 : 40_000)];
    await first.append([{ parts, rounds: { from: number, to: number } }]);
    if (number === 2) await first.saveSnapshot(snapshotOf(2, bytesOf(2, 100_000)));
  }
  await first.close();
  const second = fsStorage({ directory, segmentBytes: 65_536 });
  const numbers: number[] = [];
  for await (const record of (await openedLog(second)).records) numbers.push(numberOf(record));
  await second.close();
  return numbers;
}

/** Changes the program of each new thread. Returns a list that collects these threads. */
function changeThreads(t: ExecutionContext, change: (program: string) => string): Worker[] {
  const original = threads.Worker;
  const started: Worker[] = [];
  threads.Worker = class extends original {
    constructor(program: string | URL, options?: threads.WorkerOptions) {
      super(change(String(program)), options);
      started.push(this);
    }
  };
  syncBuiltinESMExports();
  t.teardown(() => {
    threads.Worker = original;
    syncBuiltinESMExports();
  });
  return started;
}

const list = { name: 'readdir', args: ['/'] };
const inPool = async (): Promise<unknown> => 'pool';

test.serial('prepare: starts one thread before the first call, which then uses that thread', async (t) => {
  const started = changeThreads(t, (program) => program);
  const own = new FileThreads();
  own.prepare();
  own.prepare();
  t.is(started.length, 1);
  await once(started[0] as Worker, 'message');
  await sleep(0);
  own.prepare();
  t.deepEqual(await own.run(list, inPool), readdirSync('/'));
  t.is(started.length, 1);
});

test.serial('fsStorage: opens, appends, saves, reads and closes while the pool is full', async (t) => {
  t.timeout(60_000);
  const directory = await temporaryDirectory(t);
  t.teardown(fillPool(directory));
  t.deepEqual(await wholeLife(join(directory, 'long'.repeat(30))), [3, 4, 5]);
});

test.serial('fsStorage: works while another call to the file system hangs', async (t) => {
  t.timeout(60_000);
  const directory = await temporaryDirectory(t);
  const pipe = openPipe(directory);
  const hanging = Array.from({ length: 4 }, () => read(pipe, new Uint8Array(1), -1));
  t.teardown(async () => {
    writeSync(pipe, 'four');
    await Promise.all(hanging);
    closeSync(pipe);
  });
  t.deepEqual(await wholeLife(join(directory, 'log')), [3, 4, 5]);
});

test.serial('fsStorage: works in the pool', async (t) => {
  const directory = await temporaryDirectory(t);
  await withFaults({}, {}, async () => t.deepEqual(await wholeLife(directory), [3, 4, 5]));
});

test.serial('H3 a durable write of any length syncs, on a thread and in the pool', async (t) => {
  // This device accepts every write, and refuses every sync.
  const file = await nodeFileSystem.open('/dev/null', 'write');
  t.teardown(() => file.close());
  for (const length of [1, 2_097_151, 2_097_152, 5_000_000]) {
    const write = (): Promise<void> => writeDurably(file, [new Uint8Array(1), new Uint8Array(length)], 0);
    t.like(await t.throwsAsync(write), { syscall: 'fdatasync' });
    t.like(await t.throwsAsync(withFaults({}, {}, write)), { syscall: 'fdatasync' });
  }
});

const obstacles: Record<string, () => string> = {
  'is refused': () => {
    throw new Error('EAGAIN');
  },
  'fails at its start': () => 'throw new Error("broken")',
};

for (const [what, change] of Object.entries(obstacles)) {
  test.serial(`FileThreads: uses the pool if a thread ${what}`, async (t) => {
    changeThreads(t, change);
    const own = new FileThreads();
    t.deepEqual(await Promise.all([own.run(list, inPool), own.run(list, inPool)]), ['pool', 'pool']);
  });
}

test.serial('FileThreads: rejects the call during which a thread dies, and replaces dead threads', async (t) => {
  const started = changeThreads(t, (program) => `${program}; fs.dieSync = () => process.exit();`);
  const own = new FileThreads();
  await t.throwsAsync(own.run({ name: 'die', args: [] }, inPool), { message: /has ended/ });
  t.deepEqual(await own.run(list, inPool), readdirSync('/'));
  await started.at(-1)?.terminate();
  t.deepEqual(await own.run(list, inPool), readdirSync('/'));
});

test.serial('FileThreads: ends an unused thread, and keeps its files open', async (t) => {
  const started = changeThreads(t, (program) => program);
  const original = { ...realTime };
  t.teardown(() => void Object.assign(realTime, original));
  let sweep = (): void => {};
  realTime.setInterval = (callback, intervalMs) => {
    sweep = callback;
    return original.setInterval(() => {}, intervalMs);
  };
  const descriptor = (await new FileThreads().run({ name: 'open', args: ['/', 'r'] }, inPool)) as number;
  sweep();
  sweep();
  await once(started.at(-1) as Worker, 'exit');
  t.true(fstatSync(descriptor).isDirectory());
  closeSync(descriptor);
});

test.serial('fsStorage: says how long it waits for the pool, if it has no thread', async (t) => {
  t.timeout(60_000);
  const directory = await temporaryDirectory(t);
  const storage = fsStorage({ directory, segmentBytes: 65_536 });
  await storage.open();
  const free = fillPool(await temporaryDirectory(t));
  await withFaults({}, {}, async () => {
    const appended = storage.append([{ parts: [bytesOf(1, 10)] }]);
    while ((storage.poolWaitMs ?? 0) < 200) await sleep(10);
    await free();
    await appended;
  });
  t.true((storage.poolWaitMs ?? 0) >= 200);
  await storage.close();
});

test.serial('H100 a blocked event loop does not pass for a full pool, and starts no thread', async (t) => {
  t.timeout(60_000);
  const files = new FileThreads(true);
  t.is(await files.run(list, inPool), 'pool');
  // The pool works while the loop is blocked, as by an `import()`. It takes this task after that of the probe.
  const later = new Uint8Array(8);
  const told = promisify(randomFill)(later);
  const block = (ms: number) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
  do block(400);
  while (!later.some(Boolean));
  await told;
  t.is(await files.run(list, inPool), 'pool');
});

test.serial('H100 a process without a storage takes a thread once it has waited for a full pool', async (t) => {
  t.timeout(60_000);
  const files = new FileThreads(true);
  const free = fillPool(await temporaryDirectory(t));
  t.is(await files.run(list, inPool), 'pool');
  while (files.pool.waitMs < 250) await sleep(10);
  const listed = await files.run(list, inPool);
  await free();
  t.deepEqual(listed, readdirSync('/'));
});

test.serial('H101 in a worker, an open file outlasts the threads for files', async (t) => {
  const program = `
    const { parentPort, workerData } = require('node:worker_threads');
    (async () => {
      const { realTime } = await import(workerData.kit);
      let sweep;
      realTime.setInterval = (callback) => ((sweep = callback), setInterval(() => {}, 1e6));
      const threads = [];
      process.on('worker', (thread) => threads.push(thread));
      const { fstat, open } = await import(workerData.calls);
      (await import(new URL('file-threads.js', workerData.calls).href)).fileThreads.prefersPool = false;
      const descriptor = await open(workerData.directory, 'r');
      await fstat(descriptor);
      const alive = setInterval(() => {}, 1e6);
      sweep();
      sweep();
      await Promise.all(threads.map((thread) => require('node:events').once(thread, 'exit')));
      parentPort.postMessage([threads.length > 0, require('node:fs').fstatSync(descriptor).isDirectory()]);
      clearInterval(alive);
    })();`;
  const calls = new URL('../src/files/file-calls.js', import.meta.url).href;
  const kit = import.meta.resolve('@paxakos/core/plugin-kit');
  const workerData = { calls, kit, directory: await temporaryDirectory(t) };
  const worker = new threads.Worker(program, { eval: true, workerData });
  t.teardown(() => worker.terminate());
  t.deepEqual(await once(worker, 'message'), [[true, true]]);
});

test.serial(
  'H126 FileThreads: returns to its threads some time after a shortage has kept the first one from starting',
  async (t) => {
    let isShort = true;
    changeThreads(t, (program) => (isShort ? 'throw Object.assign(new Error(), { code: "EMFILE" })' : program));
    const original = { ...realTime };
    t.teardown(() => void Object.assign(realTime, original));
    let later = (): void => {};
    realTime.setTimeout = (callback, delayMs) => {
      if (delayMs === 10_000) later = callback;
      return original.setTimeout(callback, delayMs);
    };
    const own = new FileThreads();
    t.is(await own.run(list, inPool), 'pool');
    isShort = false;
    later();
    t.deepEqual(await own.run(list, inPool), readdirSync('/'));
  },
);
