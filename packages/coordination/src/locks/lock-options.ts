import { InvalidError } from '@paxakos/core/contracts';
import { checkNames } from '@paxakos/core/plugin-kit';
import type { Lease, TakeLeaseOptions } from '@paxakos/leaser';
import { hasAsyncContext } from '../shared/enclosing-locks.ts';

/** The options of `take` and `using`. */
export interface TakeLockOptions {
  /**
   * The maximum time to wait for the lock, in milliseconds. With 0, the call takes the lock only if it is free. Such a call waits for
   * the answer of the cluster, but fails once no majority has answered for 1.8 s, and after `durationMs` at the latest.
   * @defaultValue no limit
   */
  readonly waitMs?: number;
  /** Cancels the wait. */
  readonly signal?: AbortSignal;
  /**
   * The time until a dead, cut-off or blocked process loses this lock, in milliseconds. For work that blocks the event loop, pass twice
   * the longest block. A reentrant call keeps the duration of the lock that it enters.
   * @defaultValue `locks.durationMs` of the process
   */
  readonly durationMs?: number;
  /**
   * Takes the lock in shared mode, like a read lock.
   * @defaultValue false: there is only one holder
   */
  readonly shared?: boolean;
  /** The number of holders that the lock may have at the same time. All calls for a lock should pass the same number. */
  readonly limit?: number;
  /** A value that `holdersOf` returns on every node: plain data of at most 1,024 characters as JSON. */
  readonly value?: unknown;
  /** Called whenever the position of the waiting call in the queue changes. 1 means that the call is next. */
  readonly onPlace?: (place: number) => void;
  /**
   * If the node stops or `endSignal` is aborted, the node aborts the lock's signal, and waits up to this many milliseconds for the release.
   * It renews the lock meanwhile. A lock that is not released by then expires, as if its process had died. At most 60,000.
   * @defaultValue 2,000. For `take`, it is 0 unless the node stops
   */
  readonly graceMs?: number;
  /**
   * Called if the lock is still held at the end of `graceMs`, and must not throw. The holder then has 2 s to record that it gives up its
   * work, and to release the lock. With this option, `graceMs` may be an hour.
   */
  readonly onGraceEnd?: (lock: Lease) => void;
  /** If this signal is aborted while the lock is held, the lock ends as it does when the node stops: see `graceMs`. */
  readonly endSignal?: AbortSignal;
  /**
   * Ends the lock once it has been held for this many milliseconds, as a revocation does. So a hung job keeps the lock for at most
   * `holdMsMax + graceMs`.
   * @defaultValue no limit
   */
  readonly holdMsMax?: number;
  /**
   * Keeps the lock until it expires, even if its process dies and restarts. Use it if another process does the work that the lock protects.
   * @defaultValue false
   */
  readonly outlivesProcess?: boolean;
  /**
   * The name under which `list` and `watch` show this call: a line of 1 to 128 characters.
   * @defaultValue the label of the process
   */
  readonly label?: string;
  /**
   * If the call comes from the function of a `using` that holds the lock, the call passes at once. It gets the same token, and does not
   * release the lock. Not available in browsers.
   * @defaultValue false: such a call waits for its own caller, and causes a `trouble` event
   */
  readonly reentrant?: boolean;
}

/** The time that a stopping node waits for a function that holds a lock, in milliseconds. */
export const jobGraceMs = 2_000;

/** The options of a call that only waits. */
export interface SignalOptions {
  /** Cancels the wait. */
  readonly signal?: AbortSignal;
}

const optionNames = [
  'waitMs',
  'durationMs',
  'signal',
  'shared',
  'limit',
  'value',
  'onPlace',
  'graceMs',
  'onGraceEnd',
  'endSignal',
  'reentrant',
  'holdMsMax',
  'outlivesProcess',
  'label',
];

/** Converts the options of a call to those of the leaser. Checks the option names, `shared` and `reentrant`; the leaser checks the other values. */
export function leaseOptions(call: string, options: TakeLockOptions): TakeLeaseOptions {
  checkNames(call, options, optionNames);
  const { shared = false, reentrant, ...others } = options;
  if (typeof shared !== 'boolean') throw new InvalidError(`${call}.shared`, shared, 'pass true or false');
  checkReentrant(call, reentrant);
  if (shared && others.limit !== undefined)
    throw new InvalidError(`${call}.limit`, others.limit, 'leave it out if the lock is shared');
  return shared ? { ...others, limit: Number.MAX_SAFE_INTEGER } : others;
}

/** Throws an `InvalidError` unless this runtime supports the value of the option `reentrant`. */
export function checkReentrant(call: string, reentrant: unknown = false): void {
  if (typeof reentrant !== 'boolean') throw new InvalidError(`${call}.reentrant`, reentrant, 'pass true or false');
  if (reentrant && !hasAsyncContext)
    throw new InvalidError(
      `${call}.reentrant`,
      true,
      'this runtime has no AsyncLocalStorage; pass the lock on instead',
    );
}

/** Returns the signal of a call. Throws an `InvalidError` if it is invalid, or if `options` has a property that `others` does not list. */
export function checkedSignal(
  call: string,
  options: SignalOptions,
  others: readonly string[] = [],
): AbortSignal | undefined {
  checkNames(call, options, ['signal', ...others]);
  const { signal } = options;
  if (signal === undefined || signal instanceof AbortSignal) return signal;
  throw new InvalidError(`${call}.signal`, signal, 'pass an AbortSignal');
}
