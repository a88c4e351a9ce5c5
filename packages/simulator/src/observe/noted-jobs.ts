import type { ApplyContext } from '@paxakos/core/contracts';

/**
 * Returns `context` with the functions `plan` and `cancel`, with which the handlers of a member module schedule and cancel jobs. Here, these
 * functions only record each call in `notes`, so that a checker can verify that all nodes make the same calls. A state from `coordinated` replaces
 * both functions with its own, which store the jobs.
 */
export function notingJobs(context: ApplyContext<never>, notes: string[]): ApplyContext<never> {
  const jobs = {
    plan: (...given: unknown[]): void => void notes.push(`plan ${JSON.stringify(given)}`),
    cancel: (...given: unknown[]): void => void notes.push(`cancel ${JSON.stringify(given)}`),
  };
  return Object.assign(jobs, context);
}
