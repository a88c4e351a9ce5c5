import type { ClusterMap } from '@paxakos/coordination';
import type { Lock } from '@paxakos/coordination/internal';
import { type RunCalls, recipeCodec, recipeTextOf } from '@paxakos/coordination/internal/jobs';
import type { Clock } from '@paxakos/core/contracts';
import { whenAborted } from '@paxakos/core/plugin-kit';
import type { JobRecord } from './job-record.ts';
import { type Begun, type Closing, closeIn } from './run-hold.ts';

/** A lock without runs is released after this many milliseconds, so that an idle process writes nothing. */
const idleMs = 1_000;
const [encoder, placeholder] = [new TextEncoder(), '"token":-1'];

/**
 * Returns the JSON of a claimed job in two parts, before and after the run's token. The token is known only when the claim is applied, and is
 * inserted then. The job's data may contain the placeholder too, but `run` comes after the data, so the last match is the right one.
 */
function around(recordOf: (token: number) => JobRecord): { readonly head: Uint8Array; readonly tail: Uint8Array } {
  const text = recipeTextOf(recordOf(-1));
  const end = text.lastIndexOf(placeholder) + placeholder.length;
  return { head: encoder.encode(text.slice(0, end - 2)), tail: encoder.encode(text.slice(end)) };
}

/** The dependencies of a `SharedLock`. */
export interface SharingParts {
  readonly clock: Clock;
  readonly jobs: ClusterMap;
  readonly runs: RunCalls;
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

  /** Claims the job, and stores `recordOf(token)`. Resolves to `undefined` if the job no longer has `version`, or if another run has claimed it. */
  async begin(recordOf: (token: number) => JobRecord, version: number): Promise<Begun | undefined> {
    const { name: lock, token: holder } = this.lock;
    const { head, tail } = around(recordOf);
    try {
      const begun = await this.#shared.parts.runs.start({
        kind: 'start',
        key: this.#key,
        lock,
        holder,
        version,
        head,
        tail,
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

  /** Records the result of the run. Resolves to false if the job has changed since `closing.version`, so that nothing was recorded. */
  async close(closing: Closing): Promise<boolean> {
    const { jobs, nextBatch } = this.#shared.parts;
    if (this.#token === undefined) return closeIn(jobs, this.#key, closing);
    await nextBatch();
    return this.#end(closing);
  }

  async #end(closing?: Closing): Promise<boolean> {
    const end = { kind: 'end', key: this.#key, holder: this.lock.token, token: this.#token ?? 0 } as const;
    const value = closing?.record && recipeCodec.encode(closing.record);
    const isRecorded = await this.#shared.parts.runs.end(end, closing && { version: closing.version, value });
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
