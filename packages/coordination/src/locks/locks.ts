import {
  type Decoration,
  defineDecoration,
  InvalidError,
  type NodeId,
  optional,
  type ReadsState,
} from '@paxakos/core/contracts';
import { checkedMs, checkNames } from '@paxakos/core/plugin-kit';
import { type Lease, type LeaseEntry, type LeaserApi, type LeaseTable, leaser } from '@paxakos/leaser';
import type { ClientServices, ClientsNeeds } from '../clients/client-service.ts';
import { serveLocks } from '../clients/serve-locks.ts';
import { type CoordinatedState, combinedState } from '../state/coordinated.ts';

/** A lock that this process holds until `signal` is aborted. Pass its `token` to the resource that the lock protects. */
export type Lock = Lease;

/** The options of `take` and `using`. */
export interface TakeLockOptions {
  /**
   * The maximum time to wait for the lock, in milliseconds. With 0, the call takes the lock only if it is free.
   * @defaultValue no limit
   */
  readonly waitMs?: number;
  /** Cancels the wait. */
  readonly signal?: AbortSignal;
  /**
   * Takes the lock in shared mode, like a read lock.
   * @defaultValue false: there is only one holder
   */
  readonly shared?: boolean;
  /** The number of holders that the lock may have at the same time. All calls for a lock should pass the same number. */
  readonly limit?: number;
  /** A value that `holdersOf` returns on every node: plain data of at most 1,024 characters as JSON. */
  readonly value?: unknown;
  /** Called whenever the waiting call's place in line changes. 1 means that the call is next. */
  readonly onPlace?: (place: number) => void;
  /**
   * If the node stops, it aborts the lock's signal, and waits up to this many milliseconds for the release before it hands the lock over.
   * At most 4,000.
   * @defaultValue 2,000 for `using`, and 0 for `take`
   */
  readonly graceMs?: number;
}

/** The time that a stopping node waits for a function that holds a lock, in milliseconds. */
export const jobGraceMs = 2_000;

/** The holder of a lock. */
export interface LockHolder {
  readonly node: NodeId;
  readonly token: number;
  /** The value that the holder has published, or `undefined`. */
  readonly value: unknown;
}

/** The API of this decoration: `node.locks`. */
export interface Locks {
  /**
   * Takes a lock, calls `fn`, and releases the lock when `fn` has returned or thrown. With several names, takes all these locks at
   * once. If the lock is lost meanwhile, `lock.signal` is aborted.
   *
   * @returns The result of `fn`.
   * @throws `LeaseLostError` (`PAXAKOS_LEASE_LOST`) if the lock was lost before `fn` ended, and any error from `fn` or `take`.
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
   * @throws `LeaseTimeoutError` (`PAXAKOS_LEASE_TIMEOUT`) if the lock was not free within `waitMs`, and any other error from `takeLease` in
   * `@paxakos/leaser`.
   */
  take(name: string | readonly string[], options?: TakeLockOptions): Promise<Lock>;
  /** Resolves to the current holders of a lock. Rejects with the errors of `node.read`. */
  holdersOf(name: string): Promise<readonly LockHolder[]>;
}

/** The options of `locks`. */
export interface LocksOptions {
  /**
   * The time until a crashed or cut-off node loses its locks, in milliseconds. Others can take them soon after.
   * @defaultValue 10,000
   */
  readonly durationMs?: number;
}

/**
 * Creates a decoration that provides distributed locks. The node's state must be `coordinated()`, or `coordinated(state)`.
 *
 * @returns The decoration. Its API is `node.locks`.
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if an option is unknown or invalid.
 * @example
 * ```ts
 * const node = await createNode({ ...options, state: coordinated() }).with(locks()).start();
 * await node.locks.using('report', async (lock) => write(lock.token));
 * ```
 */
export function locks(
  options: LocksOptions = {},
): Decoration<'locks', Locks, ClientsNeeds, LeaseEntry> & ReadsState<CoordinatedState<unknown>> {
  checkNames('locks', options, ['durationMs']);
  if (options.durationMs !== undefined) checkedMs('locks.durationMs', options.durationMs);
  const table = (state: unknown): LeaseTable => combinedState(state).leases;
  const taking = leaser({ ...options, table });
  return defineDecoration<LeaseEntry>()({
    name: 'locks',
    needs: { clients: optional<ClientServices>() },
    install: async (host): Promise<Locks> => {
      const holdersOf: Locks['holdersOf'] = (name) =>
        host.node.read((state) => holdersIn(table(state), name), { consistency: 'linearizable' });
      if (host.uses.clients !== undefined) serveLocks(host.uses.clients);
      return new LeaseLocks(await taking.install(host), holdersOf);
    },
  });
}

/** Returns the holders of a lock. Their values are copies, so that a caller cannot change the state of its node. */
export function holdersIn(table: LeaseTable, name: string): readonly LockHolder[] {
  const holders = table.holdersOf(name);
  return holders.map(({ holder, token = 0, value }) => ({ node: holder, token, value: structuredClone(value) }));
}

/** The locks of a member or a client. */
export class LeaseLocks implements Locks {
  readonly #leaser: Pick<LeaserApi, 'takeLease'>;
  readonly holdersOf: Locks['holdersOf'];

  constructor(leaserApi: Pick<LeaserApi, 'takeLease'>, holdersOf: Locks['holdersOf']) {
    this.#leaser = leaserApi;
    this.holdersOf = holdersOf;
  }

  async using<Result>(
    name: string | readonly string[],
    fn: (lock: Lock) => Result | Promise<Result>,
    options?: TakeLockOptions,
  ): Promise<Result> {
    if (typeof fn !== 'function') throw new InvalidError('using', fn, 'pass a function that receives the lock');
    const lock = await this.take(name, { graceMs: jobGraceMs, ...options });
    try {
      const result = await fn(lock);
      lock.check();
      return result;
    } catch (error) {
      // If `fn` passes the signal on, it usually ends with an AbortError. The lock's own error is more informative.
      if ((error as Error | undefined)?.name === 'AbortError') lock.check();
      throw error;
    } finally {
      await lock.release();
    }
  }

  async take(name: string | readonly string[], options: TakeLockOptions = {}): Promise<Lock> {
    checkNames('take', options, ['waitMs', 'signal', 'shared', 'limit', 'value', 'onPlace', 'graceMs']);
    const { shared = false, ...others } = options;
    if (shared && others.limit !== undefined)
      throw new InvalidError('take.limit', others.limit, 'leave it out if the lock is shared');
    return this.#leaser.takeLease(name, shared ? { ...others, limit: Number.MAX_SAFE_INTEGER } : others);
  }
}
