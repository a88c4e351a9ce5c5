// Bugs in the stops, the bursts, the errors and the pauses of jobs. Each change ends with words from the title of the test that finds it.
import { mutantsOf } from './mutants-of.mjs';

const of = (file, tests, ...changes) => mutantsOf(`packages/${file}.ts`, changes, ['schedules', `campaigns/${tests}`]);
const inLog = (file, ...changes) =>
  mutantsOf(`packages/coordination/src/state/${file}.ts`, changes, ['coordination', 'job-runs']);

export const jobStopMutants = [
  ...of(
    'schedules/src/runs/job-call',
    'job-stops',
    [
      'H111 a stop passes for a crash',
      "if (lock === this.#lock) this.#giveUpAfter('stop', endMs);",
      'void lock;',
      'two deployments',
    ],
    [
      'H111 the error of a job that obeys a stop hides the stop',
      'if (!this.#isStopped)',
      'if (Number(1))',
      'use up the attempts',
    ],
    [
      'H111 handle ends before its job',
      "this.#lockEnd !== 'revoked' && !Number",
      'false && !Number',
      'handle waits for a job',
    ],
  ),
  ...mutantsOf(
    'packages/decorations/leaser/src/session/lease-handle.ts',
    [['H111 a holder without a grace waits for the grace of another', ' || this.#call.onGraceEnd !== undefined', '']],
    ['decorations/leaser', 'leaser'],
  ),
  ...of('decorations/leaser/src/leaser', 'job-stops', [
    'H111 a stop cuts a long grace short',
    '2 * longGraceMsMax',
    'longGraceMsMax / 30',
    'an hour',
  ]),
  ...of('schedules/src/jobs/job-record', 'job-stops', [
    'H111 a stop helps to make a job a suspect',
    'last.attempt - stops >= 2',
    'last.attempt + 0 * stops >= 2',
    'one crash',
  ]),
  ...of(
    'schedules/src/jobs/handle-loop',
    'job-stops',
    [
      'H111 suspects that wait keep new jobs out',
      '2 * concurrency + this.#quarantined.size',
      '2 * concurrency',
      'suspects that wait',
    ],
    [
      'H111 a process collects all suspects',
      'this.#quarantined.size >= quarantinedMax',
      'this.#quarantined.size >= quarantinedMax * 9',
      'suspects that wait',
    ],
    [
      'H111 a suspect exceeds the concurrency',
      'if (this.#active.size >= this.handling.concurrency) return false;',
      '',
      'suspects that wait',
    ],
  ),
  ...of(
    'schedules/src/jobs/job-attempt',
    'job-stops',
    [
      'H111 a new plan waits for the turn of its suspect',
      'this.#waiting?.abort(null);',
      'void this.#waiting;',
      'suspects that wait',
    ],
    [
      'H111 the blocks of handlers with a schema add up',
      'slicer.take(() => call(checked))',
      'call(checked)',
      'timers run',
    ],
  ),
  ...of('schedules/src/jobs/handler-time-slicer', 'job-stops', [
    'H111 the blocks of handlers add up',
    'const sliceMs = 50;',
    'const sliceMs = 50_000;',
    'timers run',
  ]),
  ...of('schedules/src/runs/error-text', 'job-errors', [
    'H111 a stored error exceeds its size',
    ' && bytesOf(text) <= bytesMax',
    '',
    'its size',
  ]),
  ...of('schedules/src/jobs/job-attempt', 'error-quota', [
    'H111 long errors fill the quota of jobs',
    'isNearLimit ? briefEnd(end)',
    'isNearLimit && false ? briefEnd(end)',
    '500 long errors',
  ]),
  ...of(
    'schedules/src/jobs/job-index',
    'error-quota',
    [
      'H111 a running job misses that the limit is near',
      '&& !wasNearLimit)',
      '&& !wasNearLimit && false)',
      'another kind',
    ],
    [
      'H111 long errors have no share',
      '(this.#maps, this.#longErrorBytes)',
      '(this.#maps, 0 * this.#longErrorBytes)',
      'an eighth',
    ],
  ),
  ...of('schedules/src/record/schedule-store', 'error-quota', [
    'H111 a long error keeps a full quota from recording a run',
    'briefEnd(record.last, errorBytes)',
    'briefEnd(record.last, errorBytes * 100)',
    'filled during the run',
  ]),
  ...mutantsOf(
    'packages/core/src/plugin-kit/thrown-fields.ts',
    [
      ['H111 a thrown object shows a field that is named like a secret', 'secretName.test(name) || ', ''],
      ['H111 a thrown object shows a value that looks like a secret', '!secretValue.test(value)', 'true'],
      ['H111 a thrown object shows the secrets in a field with JSON', '|[{=@]', ''],
    ],
    ['core', 'plugin-kit/causes'],
  ),
  ...mutantsOf(
    'packages/decorations/logging/src/problem-log.ts',
    [['H111 a logger gets a thrown object with its credentials', 'loggedError(err)', 'err', 'a failed job']],
    ['paxakos', 'faults/everyday-calls'],
  ),
  ...of('coordination/src/shared/fresh-reads', 'job-pauses', [
    'H111 resume joins an earlier reading of the time',
    'next ??= current?.then(begin, fail);',
    'if (current) return current.catch(fail);',
    'no tick of the pause',
  ]),
  ...of('coordination/src/shared/member-clocks', 'job-pauses', [
    'H111 a member answers with an earlier reading of the time',
    'freshReads(() => this.#read())',
    '((last?: Promise<ClusterTime>) => () => (last ??= this.#read().finally(() => (last = undefined))))(void freshReads)',
    'another client',
  ]),
  ...of('schedules/src/jobs/job-view', 'job-pauses', [
    'H111 a member offers the jobs of a paused kind',
    '|| this.#paused.has(kind))',
    '|| this.#paused.has(""))',
    'stores plans',
  ]),
  ...of('coordination/src/state/entries/map-batch', 'job-pauses'),
  ...of('coordination/src/maps/member/map-guard', 'job-pauses', [
    'H111 the right to one kind pauses another',
    '{step.name}',
    "{'mail'}",
    'rights',
  ]),
  ...inLog('jobs/job-kinds', ['H121 a snapshot forgets the pauses', '[...this.paused]', '[]']),
  ...inLog(
    'table/job-table',
    ['H121 a run begins during a pause', '.run !== undefined', '.run === null'],
    ['H121 a pause refuses the end of a run', '.run !== undefined', ' !== undefined'],
    ['H121 a start ignores its further conditions', '[...call.conditions, {', '[{'],
  ),
];
