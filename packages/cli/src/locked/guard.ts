// The guard is a helper process between `paxakos locks run` and the user's command. It enforces the lock's deadline, so the command ends in time
// even if `paxakos` is killed or paused.
import { spawn } from 'node:child_process';
import { write } from 'node:fs';
import { constants } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { escapeText } from '@paxakos/settings';
import { ProcessTree } from './process-tree.ts';
import { endingSignals, forwardedSignals, privateSignals } from './signals.ts';

/** A message to the guard. `deadline` is the time on `machineNow` from which another process may hold the lock. */
export type GuardRequest =
  | {
      readonly type: 'start';
      readonly name: string;
      readonly command: readonly string[];
      readonly env: NodeJS.ProcessEnv;
      readonly deadline: number;
    }
  | { readonly type: 'renewed'; readonly deadline: number }
  | { readonly type: 'lost'; readonly mayLinger: boolean }
  | { readonly type: 'signal'; readonly signal: NodeJS.Signals };

/** A message from the guard. After `ended`, no process of the command runs, except for `survivors`, which belong to another user. */
export type GuardReport =
  | { readonly type: 'listening' }
  | { readonly type: 'started'; readonly pid: number }
  | { readonly type: 'failed'; readonly code: string | undefined }
  | { readonly type: 'unstarted'; readonly reason?: string }
  | {
      readonly type: 'ended';
      readonly exitCode: number;
      readonly isLost: boolean;
      /** True if a process could not be killed when the lock was lost. */
      readonly hasOverrun: boolean;
      readonly survivors: readonly number[];
      readonly reason?: string;
    };

/** The longest time from SIGTERM to SIGKILL, in milliseconds. */
const graceMs = 2_000;
const lookMs = 20;

/** A monotonic clock that all processes of the machine share, in milliseconds. */
export const machineNow = (): number => Number(process.hrtime.bigint() / 1_000_000n);

/** The entry point of the guard process. It starts, signals and ends the user's command as the messages of `paxakos locks run` request. */
export function runGuard(): void {
  // Rename the process, so that `pkill -f paxakos` or `pkill node` does not kill the guard together with `paxakos locks run`.
  process.title = 'lock-guard';
  let guard: Guard | undefined;
  process.on('message', (request: GuardRequest) => {
    if (request.type === 'start') guard = new Guard(request);
    else if (request.type === 'renewed') guard?.renew(request.deadline);
    else if (request.type === 'lost') guard?.lose(request.mayLinger);
    else guard?.signal(request.signal);
  });
  process.on('disconnect', () => guard?.lose(false));
  // Ignore these signals. A service manager sends them to every process, so the parent gets them too, and forwards them as messages.
  for (const signal of forwardedSignals) process.on(signal, () => {});
  report({ type: 'listening' });
}

function report(message: GuardReport): void {
  if (process.connected) process.send?.(message, undefined, {}, () => {});
}

class Guard {
  readonly #name: string;
  #tree: ProcessTree | undefined;
  #timer: NodeJS.Timeout | undefined;
  #killAt = 0;
  #isLost = false;
  #hasOverrun = false;
  /**
   * Until this time, the command's processes are handling a signal that asked them to end, so `#ended` sends no SIGTERM. A second signal would cut
   * their cleanup short.
   */
  #endingUntil = 0;
  #warning = '';

  constructor({
    command: [program = '', ...args],
    deadline,
    env,
    name,
  }: Extract<GuardRequest, { readonly type: 'start' }>) {
    this.#name = name;
    if (deadline <= machineNow()) {
      report({ type: 'unstarted' });
      return;
    }
    const fail = (error: unknown): void => report({ type: 'failed', code: (error as NodeJS.ErrnoException).code });
    try {
      const child = spawn(program, args, { env, stdio: 'inherit', detached: true }).on('error', fail);
      if (child.pid === undefined) return;
      const tree = new ProcessTree(child.pid);
      this.#tree = tree;
      report({ type: 'started', pid: child.pid });
      child.on(
        'exit',
        (code, signal) => void this.#ended(tree, code ?? 128 + (constants.signals[signal ?? 'SIGKILL'] ?? 0)),
      );
      this.renew(deadline);
    } catch (error) {
      // `spawn` emits some errors as events, but throws others.
      fail(error);
    }
  }

  renew(deadline: number): void {
    if (this.#isLost || this.#tree === undefined) return;
    const leftMs = deadline - machineNow();
    // Unless another renewal arrives, send SIGKILL when a fifth of the time until the deadline is left, as a margin for a late timer. SIGTERM comes
    // shortly before that.
    this.#killAt = deadline - leftMs / 5;
    this.#at(this.#killAt - Math.min(graceMs, leftMs / 5), () => this.lose(true));
  }

  /**
   * Ends the command, because the lock is lost. With `mayLinger`, no other process can get the lock before the deadline, so the command gets SIGTERM
   * first, and SIGKILL later. Otherwise, it gets SIGKILL at once.
   */
  lose(mayLinger: boolean): void {
    const tree = this.#tree;
    if (tree === undefined || (this.#isLost && mayLinger)) return;
    this.#isLost = true;
    const kill = (): void => {
      const refused = tree.kill();
      this.#hasOverrun ||= refused.length > 0;
      this.#warn(refused);
    };
    if (!mayLinger) return kill();
    this.#at(Math.min(this.#killAt, machineNow() + graceMs), kill);
    this.signal('SIGTERM');
  }

  signal(signal: NodeJS.Signals): void {
    const { refused = [] } = this.#tree?.signal(signal, privateSignals.includes(signal) ? 'leader' : 'all') ?? {};
    if (!endingSignals.includes(signal)) return;
    this.#endingUntil = machineNow() + graceMs;
    this.#warn(refused);
  }

  /**
   * Warns that these processes belong to another user, and cannot be ended. The guard writes to standard error itself, because `paxakos locks run`
   * may be dead or paused.
   */
  #warn(pids: readonly number[]): void {
    const danger = this.#isLost ? `the lock ${this.#name} is lost, and its next holder may start, but ` : '';
    const warning = `paxakos: WARNING: ${danger}process ${pids.join(', ')} of the command still runs, and cannot be ended because it belongs to another user (EPERM): end it as that user`;
    if (pids.length === 0 || warning === this.#warning) return;
    this.#warning = warning;
    // Write asynchronously, so that a full pipe does not block the timers.
    write(2, `${escapeText(warning, 4_000)}\n`, () => {});
  }

  #at(time: number, act: () => void): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(act, Math.max(0, time - machineNow()));
  }

  /**
   * Runs after the command has exited. It ends the child processes that remain, because they would run without the lock, and then reports the exit.
   * They get up to `graceMs` before SIGKILL, but never beyond the lock's deadline.
   */
  async #ended(tree: ProcessTree, exitCode: number): Promise<void> {
    const isLost = this.#isLost;
    tree.hasLeader = false;
    if (machineNow() >= this.#endingUntil) tree.signal('SIGTERM');
    for (const end = machineNow() + graceMs; machineNow() < end; await sleep(lookMs)) {
      const { reached, refused } = tree.signal(0);
      if (reached.length + refused.length === 0) break;
    }
    clearTimeout(this.#timer);
    const survivors = tree.kill();
    this.#warn(survivors);
    this.#tree = undefined;
    report({ type: 'ended', exitCode, isLost, hasOverrun: this.#hasOverrun, survivors });
  }
}
