// Bugs that part a job from its change, or that hide such a loss. Each group names the tests that must find them.
import { mutantsOf } from './mutants-of.mjs';

const handlers = ['paxakos', 'handler-jobs'];
const edits = ['paxakos', 'faults/edited-jobs'];
const simulation = ['../tests/integration', 'campaigns/transactions'];
const of = (file, tests, changes) =>
  mutantsOf(
    `packages/${file.replace('/', '/src/')}.ts`,
    changes.map(([title, ...rest]) => [`H112 ${title}`, ...rest]),
    tests,
  );

export const handlerJobMutants = [
  ...of('coordination/state/combined/handler-jobs', simulation, [
    ['a later entry repeats the jobs of a handler', 'this.#operations = [];', ''],
    ['a handler loses its job', 'changeJobs(this.#operations,', 'changeJobs(this.#operations.slice(1),'],
  ]),
  ...of('coordination/maps/transactions/with-jobs', simulation, [
    ['a transaction commits without its job', 'jobPlanner(change,', 'jobPlanner(() => Boolean(change),'],
  ]),
  ...of(
    'coordination/maps/calls/job-writer',
    ['schedules', 'campaigns/jobs'],
    [
      [
        'a run revives a job that has ended',
        'commit({ conditions, operations,',
        'commit({ conditions: conditions.slice(1), operations,',
        'stays away',
      ],
    ],
  ),
  ...of('schedules/jobs/job-attempt', simulation, [
    ['a job ends without a successful run', "if (end.outcome === 'succeeded')", "if (end.outcome !== 'interrupted')"],
  ]),
  ...of('coordination/application-state/handler-job-format', handlers, [
    ['an entry commits under the narrow limits after an outage', "throw withEffect(error, 'none');", 'return;'],
  ]),
  ...of('coordination/state/combined/handler-jobs', handlers, [
    ['an invalid job stops the members', "'PAXAKOS_INVALID'", "'PAXAKOS_UPGRADE'"],
    ['an invalid job leaves no record', 'this.#operations.push(failedPlan(', 'void (failedPlan('],
    ['a late plan is lost', '      this.#isApplying = false;', ''],
  ]),
  ...of('coordination/state/table/job-table', handlers, [
    ['one more job in a replay revives finished ones', 'Math.min(round, roundMax)', 'Math.min(round, roundMax, 0)'],
  ]),
  ...of('coordination/state/table/map-table', handlers, [
    [
      'a job shifts the versions of other keys',
      'const items = this.#itemsOf(jobsMap);',
      'const items = (++this.#version, this.#itemsOf(jobsMap));',
    ],
  ]),
  ...of('paxakos/edits/value-digest', edits, [
    ['an edit of a job passes', 'mixed(digest, digestOf(call))', 'mixed(digest, digestOf(typeof call))'],
  ]),
];
