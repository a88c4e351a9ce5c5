import { realTime } from '@paxakos/core/plugin-kit';
import { hasAddressRoom } from './address-room.ts';
import { type FileCall, FileThread } from './file-thread.ts';
import { PoolProbe } from './pool-probe.ts';

/** Each thread takes about 9 MB. If this many are busy, calls wait in order. */
const threadsMax = 8;
/** A thread takes about 90 MB of addresses, and must leave some for the heap of the process. */
const addressesMb = 160;
/** Another thread starts if a call has waited this many milliseconds. The log must not wait for the syncs of a snapshot. */
const patienceMs = 2;
/** At this interval, in milliseconds, the threads end that have had no call since the last time. */
const sweepMs = 10_000;
/** Before a storage opens, calls use libuv's pool, unless they have waited this many milliseconds for it. */
const poolWaitMsMax = 250;

/** The threads on which all storages of this process use their files. The application can fill libuv's pool, but not these threads. */
export class FileThreads {
  /**
   * True if no thread can start. In Deno, threads do not share descriptors. With `--permission`, a thread would escape the limits of the
   * process.
   */
  usesPool: boolean = 'Deno' in globalThis || (process as { permission?: object }).permission !== undefined;
  /** True until a storage opens. A process that only looks at a directory, as most replicas do, needs no thread for that. */
  isSparing: boolean;
  readonly pool: PoolProbe = new PoolProbe();
  /** The most recently used thread is last, and gets the next call. */
  #idle: FileThread[] = [];
  readonly #used = new Set<FileThread>();
  readonly #waiting: ((thread: FileThread | undefined) => void)[] = [];
  #count = 0;
  #countMax = threadsMax;
  #isGrowing = false;
  #sweep: NodeJS.Timeout | undefined;

  constructor(isSparing = false) {
    this.isSparing = isSparing;
  }

  /** Makes a call on a thread. If there can be no thread, calls `inPool` instead. */
  async run<T>(call: FileCall, inPool: () => Promise<T>): Promise<T> {
    const isPooled = this.usesPool || (this.isSparing && this.pool.waitMs < poolWaitMsMax);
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
      if (this.#count > 0) await new Promise<void>((resolve) => realTime.setTimeout(resolve, patienceMs).unref());
      if (this.#waiting[0] === first) await this.#add();
    }
    this.#isGrowing = false;
  }

  async #add(): Promise<void> {
    const thread = hasAddressRoom(addressesMb) ? await FileThread.start().catch(() => undefined) : undefined;
    if (thread !== undefined) {
      this.#count += 1;
      this.#release(thread);
    } else if (this.#count > 0) {
      this.#countMax = this.#count;
    } else {
      // This is final: a worker closes the files that it has opened through the pool when it ends, so no other thread may close them.
      this.usesPool = true;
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
