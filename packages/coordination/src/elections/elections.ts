import { type CommunicatorTrouble, InvalidError, isPaxakosError, type Need } from '@paxakos/core/contracts';
import { OpenCalls, thrownText } from '@paxakos/core/internal';
import { whenAborted } from '@paxakos/core/plugin-kit';
import { checkedLeaseNames } from '@paxakos/leaser/internal';
import {
  checkedSignal,
  checkNoDate,
  checkReentrant,
  checkWork,
  defineRecipe,
  disabledWatch,
  isEnclosed,
  jobGraceMs,
  type Lock,
  type LockHolder,
  type Locks,
  outsideTransactions,
  type Recipe,
  type RecipeContext,
  reservedNames,
  type SignalOptions,
  watchHolder,
} from '../recipe/index.ts';

/** The period for which a node is elected. Each term has a greater `token` than all earlier terms. */
export type Term = Pick<Lock, 'token' | 'signal' | 'check'>;

/** The options of `run`. */
export interface ElectionOptions {
  /** A value that `leaderOf` returns on every node, such as an address: plain data of at most 1,024 characters as JSON. */
  readonly value?: unknown;
  /** Withdraws this node from the election, or ends its term if it has been elected. */
  readonly signal?: AbortSignal;
  /**
   * If `signal` is aborted or the node stops, the next candidate is elected once the job has ended, but after this many milliseconds at the
   * latest. At most 60,000.
   * @defaultValue 2,000
   */
  readonly graceMs?: number;
  /**
   * Lets the job call `run` for the same election. The inner job then runs at once, in the same term. Both calls need this option.
   * @defaultValue false
   */
  readonly reentrant?: boolean;
  /**
   * Ends a term once it has lasted this many milliseconds. The node takes part again as soon as the job has ended.
   * @defaultValue no limit
   */
  readonly holdMsMax?: number;
  /**
   * The time until a dead, cut-off or blocked process loses its term, in milliseconds.
   * @defaultValue `locks.durationMs` of the process
   */
  readonly durationMs?: number;
  /** The name under which `locks.list` shows this candidate. */
  readonly label?: string;
}

/** The API of this decoration: `node.elections`. */
export interface Elections {
  /**
   * Takes part in an election, and calls `job` once this node is elected. Only one node at a time is elected. If the term ends early,
   * `term.signal` is aborted, and the node takes part again as soon as `job` has ended.
   *
   * Resolves when `job` returns during its term, when `signal` is aborted, or when the node stops. Another candidate is then elected.
   *
   * @throws Any error from `node.locks.take`, and the error of `job` if a majority confirms that the term still lasts. Any other error of
   * `job` causes a `trouble` event, and the node takes part again.
   * @example
   * ```ts
   * await replica.elections.run('consumer', ({ token, signal }) => consume({ token, signal }));
   * ```
   */
  run(name: string, job: (term: Term) => unknown, options?: ElectionOptions): Promise<void>;
  /**
   * Resolves to the elected node, or to `undefined` if no node is elected. Rejects with the errors of `node.read`.
   *
   * @example
   * ```ts
   * const url = (await replica.elections.leaderOf('api'))?.value;
   * ```
   */
  leaderOf(name: string, options?: SignalOptions): Promise<LockHolder | undefined>;
  /**
   * Yields the elected node, or `undefined` if no node is elected, and yields again after each change. If several changes happen at once,
   * yields only the latest result. Ends when `signal` is aborted or the node stops.
   *
   * @example
   * ```ts
   * for await (const leader of replica.elections.watch('api')) console.log(leader?.node);
   * ```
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
export function elections(): Recipe<'elections', Elections, ElectionsNeeds> {
  const recipe = defineRecipe({
    name: 'elections',
    ...reservedNames.elections,
    inert: { watch: disabledWatch('elections') },
    create: (context): Elections => new LockElections(context),
    async list({ locks }, { after, ...range }) {
      const all = await locks.list({ prefix, after: prefix + after, ...range });
      return all.map(({ name, holders: [leader], waiterCount }) => ({
        name: name.slice(prefix.length),
        summary: { leader: leader?.label ?? null, waiting: waiterCount },
        value: leader?.value,
      }));
    },
  });
  // The cast is needed because the type `ElectionsNeeds` omits the optional `clients`.
  return recipe as never;
}

const { prefix } = reservedNames.elections.locks;
const nameLengthMax = 1_000;

/** Returns the name of the lock that the elected node holds. Throws an `InvalidError` if the name of the election is invalid. */
function lockOf(name: unknown): string {
  if (typeof name === 'string' && name !== '' && name.length <= nameLengthMax) return prefix + name;
  throw new InvalidError('name of the election', name, 'pass a string of 1 to 1,000 characters');
}

/** If a job has failed for lack of a majority, `#isConfirmed` waits at most this many milliseconds for a majority to confirm the job's term. */
const confirmMs = 2_000;

/** The elections of a member or a client. */
class LockElections implements Elections {
  readonly #parts: RecipeContext;
  /** The terms whose jobs are running, by election. */
  readonly #terms = new Map<string, { readonly term: Lock; readonly isReentrant: boolean }>();

