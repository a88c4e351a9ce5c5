import { InvalidError } from '@paxakos/core/contracts';
import { enclosingLocks } from '../../shared/enclosing-locks.ts';
import { type JobPlanner, jobPlanner } from '../../state/job-plans.ts';
import type { MapOperation } from '../../state/map-entry.ts';
import { jobLockOf } from '../../state/reserved-names.ts';

/** A transaction's function, as the runner calls it. `write` adds a change that depends on no read. */
export type TransactionBody<Result> = (maps: never, write: (operation: MapOperation) => void) => Result;

/** Returns a function that finds the token of a job's run, if the present call comes from that run. */
export function enclosingRuns(): (id: string) => number | undefined {
  const enclosing = enclosingLocks();
  return (id) => enclosing.find(({ lock }) => lock.names[0] === jobLockOf(id))?.lock.token;
}

/** The number of transactions' functions on the stack. */
let depth = 0;

/** Throws in a transaction's function, where a call of `schedules` would take effect even if the transaction does not commit. */
export function refuseInTransaction(call: keyof JobPlanner): void {
  if (depth === 0) return;
  const remedy = `use the second argument of its function: maps.transaction((maps, { ${call} }) => …)`;
  throw new InvalidError(`schedules.${call}`, undefined, remedy, 'was called in a transaction');
}

/** Gives a transaction's function `plan` and `cancel`. */
export function withJobs<Result>(
  fn: (maps: never, jobs: JobPlanner) => Result,
  hasSchedules: boolean,
): TransactionBody<Result> {
  // The runner refuses it.
  if (typeof fn !== 'function') return fn;
  const runOf = enclosingRuns();
  return (maps, write) => {
    let hasReturned = false;
    const checkedWrite = (operation: MapOperation): void => {
      if (!hasSchedules || hasReturned) throw hasSchedules ? tooLate() : withoutSchedules();
      write(operation);
    };
    depth += 1;
    try {
      return fn(maps, jobPlanner(checkedWrite, runOf));
    } finally {
      depth -= 1;
      hasReturned = true;
    }
  };
}

/** Nothing would run the job. */
function withoutSchedules(): InvalidError {
  const remedy = 'to plan or cancel a job, start this process with schedules: true, and leave the flag schedules on';
  return new InvalidError('schedules', false, remedy);
}

function tooLate(): InvalidError {
  const remedy = 'plan and cancel jobs before that, or use schedules.plan() and schedules.cancel()';
  return new InvalidError('the function of the transaction', undefined, remedy, 'has returned');
}
