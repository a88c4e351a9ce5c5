import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import type { ProgramAnswer } from './answer-requests.ts';

/** A process whose program calls `answerRequests`. It handles one request at a time. */
export class ChildProgram<Request extends { readonly type: string }> {
  readonly #name: string;
  readonly #child: ChildProcess;
  /** Resolves once the process has ended, to its exit code or signal. */
  readonly ended: Promise<string>;

  /** `name` appears in errors. */
  constructor(name: string, program: URL) {
    this.#name = name;
    this.#child = fork(fileURLToPath(program));
    this.ended = new Promise((resolve) => this.#child.once('exit', (code, signal) => resolve(String(code ?? signal))));
  }

  /** Resolves to the result of a request. Rejects if the request fails, or if the process ends. */
  async ask(request: Request): Promise<unknown> {
    const answered = new AbortController();
    const exited = once(this.#child, 'exit', { signal: answered.signal }).then(([code, signal]) => {
      throw new Error(`${this.#name} ended (${String(code ?? signal)})`);
    });
    try {
      this.#child.send(request);
      const [answer] = (await Promise.race([once(this.#child, 'message'), exited])) as [ProgramAnswer];
      if ('reason' in answer) throw new Error(`${this.#name}: ${answer.reason}`);
      return answer.result;
    } finally {
      exited.catch(() => {});
      answered.abort();
    }
  }

  signal(signal: 'SIGSTOP' | 'SIGCONT'): void {
    this.#child.kill(signal);
  }

  async kill(): Promise<void> {
    this.#child.kill('SIGKILL');
    await this.ended;
  }
}