  constructor(parts: RecipeContext) {
    this.#parts = parts;
    new OpenCalls().limit<Elections>('elections', this, ['run', 'leaderOf']);
    outsideTransactions<Elections>('elections', this, ['run']);
  }

  async run(name: string, job: (term: Term) => unknown, options: ElectionOptions = {}): Promise<void> {
    const signal = checkedSignal('run', options, ['value', 'graceMs', 'reentrant', 'holdMsMax', 'durationMs', 'label']);
    const { signal: _, graceMs = jobGraceMs, reentrant = false, ...others } = options;
    checkReentrant('run', reentrant);
    checkWork('run', job, 'term');
    const { locks, stopping } = this.#parts;
    const lock = lockOf(name);
    const how = { ...others, graceMs, reentrant, ...(signal && { signal, endSignal: signal }) };
    // If this call comes from a job or from the function of `locks.using` while the process stops, the candidate may still get one term during the
    // grace period of the stop. After that period, the locks refuse the term.
    let outlastsStop = isEnclosed();
    const isOver = (): boolean => (stopping.aborted && !outlastsStop) || signal?.aborted === true;
    if (!isOver()) {
      // Check the options here, so that a refusal names `run`, and not the call of the lock.
      checkedLeaseNames(lock, { ...others, graceMs }, 'run');
      checkNoDate('run.holdMsMax', others.holdMsMax);
      this.#checkNesting(name, reentrant);
    }
    while (!isOver()) {
      let result: JobResult | undefined;
      const serve = async (term: Lock): Promise<void> => {
        result = isOver() ? 'again' : await this.#serve(name, term, job, reentrant);
      };
      try {
        // Prefer `take`: `using` tracks the async context of its function, which slows the process down, and a job may run for months. But
        // `reentrant` needs that context. So does a long `graceMs`, which must also cover the locks that the job holds or awaits when the stop
        // begins.
        if (reentrant || graceMs > jobGraceMs) await locks.using(lock, serve, how);
        else {
          const term = await locks.take(lock, how);
          try {
            await serve(term);
          } finally {
            await term.release();
          }
        }
      } catch (error) {
        if (result === undefined && !stopping.aborted && !isOver()) throw error;
      }
      if (stopping.aborted) outlastsStop = false;
      if (result === 'done') return;
      if (typeof result === 'object') throw result.error;
    }
  }

