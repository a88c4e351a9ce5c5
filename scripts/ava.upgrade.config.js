import { uncompiled } from '../ava.base.js';

export default uncompiled('upgrade');
