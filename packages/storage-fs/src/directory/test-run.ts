/** The variables that node:test, Vitest and Jest set at run time. `CI` and `NODE_ENV` prove nothing, because images keep them from their build. */
const variables = ['NODE_TEST_CONTEXT', 'VITEST', 'JEST_WORKER_ID'];

/** Returns true under node:test, Vitest, Jest or `npm test`. Such a process founds clusters that are meant to be thrown away. */
export function isTestRun(): boolean {
  return /^test(:|$)/.test(process.env['npm_lifecycle_event'] ?? '') || variables.some((name) => process.env[name]);
}
