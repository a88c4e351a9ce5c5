import { InvalidError } from '@paxakos/core/contracts';
import { type EnclosingRun, enclosingLocks } from '../../shared/enclosing-locks.ts';
import type { WarnOnce } from '../../shared/warn-once.ts';
import { type JobPlanner, jobPlanner } from '../../state/job-plans.ts';
import type { MapOperation } from '../../state/map-entry.ts';

/** Adds a change of a job. With `ifPresent`, it reads the job, and changes it only if it exists. */
export type WriteJob = (operation: MapOperation, ifPresent?: boolean) => void;

/** A transaction's function, as the runner calls it. */
export type TransactionBody<Result> = (maps: never, write: WriteJob) => Result;

/** Returns a function that finds the run of a job, if the present call comes from that run. */
export function enclosingRuns(): (id: string) => EnclosingRun | undefined {
  const enclosing = enclosingLocks();
  return (id) => enclosing.find(({ run }) => run?.id === id)?.run;
}

/** Gives a transaction's function `plan` and `cancel`. */
export function withJobs<Result>(
  fn: (maps: never, jobs: JobPlanner) => Result,
  hasSchedules: boolean,
  warn: WarnOnce,
): TransactionBody<Result> {
  // The runner refuses it.
  if (typeof fn !== 'function') return fn;
  const runOf = enclosingRuns();
  return (maps, write) => {
    const change = (operation: MapOperation): void => {
      const run = runOf(operation.key);
      if (operation.value === undefined && run?.state === 'planned') run.state = 'over';
      // A plan from a run that was cancelled has no effect, even if the run has not heard of that yet (H120).
      if (operation.value === undefined || run?.state !== 'cancelled') write(operation, run?.state === 'planned');
    };
    return fn(maps, jobPlanner(hasSchedules ? change : refuseJob, { warn, tokenOf: (id) => runOf(id)?.token }));
  };
}

/** Nothing would run the job. */
function refuseJob(): never {
  const remedy = 'to plan or cancel a job, start this process with schedules: true, and leave the flag schedules on';
  throw new InvalidError('schedules', false, remedy);
}
