// Bugs in the reports about aborted runs, and in the counts of a backlog.
import { mutantsOf } from './mutants-of.mjs';

const of = (file, test, ...changes) =>
  mutantsOf(
    `packages/schedules/src/${file}.ts`,
    changes.map(([title, ...rest]) => [`H111 ${title}`, ...rest]),
    ['schedules', `campaigns/${test}`],
  );

export const abortedRunMutants = [
  ...of(
    'runs/job-call',
    'aborted-runs',
    [
      'a run that returns after the abort succeeds',
      'signal.isTaken || this.#hasCheckThrown',
      'false',
      'returns because of a stop',
    ],
    [
      'a run that swallows the error of check() succeeds',
      ' || this.#hasCheckThrown',
      '',
      'cannot have seen that abort',
    ],
    [
      'the signal of a finished run is aborted',
      '      this.#unwatchLock();\n      signal.close();\n',
      '',
      'is never aborted',
    ],
    ['a run without its lock goes on unseen', 'this.#beatAt >= this.#abandonAt', 'false', 'goes on after a lost lock'],
    ['an abandoned run stays a problem', '      forget();\n', '', 'goes on after a withdrawal'],
  ),
  ...of('runs/job-call', 'job-stops', [
    'a run is repeated while it outlasts a stop',
    'this.#isStopped && !this.#hasEnded',
    'false',
    'is not repeated',
  ]),
  ...of('reports/overdue-work', 'schedule-clocks', [
    'a wrong clock calls work overdue',
    'if (time.isStale)',
    'if (false)',
    'two hours ahead',
  ]),
  ...of('reports/hanging-runs', 'aborted-runs', [
    'a run that may finish hangs unseen after a cancellation',
    '!run.isCancelled && ',
    '',
    'may finish',
  ]),
  ...of('jobs/job-view', 'aborted-runs', [
    'a restarted member reports a run that may finish',
    'lock.endsWith(finishingSuffix)',
    'false',
    'starts after the new plan',
  ]),
  ...of('jobs/job-index', 'aborted-runs', [
    'the run of the last job hangs unseen after a restart',
    ' + (maps.runs?.freeze().length ?? 0)',
    '',
    'cancellation of the last job',
  ]),
  ...of('jobs/job-backlog', 'job-backlog', [
    'the jobs behind a backoff count as due',
    'isBackingOff ? size : counts.futureCount',
    'counts.futureCount',
  ]),
];
