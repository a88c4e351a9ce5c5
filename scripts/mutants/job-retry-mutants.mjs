// Bugs in `runNow`, in named waits, and in the changes of many jobs. A change can end with words from the title of the test that finds it.
import { mutantsOf } from './mutants-of.mjs';

const retries = ['schedules', 'campaigns/job-retries'];

export const jobRetryMutants = [
  ...mutantsOf(
    'packages/schedules/src/runs/run-arguments.ts',
    [
      [
        'H111 jitter repeats a run that must not be retried',
        "policy.failed !== 'retry'))",
        'false))',
        'whether a retry follows',
      ],
    ],
    ['schedules', 'campaigns/job-errors'],
  ),
  ...mutantsOf(
    'packages/schedules/src/jobs/run-now.ts',
    [
      [
        'H120 steering: runNow revives a cancelled job',
        'rewritten(job, head)',
        '{ ...rewritten(job, head), version: undefined }',
        'revives',
      ],
      [
        'H121 steering: runNow moves a job whose date has passed',
        '(dueAtOf(head) ?? now) <= now',
        'dueAtOf(head) === undefined',
        'order of the calls',
      ],
      [
        'H121 steering: runNow moves a job that has joined',
        '(head.at ?? 0) <= enqueuedAt(head, now)',
        'enqueuedAt(head, now) < 0',
        'is ahead',
      ],
    ],
    retries,
  ),
  ...mutantsOf(
    'packages/schedules/src/jobs/run-now.ts',
    [['H121 steering: calls of runNow overtake each other', '[reading, this.#sent]', '[reading]']],
    ['schedules', 'run-now'],
  ),
  ...mutantsOf(
    'packages/schedules/src/runs/job-call.ts',
    [['H121 steering: a named wait ends early', '.latest()', '.estimate().reached', 'end of the run']],
    retries,
  ),
  ...mutantsOf(
    'packages/schedules/src/record/tick-transitions.ts',
    [['H121 steering: a tick skips its named wait', 'run.waitMs ?? ', '', 'a tick waits']],
    retries,
  ),
  ...mutantsOf(
    'packages/schedules/src/jobs/job-group.ts',
    [['H121 steering: a late plan hides a dated job', 'else passed.add(next);', 'else break;', 'commits late']],
    ['schedules', 'campaigns/job-groups'],
  ),
  ...mutantsOf(
    'packages/schedules/src/jobs/job-calls.ts',
    [['H111 a bulk run-now takes a job with a later date', 'onlyRetry && headIn', 'false && headIn', 'run-now-all']],
    ['admin', 'faults/actions'],
  ),
  ...mutantsOf(
    'packages/schedules/src/jobs/job-calls.ts',
    [['H133 a change ignores the version of its job', 'options.if === job?.version', 'true', 'planned anew']],
    ['schedules', 'campaigns/job-operations'],
  ),
  ...mutantsOf(
    'packages/admin/src/routes/job-batches.ts',
    [['H121 steering: cancel-all starts a job', 'jobs.slice(1).reverse()', 'jobs.slice(0)', 'cancel-all']],
    ['admin', 'faults/actions'],
  ),
];
