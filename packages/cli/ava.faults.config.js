import { faults } from '../../ava.base.js';

// One demonstration keeps four processes busy, so running several at once saves no time.
export default { ...faults, concurrency: 1 };
