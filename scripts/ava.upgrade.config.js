import { slowConcurrency } from '../ava.base.js';
import base from './ava.config.js';

export default { ...base, files: ['test/upgrade/**/*.test.mjs'], concurrency: slowConcurrency };
