// The signals that `paxakos locks run` passes on, and those that stay ignored.
import { spawnSync } from 'node:child_process';
import { readFileSync, readlinkSync } from 'node:fs';
import { constants } from 'node:os';
import { showText } from '@paxakos/settings';
import { UsageError } from '../command-error.ts';
import { dieOf, exitCodeFor } from '../terminal/die-of-signal.ts';

/** The signals that ask the user's command to end. They are sent to all its processes, as a terminal would do. */
export const endingSignals: readonly NodeJS.Signals[] = ['SIGHUP', 'SIGINT', 'SIGQUIT', 'SIGTERM'];
/** The signals that are sent only to the command's main process, because they would kill child processes that do not expect them. */
export const privateSignals: readonly NodeJS.Signals[] = ['SIGUSR1', 'SIGUSR2', 'SIGALRM', 'SIGABRT'];
export const forwardedSignals: readonly NodeJS.Signals[] = [...endingSignals, ...privateSignals, 'SIGWINCH', 'SIGCONT'];

/**
 * Returns the signals that `--ignore-signal` names, and those that were ignored when the program started. Node.js resets ignored signals before any
 * script runs, so the latter are inferred from the parent process, and from signs of `nohup`.
 */
export function ignoredSignals(option = ''): readonly NodeJS.Signals[] {
  const names = `${option} ${ignoredByParent().join(' ')} ${isUnderNohup() ? 'HUP' : ''}`;
  return (names.match(/[^\s,]+/g) ?? []).map((name) => {
    const signal = forwardedSignals.find((each) => each === name.toUpperCase().replace(/^(SIG)?/, 'SIG'));
    if (signal !== undefined) return signal;
    throw new UsageError(`--ignore-signal contains ${showText(name)}: use some of ${forwardedSignals.join(', ')}`);
  });
}

/**
 * Returns the ignored signals that this process has inherited from its parent; none without `/proc`. Signals that a parent typically ignores
 * only for itself are left out: SIGTERM and SIGQUIT for a shell, and SIGINT for a program that waits for its child, such as `time`.
 */
function ignoredByParent(): readonly NodeJS.Signals[] {
  try {
    const [, mask = '0'] = /^SigIgn:\s*(\w+)$/m.exec(readFileSync(`/proc/${process.ppid}/status`, 'latin1')) ?? [];
    const isShell = /\/(a|ba|da|k|z)?sh$/.test(readlinkSync(`/proc/${process.ppid}/exe`));
    const passed: NodeJS.Signals[] = isShell ? ['SIGHUP', 'SIGINT', 'SIGUSR1', 'SIGUSR2'] : ['SIGHUP'];
    return passed.filter((signal) => (BigInt(`0x${mask}`) >> BigInt(constants.signals[signal] - 1)) % 2n === 1n);
  } catch {
    return [];
  }
}

/** Guesses whether `nohup` has started this process. `nohup` calls exec, so it is not the parent, and only its side effects are visible. */
function isUnderNohup(): boolean {
  if (/(^|\/)nohup$/.test(process.env._ ?? '')) return true;
  try {
    if (readlinkSync('/proc/self/fd/1').endsWith('/nohup.out')) return true;
    // If standard input was a terminal, `nohup` replaces it with /dev/null, opened only for writing.
    return (
      readlinkSync('/proc/self/fd/0') === '/dev/null' &&
      /^flags:\s*\d*1$/m.test(readFileSync('/proc/self/fdinfo/0', 'latin1'))
    );
  } catch {
    return false;
  }
}

/** Returns a command line whose program starts with these signals ignored. `spawn` alone resets them. */
export function ignoring(signals: readonly NodeJS.Signals[], command: readonly string[]): readonly string[] {
  if (signals.length === 0) return command;
  const names = signals.map((signal) => signal.slice(3));
  const option = `--ignore-signal=${names.join(',')}`;
  // Prefer `env --ignore-signal` to a shell, because a shell may drop environment variables. Only GNU `env` has that option, so test for it.
  if (!command[0]?.includes('=') && spawnSync('/usr/bin/env', [option, '--version']).status === 0)
    return ['/usr/bin/env', option, '--', ...command];
  return ['/bin/sh', '-c', `trap '' ${names.join(' ')}; exec "$@"`, 'paxakos', ...command];
}

/** Forwards the signals of this process to `target`. Until `target` is set, a terminating signal ends this process, and others are ignored. */
export class SignalRelay {
  target: ((signal: NodeJS.Signals) => void) | undefined;
  readonly #passed = new Set<NodeJS.Signals>();
  #late: NodeJS.Signals | undefined;

  constructor(ignored: readonly NodeJS.Signals[]) {
    for (const signal of forwardedSignals) process.on(signal, () => ignored.includes(signal) || this.#pass(signal));
  }

  /** Call this once the command has ended. A terminating signal is then deferred until `finish`, so that the lock is released first. */
  holdBack(): void {
    this.target = (signal) => {
      if (endingSignals.includes(signal)) this.#late ??= signal;
    };
  }

  /** Sets the exit code. If a forwarded signal has ended the command, or a signal was deferred, this process dies of that signal too. */
  finish(exitCode: number): void {
    const signal = this.#late ?? [...this.#passed].find((each) => exitCodeFor(each) === exitCode);
    process.exitCode = signal === undefined ? exitCode : dieOf(signal);
  }

  #pass(signal: NodeJS.Signals): void {
    this.#passed.add(signal);
    if (this.target !== undefined) return this.target(signal);
    if ([...endingSignals, 'SIGALRM', 'SIGABRT'].includes(signal)) process.exit(dieOf(signal));
  }
}
