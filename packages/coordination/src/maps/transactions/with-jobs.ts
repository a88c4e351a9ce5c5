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

/** Gives a transaction's function `plan` and `cancel`. */
export function withJobs<Result>(
  fn: (maps: never, jobs: JobPlanner) => Result,
  hasSchedules: boolean,
): TransactionBody<Result> {
  // The runner refuses it.
  if (typeof fn !== 'function') return fn;
  const runOf = enclosingRuns();
  return (maps, write) => fn(maps, jobPlanner(hasSchedules ? write : refuseJob, runOf));
}

/** Nothing would run the job. */
function refuseJob(): never {
  const remedy = 'to plan or cancel a job, start this process with schedules: true, and leave the flag schedules on';
  throw new InvalidError('schedules', false, remedy);
}
