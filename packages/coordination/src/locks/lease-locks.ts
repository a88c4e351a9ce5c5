import { AbortedError, type CommunicatorTrouble, InvalidError } from '@paxakos/core/contracts';
import type { LeaserApi, TakeLeaseOptions } from '@paxakos/leaser';
import { checkedLeaseNames, type LeaseCaller } from '@paxakos/leaser/internal';
import type { ClusterLink } from '@paxakos/link';
import { Probe } from '@paxakos/link/internal';
import { checkWork } from '../shared/check-work.ts';
import { callerIn, type EnclosingLock, enclosingLocks, runEnclosed } from '../shared/enclosing-locks.ts';
import { isReserved } from '../state/entries/reserved-names.ts';
import { checkNoDate } from '../state/jobs/date-doubts.ts';
import { checkedSignal, jobGraceMs, leaseOptions, type SignalOptions, type TakeLockOptions } from './lock-options.ts';
import { holdersOf } from './lock-reads.ts';
import type { Lock, LockHolder, Locks } from './locks-api.ts';
import { isReleased, ReenteredLock } from './reentered-lock.ts';
import { reservedUseOf } from './reserved-use.ts';

/** The parts of a member or a client that its locks use. */
export interface LeaseLocksParts {
  readonly leaser: Pick<LeaserApi, 'takeLease'>;
  readonly link: ClusterLink;
  readonly probe?: Probe;
}

type Name = string | readonly string[];

const durationOptions = ['waitMs', 'holdMsMax'] as const;

/** The calls with which a member or a client takes locks. */
export class LeaseLocks implements Pick<Locks, 'using' | 'take' | 'holdersOf'> {
  readonly #parts: LeaseLocksParts;
  readonly #probe: Probe;

  constructor(parts: LeaseLocksParts) {
    this.#parts = parts;
    this.#probe = parts.probe ?? new Probe();
    this.#probe.attachTo(this);
  }

  using<Result>(name: Name, fn: (lock: Lock) => Result | Promise<Result>, options?: TakeLockOptions): Promise<Result> {
    return this.#observed('using', name, () => this.#using(name, fn, options));
  }

