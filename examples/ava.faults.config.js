import { faults } from '../ava.base.js';

// The files that take longest begin first, so that none of them runs alone at the end.
const longest = ['client-programs', 'bank-pm2', 'kubernetes-guide', 'udp-transport', 'job-speaks', 'replicas'];
const rankOf = (path) => longest.toReversed().findIndex((name) => path.includes(`/${name}.test.`));

// Each file starts only a few programs at a time, and waits for much of its time.
export default { ...faults, concurrency: 2, sortTestFiles: (one, other) => rankOf(other) - rankOf(one) };
