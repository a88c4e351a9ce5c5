import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { reasonOf } from '@paxakos/core/internal';
import { programPath } from '../cli/program-path.ts';
import { CommandError } from '../command-error.ts';
import type { GuardReport, GuardRequest } from './guard.ts';
import { ProcessTree } from './process-tree.ts';
import { runExitCodes } from './run-exit-codes.ts';

/** How a command has ended. `failed` means that it could not start. */
export type Outcome = Extract<GuardReport, { readonly type: 'unstarted' | 'failed' | 'ended' }>;

/** Starts the guard process, and talks to it for `paxakos locks run`. If the guard dies, this class kills the command itself. */
export class GuardedCommand {
  readonly #guard: ChildProcess;
  #isStarted = false;
  /** Resolves once no process of the command runs. */
  readonly outcome: Promise<Outcome>;

  private constructor(guard: ChildProcess) {
    this.#guard = guard;
    this.outcome = new Promise((resolve) => {
      let tree: ProcessTree | undefined;
      guard.on('message', (report: GuardReport) => {
        if (report.type === 'started') tree = new ProcessTree(report.pid);
        if (report.type === 'started' || report.type === 'listening') return;
        tree = undefined;
        resolve(report);
      });
      guard.on('disconnect', () => {
        const reason = 'the helper process lock-guard was killed';
        if (!this.#isStarted) resolve({ type: 'unstarted', reason });
        resolve({ type: 'ended', exitCode: 1, isLost: true, hasOverrun: false, survivors: tree?.kill() ?? [], reason });
      });
    });
  }

  /** Starts the guard before the lock is requested, so that its startup does not use up the lock's time to live. */
  static async prepare(env: NodeJS.ProcessEnv): Promise<GuardedCommand> {
    try {
      // In a session of its own, the guard is not paused by Ctrl-Z, nor killed with the caller's process group.
      const guard = fork(programPath, ['guard'], { detached: true, execArgv: [], env });
      const command = new GuardedCommand(guard);
      await Promise.race([once(guard, 'message'), command.outcome]);
      if (guard.connected) return command;
      throw new Error('it has ended');
    } catch (cause) {
      const message = `the helper process cannot start (${reasonOf(cause)}): check the limits on processes and memory`;
      throw new CommandError(message, { cause, exitCode: runExitCodes.failed });
    }
  }

  send(request: GuardRequest): void {
    this.#isStarted ||= request.type === 'start';
    if (this.#guard.connected) this.#guard.send(request, () => {});
  }

  close(): void {
    if (this.#guard.connected) this.#guard.disconnect();
  }
}
