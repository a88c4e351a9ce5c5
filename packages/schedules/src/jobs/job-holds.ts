import type { Lock, Locks } from '@paxakos/coordination';
import { jobLockOf } from '@paxakos/coordination/jobs';
import { isPaxakosError, type Random } from '@paxakos/core/contracts';
import { randomId } from '@paxakos/core/plugin-kit';
import type { Handling } from './handle-arguments.ts';
import { keyHold, type RunHold } from './run-hold.ts';
import { SharedLock, type SharingParts } from './shared-lock.ts';

interface HoldParts extends Omit<SharingParts, 'runs'> {
  readonly runs: SharingParts['runs'] | undefined;
  readonly locks: Locks;
  readonly random: Random;
}

/** Takes the locks for the runs of one kind: one for all of them, or one for each if a member is too old for that. */
export class JobHolds {
  isSharing = false;
  readonly #parts: HoldParts;
  readonly #handling: Handling;
  readonly #ending: AbortSignal;
  #shared: SharedLock | undefined;
  #taking: Promise<SharedLock | undefined> | undefined;

  constructor(parts: HoldParts, handling: Handling, ending: AbortSignal) {
    this.#parts = parts;
    this.#handling = handling;
    this.#ending = ending;
  }

  /** Returns `undefined` if another process has the job, or the majority is gone. */
  take(id: string): RunHold | Promise<RunHold | undefined> {
    const { jobs, random, runs } = this.#parts;
    if (!this.isSharing || runs === undefined) return this.#lock(id).then((lock) => lock && keyHold(jobs, id, lock));
    if (this.#shared?.isOpen) return this.#shared.hold(id);
    // For `authorize`, it is the lock of a job of this kind.
    this.#taking ??= this.#lock(`${this.#handling.name}\n\n${randomId(random)}`)
      .then((lock) => {
        this.#shared = lock && new SharedLock({ ...this.#parts, runs }, lock);
        return this.#shared;
      })
      .finally(() => {
        this.#taking = undefined;
      });
    return this.#taking.then((shared) => (shared?.isOpen ? shared.hold(id) : undefined));
  }

  async close(): Promise<void> {
    await this.#shared?.retire();
  }

  #lock(id: string): Promise<Lock | undefined> {
    const { graceMs, durationMs } = this.#handling;
    const ending = this.#ending;
    const options = { waitMs: 0, signal: ending, endSignal: ending, graceMs, ...(durationMs && { durationMs }) };
    return this.#parts.locks.take(jobLockOf(id), options).catch((error: unknown) => {
      if (!isPaxakosError(error, 'PAXAKOS_LEASE_TIMEOUT')) throw error;
      return undefined;
    });
  }
}
