// Bugs in the order and the exclusion of groups of jobs. A change can end with words from the title of the test that finds it.
import { mutantsOf } from './mutants-of.mjs';

const simulation = ['../tests/integration', 'campaigns/transactions'];
const cluster = ['schedules', 'campaigns/job-groups'];
const log = ['coordination', 'job-runs'];
const of = (file, tests, ...changes) =>
  mutantsOf(
    `packages/${file.replace('/', '/src/')}.ts`,
    changes.map(([title, ...rest]) => [`H121 groups: ${title}`, ...rest]),
    tests,
  );

export const jobGroupMutants = [
  ...of('schedules/jobs/job-group', simulation, [
    'the last job overtakes',
    'this.#merged().next().value',
    'this.#merged().toArray().at(-1)',
  ]),
  ...of('schedules/jobs/job-record', simulation, [
    'a retry is overtaken',
    'Object.assign({}, holding(head),',
    'Object.assign({}, head,',
  ]),
  ...of(
    'coordination/state/table/job-table',
    log,
    ['the log admits a second run', ' && !runs.hasRunIn(group)', ''],
    ['the log lets an old offer overtake', 'holds?.admits(key, group) && ', ''],
    ['a replay refuses a start', 'groupIdOf(key, value)', 'groupIdOf(key, this.get(key)?.value ?? value)'],
    ['a hold never ends', 'this.kinds.holds.free(key);', 'void key;'],
    ['a failure ends the hold', ' && this.#groupFieldsOf(value).holdsGroup !== true', ''],
  ),
  ...of('coordination/state/jobs/job-kinds', log, [
    'a snapshot loses the holds',
    'GroupHolds(frozen?.holds)',
    'GroupHolds()',
  ]),
  ...of('coordination/state/jobs/job-runs', log, [
    'a dead run hides the living one',
    ' && this.#byGroup.get(run[4]) === run',
    '',
  ]),
  ...of(
    'coordination/state/combined/handler-jobs',
    ['coordination', 'handler-job-formats'],
    ['the group of a handler leaves the state in an older format', '? kindsVersion :', '? jobsVersion :'],
  ),
  ...of('coordination/maps/transactions/map-transaction', cluster, [
    'a second plan in a transaction keeps the first place',
    'this.#operations.delete(id);',
    'void id;',
    'one job at a time',
  ]),
  ...of('schedules/jobs/job-calls', cluster, [
    'retry loses the place',
    'holding({',
    '(holding && Object)({',
    'through restarts',
  ]),
  ...of('schedules/jobs/job-attempt', cluster, [
    'a job whose handler was never called loses its place',
    'holding(this.#head)',
    '(holding && Object)(this.#head)',
    'lock expires',
  ]),
  ...of(
    'schedules/jobs/job-group',
    cluster,
    ['a date holds its group', 'at > plannedAt', 'at < -1', 'at its date'],
    ['a restore forgets the time of a plan', 'plannedAt ?? now', '(plannedAt, now)', 'at its date'],
    ['a wrong clock holds a group', 'now + aheadMsMax', 'now + 1e6 * aheadMsMax', 'wrong clocks'],
  ),
  ...of('schedules/schedules-recipe', cluster, [
    'the wrong clock of a member counts',
    'new JobIndex(context, clock,',
    'new JobIndex(context, new CorrectedClock(context.clock, memberClocksOf(host)),',
    'is wrong by',
  ]),
  ...of('schedules/jobs/group-round-robin', cluster, [
    'a job starts early',
    'dueAt !== undefined && dueAt > now) nextAt',
    'dueAt !== undefined && dueAt < 0) nextAt',
    'start early',
  ]),
];
