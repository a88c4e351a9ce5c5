// The signals that `paxakos locks run` passes on, and those that stay ignored.
import { spawnSync } from 'node:child_process';
import { readFileSync, readlinkSync } from 'node:fs';
import { constants } from 'node:os';
import { showText } from '@paxakos/settings';
import { UsageError } from '../command-error.ts';
import { dieOf, exitCodeFor } from '../terminal/die-of-signal.ts';

/** These ask a job to end. They reach all its processes, as they do from a terminal. */
export const endingSignals: readonly NodeJS.Signals[] = ['SIGHUP', 'SIGINT', 'SIGQUIT', 'SIGTERM'];
/** These reach only the command itself, because they would kill the children that do not expect them. */
export const privateSignals: readonly NodeJS.Signals[] = ['SIGUSR1', 'SIGUSR2', 'SIGALRM', 'SIGABRT'];
export const forwardedSignals: readonly NodeJS.Signals[] = [...endingSignals, ...privateSignals, 'SIGWINCH', 'SIGCONT'];

/**
 * Returns the signals that `--ignore-signal` names, and those that were ignored when the program started. Node.js resets them before any
 * script runs, so they can only be inferred.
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
 * Returns the ignored signals that the parent has passed on; none without `/proc`. Some it ignores only for itself: a shell SIGTERM and
 * SIGQUIT, and a program that waits for its child, such as `time`, SIGINT.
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

/** Looks for the traces of `nohup`, which has replaced itself by this process. */
function isUnderNohup(): boolean {
  if (/(^|\/)nohup$/.test(process.env._ ?? '')) return true;
  try {
    if (readlinkSync('/proc/self/fd/1').endsWith('/nohup.out')) return true;
    // It replaces a terminal by an input that is open only for writing.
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
  // Only the `env` of GNU has the option. Unlike a shell, it keeps every variable.
  if (!command[0]?.includes('=') && spawnSync('/usr/bin/env', [option, '--version']).status === 0)
    return ['/usr/bin/env', option, '--', ...command];
  return ['/bin/sh', '-c', `trap '' ${names.join(' ')}; exec "$@"`, 'paxakos', ...command];
}

/** Receives the signals of this process. Until there is a `target`, only a signal that asks for the end has an effect. */
export class SignalRelay {
  target: ((signal: NodeJS.Signals) => void) | undefined;
  readonly #passed = new Set<NodeJS.Signals>();
  #late: NodeJS.Signals | undefined;

  constructor(ignored: readonly NodeJS.Signals[]) {
    for (const signal of forwardedSignals) process.on(signal, () => ignored.includes(signal) || this.#pass(signal));
  }

  /** Call it once the command has ended. A signal that asks for the end then waits for `finish`, so that the lock is released first. */
  holdBack(): void {
    this.target = (signal) => {
      if (endingSignals.includes(signal)) this.#late ??= signal;
    };
  }

  /** Sets the exit code. This process dies of a signal that has ended the command, or that came too late for it. */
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
