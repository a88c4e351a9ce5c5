/**
 * The exit codes for failures of `locks run` itself. They are numbers that the user's command is unlikely to return. The last three mean the same as
 * for the Unix tools `timeout` and `env`.
 */
export const runExitCodes = { lost: 123, busy: 124, failed: 125, notExecutable: 126, notFound: 127 } as const;
