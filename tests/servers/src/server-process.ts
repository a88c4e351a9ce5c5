/// <reference lib="esnext.disposable" preserve="true" />
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { missingServer } from './missing-server.ts';

/** A server program, and how to start it. */
export interface ServerProgram {
  readonly command: string;
  readonly args: readonly string[];
  /** Matches the output that the program prints when it is ready. */
  readonly ready: RegExp;
}

const startMsMax = 60_000;
const outputCharsMax = 64 * 1024;

/** A real server in a child process. Disposing of it kills the process. */
export class ServerProcess implements AsyncDisposable {
  readonly #program: ServerProgram;
  #child: ChildProcess | undefined;
  #output = '';

  constructor(program: ServerProgram) {
    this.#program = program;
  }

  get pid(): number | undefined {
    return this.#child?.pid;
  }

  /** The end of what the server has printed since its start. */
  get output(): string {
    return this.#output;
  }

  /**
   * Starts the server, or restarts it after `kill`. Resolves when the server is ready. If that never happens, rejects with its output.
   */
  async start(): Promise<void> {
    const { command, args, ready } = this.#program;
    const child = spawn(command, args, { stdio: ['ignore', 'pipe', 'pipe'] });
    this.#child = child;
    this.#output = '';
    killAtExit(child);
    await new Promise<void>((resolve, reject) => {
      const fail = (reason: string) => reject(new Error(`${command} ${reason}\n${this.#output}`));
      const late = setTimeout(() => fail(`was not ready within ${startMsMax} ms`), startMsMax);
      const hear = (chunk: Buffer) => {
        this.#output = (this.#output + chunk.toString()).slice(-outputCharsMax);
        if (!ready.test(this.#output)) return;
        clearTimeout(late);
        resolve();
      };
      child.stdout?.on('data', hear);
      child.stderr?.on('data', hear);
      child.once('exit', (code) => {
        clearTimeout(late);
        fail(`ended with exit code ${code}`);
      });
      child.once('error', (error: NodeJS.ErrnoException) => {
        clearTimeout(late);
        reject(error.code === 'ENOENT' ? missingServer(command) : error);
      });
    });
  }

  /** Kills the server, as `kill -9` does. Resolves when it has ended. */
  async kill(): Promise<void> {
    const child = this.#child;
    this.#child = undefined;
    if (child === undefined || child.exitCode !== null || child.signalCode !== null || child.pid === undefined) return;
    const gone = once(child, 'exit');
    child.kill('SIGKILL');
    await gone;
  }

  /** Suspends the server until `resume`. Connections remain open, but the server does not answer. */
  pause(): void {
    this.#child?.kill('SIGSTOP');
  }

  resume(): void {
    this.#child?.kill('SIGCONT');
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.kill();
  }
}

/** All running servers. A single exit listener kills them, because Node.js warns if there are many listeners. */
const living = new Set<ChildProcess>();
process.once('exit', () => {
  for (const child of living) child.kill('SIGKILL');
});

function killAtExit(child: ChildProcess): void {
  living.add(child);
  child.once('exit', () => living.delete(child));
}
