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
];
