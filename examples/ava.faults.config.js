import { faults } from '../ava.base.js';

// One file runs 50 processes, beside which the programs of another file can take a minute to start.
export default { ...faults, concurrency: 1 };
