// Bugs that break a guarantee of planned jobs. Each group names the tests that must find them.
import { mutantsOf } from './mutants-of.mjs';

const of = (file, tests, ...changes) => mutantsOf(`packages/${file}.ts`, changes, ['schedules', `campaigns/${tests}`]);

export const jobMutants = [
  ...mutantsOf(
    'packages/schedules/src/jobs/handle-loop.ts',
    [
      [
        'H121 an answer about an earlier attempt ends a later one',
        'asked.get(key)?.',
        '(asked && this.#attempts).get(key)?.',
        'again and again',
      ],
      [
        'H121 a run from the reserve misses its cancellation',
        'else this.#whenBusy(this.wake);',
        '',
        'from the reserve',
      ],
    ],
    ['schedules', 'campaigns/job-sharing'],
  ),
  ...mutantsOf(
    'packages/schedules/src/jobs/job-index.ts',
    [['H120 a new plan hides a cancellation', 'this.#deleted.set(id, plan);', 'void plan;', 'at once']],
    ['schedules', 'campaigns/job-problems'],
  ),
  ...of(
    'schedules/src/jobs/job-attempt',
    'jobs',
    ['H111 the success of an old run deletes a new plan', '?.plan === this.#plan', ''],
    ['H111 a cancelled job is not aborted', 'by === this.#own?.token', 'true'],
    [
      'H111 a job that kills its process takes the others along',
      'isSuspect(this.#head) ?',
      'isSuspect({ format: 1 }) ?',
    ],
  ),
  ...of('schedules/src/jobs/job-dispatcher', 'jobs', [
    'H111 nobody repeats the job of a dead process',
    'if (isShared) this.#checkWithin(sharedMs);',
    'void [isShared, sharedMs];',
  ]),
  ...of('schedules/src/jobs/timeline', 'jobs', [
    'H111 a job runs before its date',
    'row[1] <= this.#now',
    'row[1] <= this.#now + 5_000',
  ]),
  ...of('schedules/src/jobs/due-order', 'job-retries', [
    'H111 a due retry goes behind the backlog',
    '[id, at, version, dueAt]',
    '[id, dueAt + 0 * at, version, dueAt]',
    'by its at',
  ]),
  ...of('schedules/src/jobs/job-calls', 'job-conditions', [
    'H111 a plan with if absent replaces a job',
    '{ version: 0, value }',
    '{ value }',
  ]),
  ...of('schedules/src/jobs/job-calls', 'job-conditions', [
    'H133 a cancellation hits the plan of someone else',
    'origin > (unlessPlannedAfter ?? origin)',
    'origin < 0',
  ]),
  ...of('coordination/src/maps/transactions/with-jobs', 'job-conditions', [
    'H120 a transaction with if absent revives a cancelled job',
    "run?.state === 'cancelled') return false;",
    "run?.state === 'cancelled' && !ifAbsent) return false;",
  ]),
  ...mutantsOf(
    'packages/coordination/src/state/entries/job-value.ts',
    [
      [
        'H111 a new head loses the data of a job of 0.11',
        'joined(value.subarray(from, to), emptyBody)',
        'value.slice(to, from)',
      ],
      ['H111 a quote in the data ends it', 'if (value[at] === backslash) at += 1;', 'void backslash;'],
    ],
    ['coordination', 'job-runs'],
  ),
  ...mutantsOf(
    'packages/coordination/src/maps/member/batch-format.ts',
    [['H41 jobs pass the gate of formats', 'host.allowsNextFormat() ?', 'host ?']],
    ['paxakos', 'handler-jobs'],
  ),
  ...mutantsOf(
    'packages/coordination/src/maps/member/map-guard.ts',
    [['H41 a client raises the format of the maps', 'version <= format ?', 'format > 0 || format < 1 ?']],
    ['coordination', 'client-guard'],
  ),
  ...of(
    'schedules/src/jobs/handle-loop',
    'jobs',
    ['H111 a process exceeds its concurrency', 'concurrency - this.#active.size', 'concurrency'],
    ['H111 an outage loses the success of a job', 'while (!this.isEnding)', 'while (false)'],
  ),
  ...of('schedules/src/reports/overdue-work', 'job-operations', [
    'H111 health tells a client the names that authorize hides',
    'hidesNames(host)',
    'false',
  ]),
  ...of('coordination/src/state/entries/map-batch', 'job-operations'),
  ...mutantsOf(
    'packages/coordination/src/state/table/map-quotas.ts',
    [
      ['H111 finished dates crowd out schedules', 'hasTtl && map === schedulesMap', 'false'],
      ['H111 a job cannot start in a full room', 'bytes <= runBytesMax', 'false'],
    ],
    ['coordination', 'job-room'],
  ),
  ...mutantsOf(
    'packages/schedules/src/jobs/job-calls.ts',
    [['H120 a plan revives a cancelled job', "enclosing?.state === 'over' ?", "enclosing?.state !== 'cancelled' ?"]],
    ['schedules', 'campaigns/job-problems'],
  ),
  ...mutantsOf(
    'packages/coordination/src/maps/transactions/with-jobs.ts',
    [['H120 a transaction revives a cancelled job', "'absent' : 'present')", "'absent' : undefined)"]],
    ['schedules', 'campaigns/job-problems'],
  ),
  ...mutantsOf(
    'packages/coordination/src/state/jobs/job-runs.ts',
    [
      ['H121 a moved job runs beside its old run', 'this.tokenOf(key) === undefined && ', ''],
      ['H121 a job runs beside a handler of 0.5', ' && this.#leases.holderOf(jobLockOf(key)) === undefined', ''],
      ['H121 a run begins under a lost lock', 'claim?.token !== holder', 'claim === undefined'],
      ['H121 a run begins under a revoked lock', ' || claim.revocation !== undefined', ''],
      ['H121 a late end removes a later run', ' && (token === 0 || run[3] === token)', ' && token >= 0'],
      ['H121 a snapshot forgets the runs', 'return [...this.#runs.values()];', 'return [];'],
    ],
    ['coordination', 'job-runs'],
  ),
  ...mutantsOf(
    'packages/coordination/src/state/table/job-table.ts',
    [
      [
        'H121 a run begins for another version',
        '[...call.conditions, { map: jobsMap, key, version }];',
        'call.conditions;',
      ],
      ['H121 a moved job waits for ever', " || outcome.type === 'conflict') this.runs", ') this.runs'],
      [
        'H112 a job shifts the tokens of locks',
        'const token = runs.nextToken();',
        'const token = start.version && runs.nextToken();',
      ],
    ],
    ['coordination', 'job-runs'],
  ),
  ...of('schedules/src/jobs/shared-lock', 'job-sharing', [
    'H121 a claim in doubt blocks its job',
    'this.#token = 0;',
    '',
  ]),
  ...mutantsOf(
    'packages/coordination/src/state/items/key-page.ts',
    [
      [
        'H102 a page reuses memory that a snapshot has',
        'if (!this.#isShared) recycle(source);',
        'recycle(new Uint8Array(source.buffer));',
      ],
    ],
    ['coordination', 'page-memory'],
  ),
  ...mutantsOf(
    'packages/core/src/node/snapshots/snapshots.ts',
    [
      ['H103 writes starve a snapshot', 'const paceFactor = 8;', 'const paceFactor = 0;'],
      ['H103 a sole member with a long log never waits for a snapshot', 'const livesMax = 2;', 'const livesMax = 99;'],
    ],
    ['core', 'node/short-lives'],
  ),
  ...of('schedules/src/jobs/job-dispatcher', 'idle-workers', [
    'H135 a job waits for the dead worker that knew its date',
    'nextAt - now + hedgeMs',
    '3_600_000',
  ]),
];
