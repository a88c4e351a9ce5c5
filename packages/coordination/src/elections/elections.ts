import {
  type Decoration,
  type DecorationHost,
  defineDecoration,
  InvalidError,
  isPaxakosError,
  type Need,
  required,
} from '@paxakos/core/contracts';
import { checkNames, whenAborted } from '@paxakos/core/plugin-kit';
import { holdersIn, jobGraceMs, type Lock, type LockHolder, type Locks } from '../locks/locks.ts';
import type { CombinedState } from '../state/combined-state.ts';
import { disabledWatch } from '../state/disabled-watch.ts';
import { followState } from '../state/follow-state.ts';

/** The period for which a node is elected. Each term has a greater `token` than all earlier terms. */
export type Term = Pick<Lock, 'token' | 'signal' | 'check'>;

/** The options of `run`. */
export interface ElectionOptions {
  /** A value that `leaderOf` returns on every node, such as an address: plain data of at most 1,024 characters as JSON. */
  readonly value?: unknown;
  /** Withdraws this node from the election, or ends its term if it has been elected. */
  readonly signal?: AbortSignal;
}

/** The API of this decoration: `node.elections`. */
export interface Elections {
  /**
   * Takes part in an election, and calls `job` once this node is elected. Only one node at a time is elected. If the term ends early,
   * `term.signal` is aborted, and the node takes part again as soon as `job` has ended.
   *
   * Resolves when `job` returns during its term, when `signal` is aborted, or when the node stops. Another candidate is then elected.
   * A stopping node first waits up to 2 s for `job` to end.
   *
   * @throws Any error from `node.locks.take`, and any error that `job` throws, except an `AbortError` after the term has ended.
   */
  run(name: string, job: (term: Term) => unknown, options?: ElectionOptions): Promise<void>;
  /** Resolves to the elected node, or to `undefined` if no node is elected. Rejects with the errors of `node.read`. */
  leaderOf(name: string): Promise<LockHolder | undefined>;
  /**
   * Yields the elected node, or `undefined` if no node is elected, and yields again after each change. If several changes happen at once,
   * yields only the latest result. Ends when `signal` is aborted or the node stops.
   */
  watch(name: string, options?: { readonly signal?: AbortSignal }): AsyncIterableIterator<LockHolder | undefined>;
}

/** Elections use locks, so `locks` must be added first. */
export type ElectionsNeeds = { readonly locks: Need<Locks, false> };

/**
 * Creates a decoration that elects one node for a job. If the elected node stops or fails, another one is elected. Add `locks` first.
 *
 * @returns The decoration. Its API is `node.elections`.
 * @example
 * ```ts
 * const node = await createNode({ ...options, state: coordinated() }).with(locks()).with(elections()).start();
 * await node.elections.run('cron', async (term) => runJobsUntil(term.signal));
 * ```
 */
export function elections(): Decoration<'elections', Elections, ElectionsNeeds> {
  return defineDecoration()({
    name: 'elections',
    needs: { locks: required<Locks>() },
    inert: { watch: disabledWatch('elections') },
    install: (host): Elections => new LockElections(host.uses.locks, host.signal, holderWatch(host)),
  });
}

/** Yields the holder of a lock, and yields again after each change. */
export type HolderWatch = (
  lock: string,
  signal: AbortSignal | undefined,
) => AsyncIterableIterator<LockHolder | undefined>;

function holderWatch(host: DecorationHost): HolderWatch {
  return (lock, signal) => {
    let seen: number | undefined;
    const look = ({ leases }: CombinedState): readonly (LockHolder | undefined)[] => {
      const token = leases.holderOf(lock)?.token ?? 0;
      if (token === seen) return [];
      seen = token;
      return [holdersIn(leases, lock)[0]];
    };
    return followState(host, 'lease/', look, signal);
  };
}

const nameLengthMax = 1_000;

/** Returns the name of the lock that the elected node holds. Throws an `InvalidError` if the name of the election is invalid. */
function lockOf(name: unknown): string {
  if (typeof name === 'string' && name !== '' && name.length <= nameLengthMax) return `election/${name}`;
  throw new InvalidError('name of the election', name, 'pass a string of 1 to 1,000 characters');
}

/** The elections of a member or a client. `stopping` is aborted when that process stops. */
export class LockElections implements Elections {
  readonly #locks: Locks;
  readonly #stopping: AbortSignal;
  readonly #watchHolder: HolderWatch;

  constructor(locks: Locks, stopping: AbortSignal, watchHolder: HolderWatch) {
    this.#locks = locks;
    this.#stopping = stopping;
    this.#watchHolder = watchHolder;
  }

  async run(name: string, job: (term: Term) => unknown, options: ElectionOptions = {}): Promise<void> {
    checkNames('run', options, ['value', 'signal']);
    if (typeof job !== 'function') throw new InvalidError('run', job, 'pass a function that receives the term');
    const { signal } = options;
    const isOver = (): boolean => this.#stopping.aborted || signal?.aborted === true;
    while (!isOver()) {
      const term = await this.#locks.take(lockOf(name), { ...options, graceMs: jobGraceMs }).catch((error: unknown) => {
        if (!isOver()) throw error;
      });
      const unwatch = whenAborted(signal, () => void term?.release());
      try {
        if (term === undefined || isOver()) return;
        await job(term);
        if (term.isHeld) return;
      } catch (error) {
        if (term?.isHeld || !isAbort(error)) throw error;
      } finally {
        unwatch();
        await term?.release();
      }
    }
  }

  async leaderOf(name: string): Promise<LockHolder | undefined> {
    const [leader] = await this.#locks.holdersOf(lockOf(name));
    return leader;
  }

  watch(name: string, options: { readonly signal?: AbortSignal } = {}): AsyncIterableIterator<LockHolder | undefined> {
    checkNames('watch', options, ['signal']);
    return this.#watchHolder(lockOf(name), options.signal);
  }
}

/** Returns true if a job has ended because its term has ended. */
function isAbort(error: unknown): boolean {
  return (error as Error | undefined)?.name === 'AbortError' || isPaxakosError(error, 'PAXAKOS_LEASE_LOST');
}
