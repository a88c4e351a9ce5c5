// The AVA configuration that all packages share. AVA runs the JavaScript that `tsc` compiled to `build/`.
const base = {
  files: ['test/**/*.test.ts', '!test/{browser,campaigns,faults}/**'],
  typescript: { rewritePaths: { 'src/': 'build/src/', 'test/': 'build/test/' }, compile: false },
  // Processes, not threads: signals, exit codes and native add-ons behave as they do in production.
  workerThreads: false,
  // Simulated clusters spend a tenth of their processor time on a small young generation, and a seventh on optimising functions
  // that the test soon calls no more. Later versions of Node.js refuse the second option.
  nodeArguments: [
    '--max-semi-space-size=32',
    ...(process.version.startsWith('v20.') ? ['--interrupt-budget=300000'] : []),
  ],
  // Ends a run that hangs. Tests bound their own waits, so no machine is slow enough to reach this limit.
  timeout: '10m',
};

export default base;

/** Scenarios in which real brokers, processes and disks fail. */
export const faults = { ...base, files: ['test/faults/**/*.test.ts'], concurrency: 3 };

/** Many seeds of simulated clusters. */
export const campaigns = { ...base, files: ['test/campaigns/**/*.test.ts'], concurrency: 2 };

/** Pages in a real browser. */
export const browser = { ...base, files: ['test/browser/**/*.test.ts'], concurrency: 1 };
