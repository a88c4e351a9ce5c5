export { browser as default } from '../../ava.base.js';
