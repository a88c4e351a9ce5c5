import { realTime } from '@paxakos/core/plugin-kit';
import { codeOf, isShortage } from '../storage-errors.ts';
import { hasAddressRoom } from './address-room.ts';
import { type FileCall, FileThread } from './file-thread.ts';
import { PoolProbe } from './pool-probe.ts';

/** The maximum number of threads. Each takes about 9 MB. If all are busy, calls wait in a queue. */
const threadsMax = 8;
/** Another thread starts if a call has waited this many milliseconds. The log must not wait for the syncs of a snapshot. */
const growDelayMs = 2;
/** The interval between two sweeps, in milliseconds. A sweep ends the threads that have had no call since the previous sweep. */
const sweepMs = 10_000;
/**
 * Until a storage opens, file calls use libuv's pool. Once tasks wait this many milliseconds for that pool, the calls use the file threads instead.
 */
const poolWaitMsMax = 250;

/**
 * The thread pool for the file calls of all storages in this process. The application can saturate libuv's pool, for example with password
 * hashes, and the log must not wait behind that work.
 *
 * `run` takes an idle thread, or waits in a FIFO queue. The pool grows by one thread at a time while the queue does not move, and a periodic
 * sweep ends unused threads. Each thread runs one call at a time. If not even one thread can start, all calls use libuv's pool from then on. If the
 * cause is a shortage of file descriptors or memory, they do so only for `sweepMs`.
 */
export class FileThreads {
  /**
   * True if all calls use libuv's pool, because a thread has failed to start or must not be used. In Deno, threads do not share descriptors. With
   * `--permission`, a thread would escape the limits of the process.
   */
  usesPool: boolean = 'Deno' in globalThis || (process as { permission?: object }).permission !== undefined;
  /**
   * True until a storage opens. Until then, calls use libuv's pool unless it is congested: a process that only inspects a directory, as most replicas
   * do, should not pay for a thread.
   */
  prefersPool: boolean;
  readonly pool: PoolProbe = new PoolProbe();
  /** The threads that run no call. The most recently used thread is last, and gets the next call. */
  #idle: FileThread[] = [];
  readonly #used = new Set<FileThread>();
  readonly #waiting: ((thread: FileThread | undefined) => void)[] = [];
  #count = 0;
  #countMax = threadsMax;
  #isGrowing = false;
  #sweep: NodeJS.Timeout | undefined;

  constructor(prefersPool = false) {
    this.prefersPool = prefersPool;
  }

  /** Makes a call on a thread. If there can be no thread, calls `inPool` instead. */
  async run<T>(call: FileCall, inPool: () => Promise<T>): Promise<T> {
    const isPooled = this.usesPool || (this.prefersPool && this.pool.waitMs < poolWaitMsMax);
    const thread = isPooled ? undefined : (this.#idle.pop() ?? (await this.#next()));
    if (thread === undefined) {
      this.pool.measure();
      return await inPool();
    }
    try {
      if (!thread.hasEnded) return (await thread.run(call)) as T;
    } finally {
      this.#release(thread);
    }
    return await this.run(call, inPool);
  }

  /** Starts the first thread now, so that the first call need not wait for it. */
  prepare(): void {
    if (this.usesPool || this.#count > 0 || this.#isGrowing) return;
    void this.#next().then((thread) => thread && this.#release(thread));
  }

  #next(): Promise<FileThread | undefined> {
    return new Promise((resolve) => {
      this.#waiting.push(resolve);
      void this.#grow();
    });
  }

  async #grow(): Promise<void> {
    if (this.#isGrowing) return;
    this.#isGrowing = true;
    while (this.#waiting.length > 0 && this.#count < this.#countMax) {
      const [first] = this.#waiting;
      if (this.#count > 0) await new Promise<void>((resolve) => realTime.setTimeout(resolve, growDelayMs).unref());
      if (this.#waiting[0] === first) await this.#add();
    }
    this.#isGrowing = false;
  }

  async #add(): Promise<void> {
    let mayStartLater = false;
    const noteFailure = (error: unknown): undefined => {
      mayStartLater = isShortage(error) || codeOf(error) === 'ERR_WORKER_INIT_FAILED';
    };
    const thread = hasAddressRoom(1) ? await FileThread.start().catch(noteFailure) : undefined;
    if (thread !== undefined) {
      this.#count += 1;
      this.#release(thread);
    } else if (this.#count > 0) {
      this.#countMax = this.#count;
    } else {
      this.usesPool = true;
      // A later return to the threads is safe: in a worker whose descriptors Node.js tracks, files are always opened and closed in libuv's pool.
      if (mayStartLater) realTime.setTimeout(() => (this.usesPool = false), sweepMs).unref();
      for (const resolve of this.#waiting.splice(0)) resolve(undefined);
    }
  }

  #release(thread: FileThread): void {
    if (thread.hasEnded) {
      this.#count -= 1;
      void this.#grow();
      return;
    }
    this.#used.add(thread);
    this.#sweep ??= realTime.setInterval(() => this.#endUnused(), sweepMs).unref();
    const next = this.#waiting.shift();
    if (next === undefined) this.#idle.push(thread);
    else next(thread);
  }

  #endUnused(): void {
    const unused = this.#idle.filter((thread) => !this.#used.has(thread));
    this.#idle = this.#idle.filter((thread) => this.#used.has(thread));
    for (const thread of unused) thread.end();
    this.#count -= unused.length;
    this.#countMax = threadsMax;
    this.#used.clear();
    if (this.#count > 0) return;
    realTime.clearInterval(this.#sweep);
    this.#sweep = undefined;
  }
}

export const fileThreads: FileThreads = new FileThreads(true);
