// Only the end-to-end tests import this package. Users run it as a program, so semantic versioning does not cover these exports.
export { runCli } from './cli/run-cli.ts';
export type { Acknowledgement } from './demo/acknowledged-operations.ts';
export type { Answer } from './demo/node/answer.ts';
export type { NodeStatus } from './demo/node/node-status.ts';
export type { NodeReport } from './demo/node/run-node.ts';
export { NodeClient } from './demo/node-client.ts';
export { verifyStates } from './demo/verification-report.ts';
