// Bugs that break a guarantee of planned jobs. Each group names the tests that must find them.
import { mutantsOf } from './mutants-of.mjs';

const of = (file, tests, ...changes) => mutantsOf(`packages/${file}.ts`, changes, ['schedules', `campaigns/${tests}`]);

export const jobMutants = [
  ...of(
    'schedules/src/jobs/job-attempt',
    'jobs',
    ['H111 the success of an old run deletes a new plan', '?.plan === this.#plan', ''],
    ['H111 the failure of an old run overwrites a new plan', 'record, { if: version })', 'record)'],
    ['H111 a moved job runs beside its old run', 'take(jobLockOf(this.#id)', 'take(jobLockOf(this.#id + this.#plan)'],
    ['H111 a cancelled job is not aborted', 'by === this.#own?.token', 'true'],
    ['H111 a job that kills its process takes the others along', 'last.attempt < 2', 'true'],
    ['H111 an outage loses the success of a job', 'while (!this.#owner.ending.aborted)', 'while (false)'],
  ),
  ...of('schedules/src/jobs/job-view', 'jobs', [
    'H111 a job runs before its date',
    'job.dueAt > now',
    'job.dueAt > now + 5_000',
  ]),
  ...of(
    'schedules/src/jobs/handle-loop',
    'jobs',
    ['H111 nobody repeats the job of a dead process', 'isShared ? sharedMs : sleepMsMax', 'sleepMsMax'],
    ['H111 a process exceeds its concurrency', 'concurrency - own.length', 'concurrency'],
  ),
  ...of('schedules/src/reports/overdue-work', 'job-operations', [
    'H111 health tells a client the names that authorize hides',
    'clients?.isRestricted',
    'false',
  ]),
  ...of('schedules/src/reports/overdue-work', 'job-operations', [
    'H111 an outage counts as work that nobody takes',
    'clock.now() >= quietUntil',
    'true',
  ]),
  ...of('coordination/src/state/map-batch', 'job-operations', [
    'H111 a job is stored beside an older member',
    'map === jobsMap',
    'false',
  ]),
  ...mutantsOf(
    'packages/coordination/src/state/map-room.ts',
    [
      ['H111 finished dates crowd out schedules', 'hasTtl && map === schedulesMap', 'false'],
      ['H111 a job cannot start in a full room', 'bytes <= runBytesMax', 'false'],
    ],
    ['coordination', 'job-room'],
  ),
  ...mutantsOf(
    'packages/schedules/src/jobs/job-calls.ts',
    [
      [
        'H120 a plan revives a cancelled job',
        "run === undefined || run.state === 'over'",
        "run?.state !== 'cancelled'",
      ],
    ],
    ['schedules', 'campaigns/job-problems'],
  ),
  ...mutantsOf(
    'packages/coordination/src/maps/transactions/with-jobs.ts',
    [['H120 a transaction revives a cancelled job', "write(operation, run?.state === 'planned')", 'write(operation)']],
    ['schedules', 'campaigns/job-problems'],
  ),
];
