// The process between `paxakos locks run` and its command. It keeps the deadline, so the command ends even if its caller is killed or paused.
import { spawn } from 'node:child_process';
import { constants } from 'node:os';
import { ProcessTree } from './process-tree.ts';

/** A message to the guard. `deadline` is the time on `machineNow` from which another process may hold the lock. */
export type GuardRequest =
  | {
      readonly type: 'start';
      readonly command: readonly string[];
      readonly env: NodeJS.ProcessEnv;
      readonly deadline: number;
    }
  | { readonly type: 'renewed'; readonly deadline: number }
  | { readonly type: 'lost'; readonly mayLinger: boolean }
  | { readonly type: 'signal'; readonly signal: NodeJS.Signals };

/** A message from the guard. After `ended`, no process of the command runs. */
export type GuardReport =
  | { readonly type: 'listening' }
  | { readonly type: 'started'; readonly pid: number }
  | { readonly type: 'failed'; readonly code: string | undefined }
  | { readonly type: 'ended'; readonly exitCode: number; readonly isLost: boolean };

/** The longest time from SIGTERM to SIGKILL, in milliseconds. */
const graceMs = 2_000;

/** A monotonic clock that all processes of the machine share, in milliseconds. */
export const machineNow = (): number => Number(process.hrtime.bigint() / 1_000_000n);

/** Serves the parent process until the command has ended. */
export function runGuard(): void {
  // `pkill -f paxakos` or `pkill node` must not kill the guard with its caller.
  process.title = 'lock-guard';
  let guard: Guard | undefined;
  process.on('message', (request: GuardRequest) => {
    if (request.type === 'start') guard = new Guard(request);
    else if (request.type === 'renewed') guard?.renew(request.deadline);
    else if (request.type === 'lost') guard?.lose(request.mayLinger);
    else guard?.signal(request.signal);
  });
  process.on('disconnect', () => guard?.lose(false));
  // A service manager sends these to every process. The parent passes them on.
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT'] as const) process.on(signal, () => {});
  report({ type: 'listening' });
}

function report(message: GuardReport): void {
  if (process.connected) process.send?.(message, undefined, {}, () => {});
}

class Guard {
  #tree: ProcessTree | undefined;
  #timer: NodeJS.Timeout | undefined;
  #killAt = 0;
  #isLost = false;

  constructor({ command: [program = '', ...args], deadline, env }: Extract<GuardRequest, { readonly type: 'start' }>) {
    if (deadline <= machineNow()) {
      report({ type: 'ended', exitCode: 1, isLost: true });
      return;
    }
    const child = spawn(program, args, { env, stdio: 'inherit', detached: true });
    child.on('error', ({ code }: NodeJS.ErrnoException) => report({ type: 'failed', code }));
    if (child.pid === undefined) return;
    this.#tree = new ProcessTree(child.pid);
    report({ type: 'started', pid: child.pid });
    child.on('exit', (code, signal) => this.#ended(code ?? 128 + constants.signals[signal ?? 'SIGKILL']));
    this.renew(deadline);
  }

  renew(deadline: number): void {
    if (this.#isLost || this.#tree === undefined) return;
    const leftMs = deadline - machineNow();
    // A fifth of the time remains as a margin for a late timer.
    this.#killAt = deadline - leftMs / 5;
    this.#at(this.#killAt - Math.min(graceMs, leftMs / 5), () => this.lose(true));
  }

  /** Ends the command. With `mayLinger`, the lock is safe until the deadline, so the command first gets SIGTERM. */
  lose(mayLinger: boolean): void {
    const tree = this.#tree;
    if (tree === undefined || (this.#isLost && mayLinger)) return;
    this.#isLost = true;
    if (!mayLinger) return tree.kill();
    tree.signal('SIGTERM');
    this.#at(Math.min(this.#killAt, machineNow() + graceMs), () => tree.kill());
  }

  signal(signal: NodeJS.Signals): void {
    this.#tree?.signal(signal);
  }

  #at(time: number, act: () => void): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(act, Math.max(0, time - machineNow()));
  }

  #ended(exitCode: number): void {
    clearTimeout(this.#timer);
    // What the command has left behind would run without the lock.
    this.#tree?.kill();
    this.#tree = undefined;
    report({ type: 'ended', exitCode, isLost: this.#isLost });
  }
}
