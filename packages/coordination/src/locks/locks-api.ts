import type { NodeId } from '@paxakos/core/contracts';
import type { Lease } from '@paxakos/leaser';
import type { SignalOptions, TakeLockOptions } from './lock-options.ts';

/** A lock that this process holds until `signal` is aborted. Pass its `token` to the resource that the lock protects. */
export type Lock = Lease;

/** The holder of a lock. */
export interface LockHolder {
  readonly node: NodeId;
  readonly token: number;
  /** The value that the holder has published, or `undefined`. */
  readonly value: unknown;
}

/** A call that holds a lock or waits for it. */
export interface LockClaim {
  /** The id of the member or client. */
  readonly node: NodeId;
  /** The label of the call or of its process. If there is none, it is the id. */
  readonly label: string;
  /**
   * The time for which the call has been holding or waiting, in milliseconds on the wall clocks of the members. It may be too high or
   * absent if the formats of a member were unknown at the time.
   */
  readonly ageMs?: number;
  /** The value that the call has published. */
  readonly value?: unknown;
}

/** A call that holds a lock. */
export interface HoldingClaim extends LockClaim {
  readonly token: number;
  /** True if the holder is revoked, but may not have ended its work yet. */
  readonly isRevoked: boolean;
}

/** The holders of a lock, and its queue of waiters. */
export interface LockStatus {
  readonly name: string;
  /** The earliest holder comes first. */
  readonly holders: readonly HoldingClaim[];
  /** The first 1,000 waiters, starting with the next one. */
  readonly waiters: readonly LockClaim[];
  readonly waiterCount: number;
}

/** The options of `list`. */
export interface ListLocksOptions extends SignalOptions {
  /** Selects the locks whose names begin with this string. */
  readonly prefix?: string;
  /** Selects the locks whose names come after this string. */
  readonly after?: string;
  /** The maximum number of locks in the result. */
  readonly limit?: number;
}

/** The options of `revoke`. */
export interface RevokeOptions extends SignalOptions {
  /**
   * Revokes only the holder that has this token.
   * @defaultValue all present holders are revoked
   */
  readonly token?: number;
}

/** The API of this decoration: `node.locks`. */
export interface Locks {
  /**
   * Takes a lock, calls `fn`, and releases the lock when `fn` has returned or thrown. With several names, takes all these locks at
   * once, and a repeated name counts once. If the lock is lost meanwhile, `lock.signal` is aborted. `fn` may release the lock early.
   *
   * @returns The result of `fn`.
   * @throws `LeaseLostError` (`PAXAKOS_LEASE_LOST`) if the lock was lost before `fn` ended, and any error from `fn` or `take`.
   * @example
   * ```ts
   * await replica.locks.using('report', ({ token, signal }) => writeReport({ token, signal }), { waitMs: 5_000 });
   * ```
   */
  using<Result>(
    name: string | readonly string[],
    fn: (lock: Lock) => Result | Promise<Result>,
    options?: TakeLockOptions,
  ): Promise<Result>;
  /**
   * Takes a lock, or several locks at once. The lock is held until it is released or lost, or until the node stops. `await using`
   * releases it at the end of the block.
   *
   * @throws `LeaseTimeoutError` (`PAXAKOS_LEASE_TIMEOUT`) if the lock was not free within `waitMs`, or if the cluster did not answer. Its
   * `reason` tells the two apart. Also throws any other error from `takeLease` in `@paxakos/leaser`.
   * @example
   * ```ts
   * await using lock = await replica.locks.take('report');
   * await writeReport({ token: lock.token });
   * ```
   */
  take(name: string | readonly string[], options?: TakeLockOptions): Promise<Lock>;
  /**
   * Resolves to the current holders of a lock. Rejects with the errors of `node.read`.
   *
   * @example
   * ```ts
   * const isFree = (await replica.locks.holdersOf('report')).length === 0;
   * ```
   */
  holdersOf(name: string, options?: SignalOptions): Promise<readonly LockHolder[]>;
  /**
   * Resolves to the locks that have a holder or a waiter, in the order of their names. The result reflects every earlier change. It is read
   * in pages of about 1,000 holders and waiters, so a longer list is no snapshot. Rejects with the errors of `node.read`.
   *
   * @example
   * ```ts
   * for (const { name, holders } of await replica.locks.list({ prefix: 'import/' })) console.log(name, holders);
   * ```
   */
  list(options?: ListLocksOptions): Promise<readonly LockStatus[]>;
  /**
   * Yields the status of a lock, and yields again after each change. If several changes happen at once, yields only the latest result. Ends
   * when `signal` is aborted or the process stops.
   *
   * @example
   * ```ts
   * for await (const { holders } of replica.locks.watch('report')) console.log(holders);
   * ```
   */
  watch(name: string, options?: SignalOptions): AsyncIterableIterator<LockStatus>;
  /**
   * Aborts the signals of the present holders of a lock, and resolves to these holders once they have lost it. Waiters keep their places.
   * A holder hands the lock over when its function has ended, or after its `graceMs`. If it does not answer, the lock is freed after its
   * `durationMs`, when it can no longer believe that it holds the lock.
   *
   * @throws `UpgradeError` (`PAXAKOS_UPGRADE`) until each member of a new cluster has started, `ForbiddenError` (`PAXAKOS_FORBIDDEN`) if the members do not let this
   * client revoke the lock, `AbortedError` (`PAXAKOS_ABORTED`), and the errors of `node.read` and `node.append`.
   * @example
   * ```ts
   * await replica.locks.revoke('report', { token });
   * ```
   */
  revoke(name: string, options?: RevokeOptions): Promise<readonly HoldingClaim[]>;
}
