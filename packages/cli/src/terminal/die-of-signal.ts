import { constants } from 'node:os';

/** Returns the exit code that a shell reports for a process that a signal has ended. */
export const exitCodeFor = (signal: NodeJS.Signals): number => 128 + constants.signals[signal];

/**
 * Returns the exit code for a signal that this process has handled. If it then exits with that code, it dies of the signal instead, after
 * its other work. Otherwise, a shell would conclude that the program has dealt with Ctrl-C, and would continue its script.
 */
export function dieOf(signal: NodeJS.Signals): number {
  const code = exitCodeFor(signal);
  // The first process of a container survives the signal, and exits with the code.
  process.on('exit', (actual) => actual === code && process.removeAllListeners(signal).kill(process.pid, signal));
  return code;
}
