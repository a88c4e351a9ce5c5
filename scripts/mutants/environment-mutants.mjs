import { mutantsOf } from './mutants-of.mjs';

export const environmentMutants = [
  ...mutantsOf(
    'packages/paxakos/src/environment/cluster-from-environment.ts',
    [['H104 a process without PAXAKOS_ID runs alone', 'clusterFlags.some(', 'clusterFlags.slice(0, 1).some(']],
    ['paxakos', 'cluster-from-environment'],
  ),
  ...mutantsOf(
    'packages/paxakos/src/environment/cluster-settings.ts',
    [['H104 a JSON array counts as a list of ids', '({ id }) => leftover.test(id)', "({ id }) => id === ''"]],
    ['paxakos', 'cluster-from-environment'],
  ),
  ...mutantsOf(
    'packages/core/src/node/founding/first-state.ts',
    [
      ['H61 different first states found a cluster', 'undefined) this.#refuse(', 'null) this.#refuse('],
      ['H61 two nodes that join vouch for each other', '||= sender.cluster !== undefined', '= true'],
      ['H61 a node that joins applies the log to any first state', 'if (this.#isOfCluster ||', 'if (true ||'],
      ['H61 a node vouches for a first state that it has not used', "'founded' && this.#isOfCluster", "'founded'"],
    ],
    ['paxakos', 'first-states'],
  ),
  ...mutantsOf(
    'packages/core/src/protocol/identity/founder.ts',
    [['H116 a founder does not wait for the survey', 'settings.mayFound?.() !== false', 'true']],
    ['paxakos', 'faults/one-cluster'],
  ),
  ...mutantsOf(
    'packages/paxakos/src/bus/start-once.ts',
    [['H116 a process starts one node twice', 'some(isRival)', 'some((twin) => isRival(twin) && false)']],
    ['paxakos', 'faults/one-cluster'],
  ),
];
