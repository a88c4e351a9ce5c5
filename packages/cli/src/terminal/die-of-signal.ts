import { constants } from 'node:os';

/** Returns the exit code that a shell reports for a process that a signal has ended. */
export const exitCodeFor = (signal: NodeJS.Signals): number => 128 + constants.signals[signal];

/**
 * Returns the exit code for a signal that this process has handled. If the process later exits with that code, it kills itself with the signal
 * instead. Otherwise, a shell would conclude that the program has dealt with Ctrl-C, and would continue its script.
 */
export function dieOf(signal: NodeJS.Signals): number {
  const code = exitCodeFor(signal);
  // As PID 1 of a container, the process survives the signal, and exits with the code.
  process.on('exit', (actual) => actual === code && process.removeAllListeners(signal).kill(process.pid, signal));
  return code;
}

/** Calls `listener` for each of these signals, until the result is disposed. */
export function onSignals(
  listener: (signal: NodeJS.Signals) => void,
  signals: readonly NodeJS.Signals[] = ['SIGINT', 'SIGTERM', 'SIGHUP'],
): Disposable {
  for (const signal of signals) process.on(signal, listener);
  return { [Symbol.dispose]: () => signals.forEach((signal) => void process.off(signal, listener)) };
}
