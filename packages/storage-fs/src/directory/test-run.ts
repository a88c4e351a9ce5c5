/** The variables that node:test, Vitest, Jest and the common CI services set. */
const variables = [
  'NODE_TEST_CONTEXT',
  'VITEST',
  'JEST_WORKER_ID',
  'GITHUB_ACTIONS',
  'GITLAB_CI',
  'JENKINS_URL',
  'BUILDKITE',
  'CIRCLECI',
  'TF_BUILD',
  'TEAMCITY_VERSION',
];

/** Returns true if a test or a CI job has started this process. Such a process founds clusters that are meant to be thrown away. */
export function isTestRun(): boolean {
  const { CI = '', NODE_ENV, npm_lifecycle_event: script = '' } = process.env;
  // Many production images keep `CI=true` from their build.
  const isCi = !['', 'false', '0'].includes(CI) && NODE_ENV !== 'production';
  return isCi || NODE_ENV === 'test' || /^test(:|$)/.test(script) || variables.some((name) => process.env[name]);
}