  async #using<Result>(
    name: Name,
    fn: (lock: Lock) => Result | Promise<Result>,
    options?: TakeLockOptions,
  ): Promise<Result> {
    checkWork('using', fn, 'lock');
    const given = leaseOptions('using', options ?? {});
    const checked = given.graceMs === undefined ? { ...given, graceMs: jobGraceMs } : given;
    const lock = await this.#take('using', name, checked, options?.reentrant);
    try {
      const result = await runEnclosed(this, lock, checked.limit ?? 1, fn);
      if (!isReleased(lock)) lock.check();
      return result;
    } catch (error) {
      // If `fn` passes `lock.signal` on to its calls, the loss of the lock usually ends `fn` with an AbortError. Throw the lock's own error
      // instead, because it says why the lock has ended.
      if ((error as Error | undefined)?.name === 'AbortError' && !isReleased(lock)) lock.check();
      throw error;
    } finally {
      await lock.release();
    }
  }

  async take(name: Name, options: TakeLockOptions = {}): Promise<Lock> {
    return this.#take('take', name, leaseOptions('take', options), options.reentrant);
  }

  async holdersOf(name: string, options: SignalOptions = {}): Promise<readonly LockHolder[]> {
    if (typeof name !== 'string') throw new InvalidError('holdersOf: name', name, 'pass the name of one lock');
    return holdersOf(this.#parts.link, { name }, { mode: 'linearizable', signal: checkedSignal('holdersOf', options) });
  }

  #observed<Result>(type: 'take' | 'using', name: Name, work: () => Promise<Result>): Promise<Result> {
    if (!this.#probe.isObserved) return work();
    const names = [...new Set([name].flat())].filter((each) => typeof each === 'string');
    // Hide the locks of the built-in recipes from observers such as metrics, because a candidate of an election may wait for its lock for months.
    return isReserved(names[0] ?? '') ? work() : this.#probe.observe({ type, names }, work);
  }

  #take(call: string, name: Name, options: TakeLeaseOptions, isReentrant = false): Promise<Lock> {
    for (const option of durationOptions) checkNoDate(`${call}.${option}`, options[option]);
    return this.#observed('take', name, () => this.#acquire(call, name, options, isReentrant));
  }

  #acquire(call: string, name: Name, options: TakeLeaseOptions, isReentrant: boolean): Promise<Lock> {
    const { leaser } = this.#parts;
    const enclosing = enclosingLocks();
    const caller = Object.assign(callerIn(enclosing, call), reservedUseOf(name));
    const around = enclosing.filter(({ owner, lock }) => owner === this && !isReleased(lock));
    if (around.length === 0) return leaser.takeLease(name, options, caller);
    const names = checkedLeaseNames(name, options, call);
    const entered = around.filter(({ lock }) => lock.names.some((each) => names.includes(each)));
    if (entered.length === 0) return leaser.takeLease(names, options, caller);
    if (isReentrant) return this.#reenter(names, entered, options, caller);
    return leaser.takeLease(names, this.#warning(names, entered, options), caller);
  }

  async #reenter(
    names: readonly string[],
    entered: readonly EnclosingLock[],
    options: TakeLeaseOptions,
    caller: LeaseCaller,
  ): Promise<Lock> {
    const { limit = 1, signal } = options;
    if (signal?.aborted) throw new AbortedError('none', signal.reason);
    const parts = new Set<Lock>();
    const missing: string[] = [];
    for (const name of names) {
      const holders = entered.filter(({ lock }) => lock.names.includes(name));
      // Reenter only a lock that is at least as exclusive as this call asks for.
      const part = holders.find((holder) => holder.limit <= limit)?.lock;
      if (part !== undefined) parts.add(part);
      else if (holders.length === 0) missing.push(name);
      else {
        const remedy = `the enclosing call shares ${JSON.stringify(name)} with more holders than this call admits; take it exclusively there`;
        throw new InvalidError('reentrant', true, remedy);
      }
    }
    for (const part of parts) part.check();
    const own = missing.length === 0 ? undefined : await this.#parts.leaser.takeLease(missing, options, caller);
    const lock = new ReenteredLock(names, [...parts], own, options.endSignal);
    if (!lock.isHeld) await lock.release();
    lock.check();
    return lock;
  }

  /**
   * Reports a deadlock if a call waits for a lock that its own caller holds, and returns the options for that call. If both calls allow further
   * holders, the inner call may not have to wait. The returned options then delay the report until that call is queued.
   */
  #warning(names: readonly string[], entered: readonly EnclosingLock[], options: TakeLeaseOptions): TakeLeaseOptions {
    const { limit = 1, onPlace } = options;
    const held = entered.filter(({ lock }) => lock.isHeld);
    const blocking = held.find((holder) => holder.limit === 1 || limit === 1);
    let suspect = blocking ?? held[0];
    const report = (): void => {
      if (suspect?.lock.isHeld) this.#parts.link.reportTrouble?.(deadlockTrouble(names, suspect.lock));
      suspect = undefined;
    };
    if (blocking !== undefined) report();
    if (suspect === undefined) return options;
    const onWait = (place: number): void => {
      report();
      onPlace?.(place);
    };
    return { ...options, onPlace: onWait };
  }
}

function deadlockTrouble(names: readonly string[], { names: held, holder, token }: Lock): CommunicatorTrouble {
  const name = JSON.stringify(names.find((each) => held.includes(each)));
  const problem = `a call waits for the lock ${name}, which its own caller holds on ${JSON.stringify(holder)} with token ${token}`;
  const remedy = 'Pass the lock on to the inner function, or pass reentrant: true to the inner call';
  return { type: 'deadlock', reason: `${problem}. If the caller awaits the call, this is a deadlock. ${remedy}` };
}
