import type { Lease } from '@paxakos/leaser';
import type { LeaseCaller } from '@paxakos/leaser/internal';
import { type AsyncContext, loadAsyncHooks } from './async-hooks.ts';

/** The run of a planned job, as the calls that its handler makes see it. */
export interface EnclosingRun {
  /** The key under which the job is stored. */
  readonly id: string;
  readonly token: number;
  /** The `origin` that the job gets if this run plans it again. */
  readonly origin: number;
  /**
   * `'over'` once the run has ended its own job, by `cancel` or by succeeding. `'cancelled'` once the run knows that somebody else has ended the
   * job.
   */
  state: 'planned' | 'over' | 'cancelled';
  /** True once the run has planned its own key again. */
  hasReplanned?: boolean;
}

/** A lock whose function has not ended yet, as the calls that this function makes see it. */
export interface EnclosingLock {
  /** The locks API that took the lock. Another node or client in this process may belong to another cluster. */
  readonly owner: object;
  readonly lock: Lease;
  readonly limit: number;
  readonly run?: EnclosingRun | undefined;
  isRunning: boolean;
}

function loadContext(): AsyncContext<readonly EnclosingLock[]> | undefined {
  const hooks = loadAsyncHooks();
  return hooks && new hooks.AsyncLocalStorage();
}

const context = /* @__PURE__ */ loadContext();

/** False if the runtime cannot tell which function has made a call. */
export const hasAsyncContext: boolean = context !== undefined;

/** Returns the locks of the running functions from which the present call comes, the outermost first. */
export function enclosingLocks(): readonly EnclosingLock[] {
  return context?.getStore()?.filter(({ isRunning }) => isRunning) ?? [];
}

/** Returns true if the present call comes from a scheduled job or from a lock's function. */
export const isEnclosed = (): boolean => enclosingLocks().length > 0;

const traced = new WeakSet<Lease>();
const isTraced = (lock: Lease): boolean => traced.has(lock);

/** Returns what the leaser must know about a caller: its call, and the locks within whose functions that call is made. */
export function callerIn(enclosing: readonly EnclosingLock[], call: string): LeaseCaller {
  return { within: enclosing.map(({ lock }) => lock), isTraced, call };
}

/** Calls the handler of a planned job. If the process stops, the calls that the handler makes keep working until the grace period ends. */
export function runPlannedJob<Result>(
  lock: Lease,
  run: EnclosingRun | undefined,
  job: () => Result | Promise<Result>,
): Promise<Result> {
  return runEnclosed(lock, lock, 1, job, run);
}

/** Calls `fn`. Until it has ended, `enclosingLocks` contains the lock for everything that `fn` calls or schedules. */
export async function runEnclosed<Result>(
  owner: object,
  lock: Lease,
  limit: number,
  fn: (lock: Lease) => Result | Promise<Result>,
  run?: EnclosingRun,
): Promise<Result> {
  if (context === undefined) return fn(lock);
  const enclosing = { owner, lock, limit, run, isRunning: true };
  traced.add(lock);
  try {
    // Await inside the context, because `await` is what starts a lazy thenable, such as a query builder.
    return await context.run([...enclosingLocks(), enclosing], async () => await fn(lock));
  } finally {
    enclosing.isRunning = false;
  }
}
