import base from '../../ava.base.js';

const isLong = (path) => Number(/conformance|communicator/.test(path));

export default { ...base, concurrency: 2, sortTestFiles: (a, b) => isLong(b) - isLong(a) };
