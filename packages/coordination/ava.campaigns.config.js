export { campaigns as default } from '../../ava.base.js';
