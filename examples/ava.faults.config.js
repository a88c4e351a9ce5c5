import { faults } from '../ava.base.js';

// The files that take longest begin first, so that none of them runs alone at the end.
const longest = ['client-programs', 'bank-pm2', 'kubernetes-guide', 'udp-transport', 'job-speaks', 'replicas'];
const rankOf = (path) => longest.toReversed().findIndex((name) => path.includes(`/${name}.test.`));

export default { ...faults, sortTestFiles: (one, other) => rankOf(other) - rankOf(one) };
