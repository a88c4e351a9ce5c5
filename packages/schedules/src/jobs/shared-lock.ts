import type { Lock } from '@paxakos/coordination/internal';
import type { JobChange, JobWriter } from '@paxakos/coordination/internal/jobs';
import type { Clock } from '@paxakos/core/contracts';
import { whenAborted } from '@paxakos/core/plugin-kit';
import { type JobHead, type OfferedJob, withHead } from './job-record.ts';

/** A lock without runs is released after this many milliseconds, so that an idle process writes nothing. */
const idleMs = 1_000;
const encoder = new TextEncoder();
const placeholder = '"token":-1';

/** The dependencies of a `SharedLock`. */
export interface SharingParts {
  readonly clock: Clock;
  readonly writer: JobWriter;
  /** Resolves just before the next claims are sent, so that the result of a run shares their log entry. */
  nextBatch(this: void): Promise<void>;
  /** Retries a write until an outage is over. */
  persist(this: void, write: () => Promise<unknown>): Promise<void>;
}

/**
 * The lock under which one worker runs all its jobs of a kind. It only shows that the worker is alive. The log itself ensures that a key has one
 * run at a time.
 */
export class SharedLock {
  readonly lock: Lock;
  readonly parts: SharingParts;
  #holds = 0;
  #isRetired = false;
  #cancelIdle: (() => void) | undefined;
  #released: Promise<void> | undefined;

  constructor(parts: SharingParts, lock: Lock) {
    this.parts = parts;
    this.lock = lock;
    whenAborted(lock.signal, () => void this.retire());
    this.#startIdleTimer();
  }

  get isOpen(): boolean {
    return !this.#isRetired && !this.lock.signal.aborted;
  }

  hold(id: string): RunHold {
    this.#holds += 1;
    this.#cancelIdle?.();
    return new RunHold(this, id);
  }

  /** Admits no further run, and releases the lock after the last one. */
  retire(): Promise<void> | undefined {
    this.#isRetired = true;
    this.#cancelIdle?.();
    if (this.#holds === 0) this.#released ??= this.lock.release();
    return this.#released;
  }

  leave(): Promise<void> | undefined {
    this.#holds -= 1;
    if (this.#isRetired) return this.retire();
    if (this.#holds === 0) this.#startIdleTimer();
    return undefined;
  }

  #startIdleTimer(): void {
    this.#cancelIdle = this.parts.clock.after(idleMs, () => void this.retire());
  }
}

/** One attempt's exclusive right to run a key. Call `begin` to claim the job, `close` to record the result, and always `release`. */
export class RunHold {
  readonly lock: Lock;
  readonly #shared: SharedLock;
  readonly #key: string;
  /** The token of the run, from the claim until the end of the run is recorded. It is 0 if it is unknown whether the claim was committed. */
  #token: number | undefined;

  constructor(shared: SharedLock, key: string) {
    this.lock = shared.lock;
    this.#shared = shared;
    this.#key = key;
  }

  /**
   * Claims the job, and gives it `head`, whose run has the token -1. The state inserts the real token, which is known only then. Resolves to
   * `undefined` if the job has changed since the offer, or if another run has claimed it.
   */
  async begin(offer: OfferedJob, head: JobHead): ReturnType<JobWriter['start']> {
    const { name: lock, token: holder } = this.lock;
    const text = JSON.stringify(head);
    const end = text.lastIndexOf(placeholder) + placeholder.length;
    const { value: tail, keepsBody } = withHead(offer, encoder.encode(`${text.slice(end, -1)}\n`));
    try {
      const begun = await this.#shared.parts.writer.start({
        kind: 'start',
        key: this.#key,
        lock,
        holder,
        version: offer.version,
        head: encoder.encode(text.slice(0, end - 2)),
        tail,
        keepsBody,
      });
      this.#token = begun?.token;
      return begun;
    } catch (error) {
      if (Object(error).effect !== 'unknown') throw error;
      // The claim may have been committed, but its token is unknown. Ending it with the token 0 would end any run of this key under this lock. So
      // retire the lock, which ensures that no later run starts under it.
      this.#token = 0;
      void this.#shared.retire();
      throw error;
    }
  }

  /** Records the result of the run. Resolves to false if the job has changed since `change.version`, so that nothing was recorded. */
  async close(change: JobChange): Promise<boolean> {
    if (this.#token === undefined) return this.write(change);
    await this.#shared.parts.nextBatch();
    return this.#end(change);
  }

  /** Like `close`, but the run stays in the log, and keeps its key and its group from other workers. */
  async write(change: JobChange): Promise<boolean> {
    return (await this.#shared.parts.writer.change(this.#key, change)) !== undefined;
  }

  async #end(change?: JobChange): Promise<boolean> {
    const end = { kind: 'end', key: this.#key, holder: this.lock.token, token: this.#token ?? 0 } as const;
    const isRecorded = await this.#shared.parts.writer.end(end, change);
    this.#token = undefined;
    return isRecorded;
  }

  /** Lets the next run of the key begin. Never rejects. */
  async release(): Promise<void> {
    // If the lock is lost, the run ends in the log together with that lock. After a stop, another run may keep the lock for much longer.
    const isKept = this.lock.isHeld || this.lock.signal.reason.reason === 'ended';
    if (this.#token !== undefined && isKept) await this.#shared.parts.persist(() => this.#end());
    await this.#shared.leave();
  }
}
