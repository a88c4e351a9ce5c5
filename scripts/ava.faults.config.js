import { slowConcurrency } from '../ava.base.js';
import base from './ava.config.js';

export default { ...base, files: ['test/faults/**/*.test.mjs'], concurrency: slowConcurrency };
