import { uncompiled } from '../ava.base.js';

// The first result comes only after the whole site is built.
export default { ...uncompiled('browser'), timeout: '30m' };
