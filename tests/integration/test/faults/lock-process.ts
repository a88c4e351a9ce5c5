import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { ExecutionContext } from 'ava';

export const lockMembers: readonly { readonly id: string }[] = [{ id: 'n1' }, { id: 'n2' }, { id: 'n3' }];

/** A message from a process of the lock test. */
export type LockReport =
  /** A worker uses the resource. `owner` identifies its tenure of the lease, and `token` is the fencing token of the lease. */
  | { readonly type: 'act'; readonly owner: string; readonly worker: string; readonly token: number }
  /** The process is about to suspend itself, between the check of the lease and the use of the resource. */
  | { readonly type: 'suspending'; readonly owner: string }
  /** A worker has lost the lease, or could not acquire it. */
  | { readonly type: 'lost'; readonly worker: string; readonly code: string };

/** A request to the process: suspend yourself at the next use of the resource. */
export type LockRequest = 'suspend';

/** One node with its workers in its own process. If the process still runs when the test ends, it is killed. */
export class LockProcess {
  readonly id: string;
  readonly #args: readonly string[];
  readonly #listener: (report: LockReport, from: LockProcess) => void;
  #child: ChildProcess | undefined;
  #isExpected = false;
  /** One text for each time that the process ended unexpectedly. */
  readonly deaths: string[] = [];

  constructor(
    t: ExecutionContext,
    { id, data, bus, workers }: { id: string; data: string; bus: string; workers: readonly string[] },
    listener: (report: LockReport, from: LockProcess) => void,
  ) {
    this.id = id;
    this.#args = [id, join(data, id), bus, workers.join()];
    this.#listener = listener;
    t.teardown(() => this.kill());
  }

  start(): void {
    const program = fileURLToPath(new URL('./lock-node.js', import.meta.url));
    const child = fork(program, this.#args, { stdio: ['ignore', 'ignore', 'pipe', 'ipc'], execArgv: [] });
    this.#child = child;
    this.#isExpected = false;
    let errors = '';
    child.stderr?.setEncoding('utf8').on('data', (text: string) => {
      errors = (errors + text).slice(-2_000);
    });
    child.on('message', (report: LockReport) => this.#listener(report, this));
    child.once('exit', (code, signal) => {
      if (!this.#isExpected) this.deaths.push(`${this.id} ended: ${signal ?? code} ${errors}`);
    });
  }

  tell(request: LockRequest): void {
    this.#child?.send(request);
  }

  resume(): void {
    this.#child?.kill('SIGCONT');
  }

  /** Kills the process, even if it is suspended. */
  async kill(): Promise<void> {
    const child = this.#child;
    this.#isExpected = true;
    if (child === undefined || child.exitCode !== null || child.signalCode !== null) return;
    const exited = once(child, 'exit');
    child.kill('SIGKILL');
    await exited;
  }
}