  /**
   * Reports a possible deadlock if a job of the same election is running in this process. Without an async context, it is unknown whether that job
   * made this call.
   */
  #checkNesting(name: string, isReentrant: boolean): void {
    const running = this.#terms.get(name);
    if (running === undefined || !running.term.isHeld || (isReentrant && running.isReentrant)) return;
    const { holder, token } = running.term;
    const problem = `a call of run waits for the election ${JSON.stringify(name)}, whose job runs here on ${JSON.stringify(holder)} with token ${token}`;
    const remedy = 'Call run only once, or pass reentrant: true to both calls';
    const reason = `${problem}. If the job awaits the call, this is a deadlock. ${remedy}`;
    this.#parts.reportTrouble({ type: 'deadlock', reason });
  }

  async #serve(name: string, term: Lock, job: (term: Term) => unknown, isReentrant: boolean): Promise<JobResult> {
    const running = { term, isReentrant };
    if (!this.#terms.get(name)?.term.isHeld) this.#terms.set(name, running);
    try {
      await job(term);
      return term.isHeld ? 'done' : 'again';
    } catch (error) {
      if (await this.#isConfirmed(term, error)) return { error };
      if (term.isHeld || !isInterruption(error)) this.#parts.reportTrouble(jobTrouble(name, error));
      return 'again';
    } finally {
      if (this.#terms.get(name) === running) this.#terms.delete(name);
    }
  }

  /**
   * Resolves to true if a majority confirms the term after its job has failed. An outage can make the job fail before the term expires, and
   * such an error must not end the candidacy.
   */
  async #isConfirmed(term: Lock, error: unknown): Promise<boolean> {
    if (!term.isHeld) return false;
    const { clock, locks } = this.#parts;
    const limit = new AbortController();
    const unwatch = whenAborted(term.signal, () => limit.abort());
    const cancel = isOutage(error) ? clock.after(confirmMs, () => limit.abort()) : undefined;
    const isConfirmed = await locks.holdersOf(term.name, { signal: limit.signal }).then(
      (holders) => holders.some(({ token }) => token === term.token),
      (failure: unknown) => !limit.signal.aborted && !isOutage(failure) && term.isHeld,
    );
    unwatch();
    cancel?.();
    return isConfirmed;
  }

  async leaderOf(name: string, options: SignalOptions = {}): Promise<LockHolder | undefined> {
    checkedSignal('leaderOf', options);
    const [leader] = await this.#parts.locks.holdersOf(lockOf(name), options);
    return leader;
  }

  watch(name: string, options: SignalOptions = {}): AsyncIterableIterator<LockHolder | undefined> {
    const signal = checkedSignal('watch', options);
    return watchHolder(this.#parts.link, lockOf(name), signal);
  }
}

/** How one run of an election's job has ended. After `'again'`, the process takes part in the election again, unless it has withdrawn. */
type JobResult = 'done' | 'again' | { readonly error: unknown };

const interruptionCodes: readonly string[] = ['PAXAKOS_LEASE_LOST', 'PAXAKOS_STOPPED', 'PAXAKOS_SHUT_DOWN'];

/** Returns true for the errors with which the end of a term, or a stop, interrupts a job. */
function isInterruption(error: unknown): boolean {
  return (
    (error as Error | undefined)?.name === 'AbortError' ||
    (isPaxakosError(error) && interruptionCodes.includes(error.code))
  );
}

function isOutage(error: unknown): boolean {
  return (
    isPaxakosError(error, 'PAXAKOS_NO_QUORUM') ||
    isPaxakosError(error, 'PAXAKOS_DISORIENTED') ||
    (isPaxakosError(error, 'PAXAKOS_LEASE_TIMEOUT') && error.reason !== 'held')
  );
}

function jobTrouble(name: string, error: unknown): CommunicatorTrouble {
  const text = isPaxakosError(error) ? `${error.name}: ${error.message}` : thrownText(error);
  const problem = `the job of the election ${JSON.stringify(name)} has failed at the end of its term (${text})`;
  return {
    type: 'warning',
    reason: `${problem}. This process remains a candidate unless it has withdrawn. Pass the signal of the term to the calls of the job`,
  };
}
