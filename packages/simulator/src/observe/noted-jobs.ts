import type { ApplyContext } from '@paxakos/core/contracts';

/**
 * Returns a context with the `plan` and `cancel` that the handlers of a member module expect. They only add their calls to `notes`, which must
 * be the same on all nodes. A state from `coordinated` replaces both, and stores the jobs.
 */
export function notingJobs(context: ApplyContext<never>, notes: string[]): ApplyContext<never> {
  const jobs = {
    plan: (...given: unknown[]): void => void notes.push(`plan ${JSON.stringify(given)}`),
    cancel: (...given: unknown[]): void => void notes.push(`cancel ${JSON.stringify(given)}`),
  };
  return Object.assign(jobs, context);
}
