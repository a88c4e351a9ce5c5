// A replica that a test steers with messages. Each message names a call, and gets `{ value }` or `{ error }` as its answer.
import { execFileSync } from 'node:child_process';
import { closeSync, mkdtempSync, openSync, read, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Replica, type ReplicaOptions, startNode, startReplica } from '../../src/index.ts';

/** No lock expires while a test runs. */
const durationMs = 600_000;
let replica: Replica<{ m: number }>;
let threads = 0;
let failure: unknown;
const logged: string[] = [];
const hoarded: number[] = [];
let hoarding: NodeJS.Timeout | undefined;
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
  /** Starts a node or a replica whose log lines the call `logged` returns. */
  async startLogged(entrance: 'startNode' | 'startReplica', options: ReplicaOptions): Promise<void> {
    const log = (_: unknown, line: string): void => void logged.push(line);
    const all = { ...options, maps: { m: true }, logger: { error: log, warn: log, info: log, debug() {} } };
    replica = (await (entrance === 'startNode' ? startNode(all as never) : startReplica(all as never))) as never;
    replica.on('failure', ({ error }) => (failure = String(error)));
  },
  logged: (): string => logged.join('\n'),
  /** Takes all file descriptors but `spared`. With none spared, also takes each one that becomes free. */
  hoard(spared = 0): void {
    const take = (): void => {
      try {
        for (;;) hoarded.push(openSync('/dev/null', 'r'));
      } catch {
        // The limit is reached.
      }
    };
    take();
    for (const descriptor of hoarded.splice(0, spared)) closeSync(descriptor);
    if (spared === 0) hoarding = setInterval(take, 1);
  },
  release(): void {
    clearInterval(hoarding);
    for (const descriptor of hoarded.splice(0)) closeSync(descriptor);
  },
  /** Keeps writing large values, until `release`. Returns at once. */
  keepWriting(): void {
    const write = async (): Promise<void> => {
      const map = replica.maps.m as Replica<{ m: unknown }>['maps']['m'];
      while (hoarded.length > 0) await map.set('large', 'x'.repeat(200_000));
    };
    write().catch((error: unknown) => logged.push(`the write has failed: ${String(error)}`));
  },
  stop: (): Promise<string> =>
    replica.stop().then(
      () => 'stopped',
      (error: { code: string }) => error.code,
    ),
  status: (): { threads: number; isHost: boolean; failure: unknown } => ({ threads, isHost: replica.isHost, failure }),
  problems: async (): Promise<string> => JSON.stringify((await replica.health()).details),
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
