// Bugs that break a guarantee of queries, or let a new type of entry reach older code. Each group names the tests that must find them.
import { mutantsOf } from './mutants-of.mjs';

const of = (file, tests, changes) =>
  mutantsOf(`packages/coordination/src/application-state/${file}.ts`, changes, ['paxakos', tests]);
const ofReplica = (file, changes) =>
  mutantsOf(`packages/paxakos/src/replica/${file}.ts`, changes, ['paxakos', 'faults/replica-member']);

export const memberMutants = [
  ...of('query-calls', 'queries', [
    ['P12 a query is stale by default', "mode = 'linearizable' } = options", "mode = 'stale' } = options"],
    ['P12 a watch begins with a stale result', 'isLinearizable: message.last === undefined', 'isLinearizable: false'],
  ]),
  ...mutantsOf(
    'packages/link/src/member/query-runner.ts',
    [['P12 a watch goes back after an ejection', 'round < seenRound', 'round < 0', 'never goes back']],
    ['paxakos', 'queries'],
  ),
  ...of('serve-queries', 'queries', [
    ['P13 a client runs a query that authorize refuses', 'await caller.demand([{', 'void caller, ([{'],
  ]),
  ...of('mutation-trial', 'faults/entrances', [
    ['H102 a query changes the state of its member', 'run(copy),', 'run(state),', 'a faulty query'],
  ]),
  ...of('type-gate', 'new-entry-types', [
    ['H85 a new type does not wait for older members', 'older.length > 0', 'older.length > 99'],
    ['H85 older code thaws a state with a newer type', 'types?.includes(type) === false', 'type === undefined'],
    ['H85 a type is used before it is recorded', '  await record(type);', '  void record;'],
    ['H85 a new type does not wait for a member without a state', '&& !state.isOwnUsed', '&& state.isOwnUsed'],
    [
      'H85 an entry overtakes one that waits for its type',
      'options,\n            value:',
      'options: { ordered: false },\n value:',
    ],
  ]),
  ...of('peer-types', 'new-entry-types', [
    ['H85 a new type passes a member that is known to lack it', '?.includes(type) === false', '?.length === -1'],
  ]),
  ...mutantsOf(
    'packages/paxakos/src/member/define-member.ts',
    [['H85 a hand-written apply gets every type', 'types.length > 0', 'types.length > 99']],
    ['paxakos', 'new-entry-types'],
  ),
  ...ofReplica('hosting/host-member', [
    [
      'H100 an outdated host keeps the directory',
      "if (node.status !== 'outdated') return",
      "if (node.id !== '') return",
      'its module lacks',
    ],
  ]),
  ...ofReplica('machine-bus', [
    [
      'P13 a process on the bus passes for a replica',
      'this.#isTrusted ? screened',
      '!this.#isTrusted ? screened',
      'as proven',
    ],
  ]),
  ...ofReplica('local-proof', [
    [
      'P13 every client counts as a proven replica',
      'isReplica({ id: request.client })',
      'isReplica !== undefined',
      'as proven',
    ],
  ]),
];
