import {
  type Clock,
  type CommunicatorTrouble,
  InvalidError,
  isPaxakosError,
  StoppedError,
} from '@paxakos/core/contracts';
import { WorkPauses } from '@paxakos/core/internal';
import { whenAborted } from '@paxakos/core/plugin-kit';
import { endOfCall, groupOf, type Lock, type Locks, type RecipeContext } from '../recipe/index.ts';
import type { OwnPresence } from './presence-api.ts';
import { type ClaimValue, checkedValue, claimValueOf, entryIdOf } from './presence-claim.ts';

/** The parts of a member or a client that its entries use. */
export interface KeptEntryParts extends Pick<RecipeContext, 'link'> {
  readonly locks: Pick<Locks, 'take'>;
  readonly clock: Clock;
  /** Aborted when the process begins to stop. */
  readonly stopping: AbortSignal;
  reportTrouble(trouble: CommunicatorTrouble): void;
}

/** The pending calls of `update`. Only the latest `value` is published, and all these calls settle together. */
interface Update {
  value: unknown;
  readonly done: Promise<void>;
  resolve(): void;
  reject(error: unknown): void;
}

/**
 * If the cluster refuses to add an entry again, retry after this many milliseconds. An outage needs no retry here, because `take` waits for its
 * end.
 */
const refusedMs = 2_000;

/**
 * Keeps one entry of this process in its group. The entry is a claim: a shared hold on the group's lock, which carries the value. The class takes
 * the lock again if the claim is lost, or if the value changes. It releases the former claim only afterwards, even an expired one, so that the group
 * lists the entry all the time.
 */
export class KeptEntry implements OwnPresence {
  readonly id: string;
  /** Resolves once the entry has left. */
  readonly ended: Promise<void>;
  readonly #parts: KeptEntryParts;
  readonly #pauses: WorkPauses;
  /**
   * Cancels a pending `take` of the group's lock, once `leave` was called and the entry no longer holds that lock. While the entry still holds it,
   * a pending `take` is awaited instead, so that `leave` releases the new claim too.
   */
  readonly #givenUp = new AbortController();
  #lock: Lock;
  /** The value of the last claim that was granted. */
  #published: ClaimValue;
  #revision = 0;
  #update: Update | undefined;
  #hasLeft = false;
  #isRefused = false;
  #wake = (): void => {};

  constructor(parts: KeptEntryParts, lock: Lock, published: ClaimValue) {
    this.id = entryIdOf(lock.holder, published[0]);
    this.#parts = parts;
    this.#pauses = new WorkPauses(parts.clock);
    this.#lock = lock;
    this.#published = published;
    this.ended = this.#keep();
  }

  // `update` and `leave` are bound, so that they can be destructured.
  readonly update = async (value: unknown): Promise<void> => {
    const copy = checkedValue('update', value);
    const { link, stopping } = this.#parts;
    if (endOfCall(link, stopping).aborted) throw new StoppedError('update');
    // The stop has removed the entry. Do not throw, because a job may still report its progress during its grace period.
    if (this.#hasLeft && stopping.aborted) return;
    if (this.#hasLeft) throw new InvalidError('update: entry', this.id, 'call join again', 'has left its group');
    this.#update ??= pendingUpdate();
    this.#update.value = copy;
    this.#wake();
    return this.#update.done;
  };

  readonly leave = (): Promise<void> => {
    this.#hasLeft = true;
    this.#pauses.end();
    this.#notice();
    return this.ended;
  };

  [Symbol.asyncDispose](): Promise<void> {
    return this.leave();
  }

  readonly #notice = (): void => {
    if (this.#hasLeft && !this.#lock.isHeld) this.#givenUp.abort();
    this.#wake();
  };

  async #keep(): Promise<void> {
    whenAborted(this.#lock.signal, this.#notice);
    while (!this.#hasLeft) {
      if (this.#update !== undefined || !this.#lock.isHeld) await this.#claim();
      else
        await new Promise<void>((resolve) => {
          this.#wake = resolve;
        });
    }
    await this.#lock.release();
    this.#update?.resolve();
  }

  async #claim(): Promise<void> {
    const update = this.#update;
    this.#update = undefined;
    if (update !== undefined) this.#revision += 1;
    const value =
      update === undefined ? this.#published : claimValueOf(this.#published[0], this.#revision, update.value);
    const former = this.#lock;
    try {
      this.#lock = await this.#parts.locks.take(former.name, { shared: true, value, signal: this.#givenUp.signal });
    } catch (error) {
      // If the locks have stopped, the entry has left. That ends an entry which joined while the process was already stopping, at the end of the
      // grace period.
      this.#hasLeft ||= isPaxakosError(error, 'PAXAKOS_STOPPED');
      if (this.#hasLeft) update?.resolve();
      else if (update === undefined) await this.#onRefusal(error);
      else update.reject(error);
      return;
    }
    whenAborted(this.#lock.signal, this.#notice);
    this.#published = value;
    this.#isRefused = false;
    update?.resolve();
    // Release the former claim now. If it outlived the new one, the old value would be listed again.
    await former.release();
  }

  #onRefusal(error: unknown): Promise<void> {
    const problem = `this process cannot return to the group ${JSON.stringify(groupOf(this.#lock.name))}`;
    const reason = `${problem} (${(error as Error).message}). It keeps trying`;
    if (!this.#isRefused) this.#parts.reportTrouble({ type: 'warning', reason, error });
    this.#isRefused = true;
    return this.#pauses.pause(refusedMs);
  }
}

function pendingUpdate(): Update {
  const { promise: done, resolve, reject } = Promise.withResolvers<void>();
  return { value: undefined, done, resolve, reject };
}
