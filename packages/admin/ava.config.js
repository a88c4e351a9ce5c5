export { sharedProcesses as default } from '../../ava.base.js';
