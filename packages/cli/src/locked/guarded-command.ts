import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { programPath } from '../cli/program-path.ts';
import type { GuardReport, GuardRequest } from './guard.ts';
import { ProcessTree } from './process-tree.ts';

/** How a command has ended. `failed` means that it could not start. */
export type Outcome = Extract<GuardReport, { readonly type: 'failed' | 'ended' }>;

/** The caller's side of the guard. */
export class GuardedCommand {
  readonly #guard: ChildProcess;
  /** Resolves once no process of the command runs. */
  readonly outcome: Promise<Outcome>;

  private constructor(guard: ChildProcess) {
    this.#guard = guard;
    this.outcome = new Promise((resolve) => {
      let tree: ProcessTree | undefined;
      guard.on('message', (report: GuardReport) => {
        if (report.type === 'started') tree = new ProcessTree(report.pid);
        if (report.type !== 'failed' && report.type !== 'ended') return;
        tree = undefined;
        resolve(report);
      });
      guard.on('disconnect', () => {
        tree?.kill();
        resolve({ type: 'ended', exitCode: 1, isLost: true });
      });
    });
  }

  /** Starts a guard without a command, so that its start costs no time of the lock. */
  static async prepare(): Promise<GuardedCommand> {
    // In a session of its own, the guard is not paused by Ctrl-Z, nor killed with the caller's process group.
    const guard = fork(programPath, ['guard'], { detached: true, execArgv: [] });
    const command = new GuardedCommand(guard);
    await Promise.race([once(guard, 'message'), command.outcome]);
    return command;
  }

  send(request: GuardRequest): void {
    if (this.#guard.connected) this.#guard.send(request, () => {});
  }

  close(): void {
    if (this.#guard.connected) this.#guard.disconnect();
  }
}
