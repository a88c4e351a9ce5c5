// A replica that a test steers with messages. Each message names a call, and gets `{ value }` or `{ error }` as its answer.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, openSync, read, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Replica, type ReplicaOptions, startReplica } from '../../src/index.ts';

/** No lock expires while a test runs. */
const durationMs = 600_000;
let replica: Replica<{ m: number }>;
let threads = 0;
let failure: unknown;
process.on('worker', (worker) => {
  threads += 1;
  worker.on('exit', () => (threads -= 1));
});

const calls = {
  async start(options: ReplicaOptions): Promise<void> {
    const locks = { durationMs, ...(options.locks as object) };
    const all = { logger: false, ...options, locks, maps: { m: true }, schedules: true, stopOnSignals: true } as const;
    replica = await startReplica<{ m: number }>(all);
    replica.on('failure', ({ error }) => (failure = (error as { code?: string }).code));
  },
  status: (): { threads: number; isHost: boolean; failure: unknown } => ({ threads, isHost: replica.isHost, failure }),
  count: (): Promise<number> => replica.maps.m.increment('count'),
  take: async (name: string, options: object = {}): Promise<number> => (await replica.locks.take(name, options)).token,
  isHeld: async (name: string): Promise<boolean> => (await replica.locks.holdersOf(name)).length > 0,
  /** Resolves once a run has begun here. The run never ends. */
  run: (): Promise<void> =>
    new Promise((resolve, reject) => {
      replica.schedules.run('job', '* * * * * *', () => new Promise(() => resolve())).catch(reject);
    }),
  crash: (): void => void setImmediate(() => process.exit(1)),
  /** Blocks every thread of libuv's pool for good. */
  fillPool(folder: string): void {
    execFileSync('mkfifo', [join(folder, 'pipe')]);
    const pipe = openSync(join(folder, 'pipe'), 'r+');
    for (let reads = 0; reads < 128; reads += 1) read(pipe, Buffer.alloc(1), 0, 1, null, () => {});
  },
  /** The other user may be unable to read the repository, so a member on the main thread first loads all modules. */
  async become(uid: number, gid: number, cwd: string): Promise<void> {
    process.chdir(cwd);
    const storage = mkdtempSync(join(tmpdir(), 'paxakos-'));
    await calls.start({ storage, id: 'a', members: ['a'], transport: 'memory:' });
    await replica.stop();
    rmSync(storage, { recursive: true });
    process.setgroups?.([]);
    process.setgid?.(gid);
    process.setuid?.(uid);
  },
};

export type Calls = typeof calls;

process.on('disconnect', () => process.kill(process.pid, 'SIGKILL'));
process.on('message', ([name, ...args]: [keyof Calls, ...unknown[]]) => {
  Promise.resolve()
    .then(() => (calls[name] as (...all: unknown[]) => unknown)(...args))
    .then(
      (value) => process.send?.({ value }),
      (error: Error) => process.send?.({ error: error.message }),
    );
});
