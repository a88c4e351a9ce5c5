/** The exit codes of `locks run` itself, which commands seldom use. The last three mean the same as for `timeout` and `env`. */
export const runExitCodes = { lost: 123, busy: 124, failed: 125, notExecutable: 126, notFound: 127 } as const;
