// A job that a handler plans cannot be checked in advance, because it is unknown until its entry has committed. So the member reacts afterwards.

import type { DecorationProblem } from '@paxakos/core/contracts';
import type { InternalHost } from '@paxakos/core/internal';
import { currentState } from '../state/combined/coordinated.ts';
import { type HandlerJobs, invalidKind } from '../state/combined/handler-jobs.ts';

/** Warns if a job that one of the application's handlers has planned cannot run (H112). */
export function watchHandlerJobs(host: InternalHost, hasSchedules: boolean): void {
  const warn = (reason: string): void => host.reportTrouble({ type: 'warning', reason });
  let jobs: HandlerJobs | undefined;

  const problem = (): DecorationProblem | undefined => {
    if (hasSchedules || jobs?.hasPlanned !== true) return undefined;
    const message = 'a handler has planned a job, but this member has no schedules to run it';
    return { code: 'workOverdue', message, remedy: 'start it with schedules: true', isTolerated: true };
  };

  const onFirst = (): void => {
    const found = problem();
    if (found !== undefined) warn(`${found.message}: ${found.remedy}`);
  };

  const follow = (): void => {
    jobs = currentState(host)?.handlerJobs;
    if (jobs === undefined) return;
    // Defer these callbacks, because no listener may see the state in the middle of an entry.
    jobs.onFirst = () => void Promise.resolve().then(onFirst);
    jobs.onInvalid = ({ message }) =>
      void Promise.resolve(`a handler's job is invalid, see "paxakos jobs list ${invalidKind}": ${message}`).then(warn);
    jobs.onFirst();
  };
  for (const type of ['init', 'install'] as const) host.onEvent(type, follow);
  host.problems?.add(problem);
}
