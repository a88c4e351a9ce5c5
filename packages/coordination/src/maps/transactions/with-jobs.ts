import { type Clock, InvalidError } from '@paxakos/core/contracts';
import { type EnclosingRun, enclosingLocks } from '../../shared/enclosing-locks.ts';
import type { MapOperation } from '../../state/entries/map-entry.ts';
import { jobPlanner, type PlanRules, type TransactionPlanner } from '../../state/jobs/job-plans.ts';

/** Adds a change of a job. With `needs`, it reads the job, and changes it only if it is absent or present. Returns false if it changes nothing. */
export type WriteJob = (operation: MapOperation, needs?: 'absent' | 'present') => boolean;

/** A transaction's function, as the runner calls it. */
export type TransactionBody<Result> = (maps: never, write: WriteJob) => Result;

/** Returns a function that takes the id of a job. If the present call comes from the handler of that job, the function returns the handler's run. */
export function enclosingRuns(): (id: string) => EnclosingRun | undefined {
  const enclosing = enclosingLocks();
  return (id) => enclosing.find(({ run }) => run?.id === id)?.run;
}

/** Runs a transaction whose function gets `plan` and `cancel`. Only a process with schedules has `rules`. */
export function runWithJobs<Result>(
  fn: (maps: never, jobs: TransactionPlanner) => Result,
  { rules, clock }: { readonly rules: PlanRules | undefined; readonly clock: Clock },
  transact: (body: TransactionBody<Result>) => Promise<Result>,
): Promise<Result> {
  // Pass an invalid `fn` on, so that the runner throws the error.
  if (typeof fn !== 'function') return transact(fn);
  if (rules === undefined) return transact((maps) => fn(maps, { plan: refuseJob, cancel: refuseJob }));
  const runOf = enclosingRuns();
  /** The runs that have cancelled their own jobs in the latest attempt, which is the attempt that commits. */
  let ended: EnclosingRun[] = [];
  const body: TransactionBody<Result> = (maps, write) => {
    ended = [];
    const change = (operation: MapOperation, ifAbsent: boolean): boolean => {
      const run = runOf(operation.key);
      // If a handler plans its own job again after the job was cancelled, the plan must have no effect (H120). If the run does not know of the
      // cancellation yet, the write below depends on the job's existence.
      if (operation.value !== undefined && run?.state === 'cancelled') return false;
      const isOwn = run?.state === 'planned';
      if (!isOwn) return write(operation, ifAbsent ? 'absent' : undefined);
      // The run's job exists, or somebody else has cancelled it.
      if (ifAbsent && !ended.includes(run)) return false;
      if (operation.value !== undefined) run.hasReplanned = true;
      const isWritten = write(operation, ifAbsent ? 'absent' : 'present');
      if (isWritten && operation.value === undefined) ended.push(run);
      return isWritten;
    };
    return fn(maps, jobPlanner(change, { clock, rules, runOf }));
  };
  return transact(body).then((result) => {
    for (const run of ended) run.state = 'over';
    return result;
  });
}

/** Throws for a process without schedules, where nothing would run the job. */
function refuseJob(): never {
  const remedy = 'to plan or cancel a job, start this process with schedules: true, and leave the flag schedules on';
  throw new InvalidError('schedules', false, remedy);
}
