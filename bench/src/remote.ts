import { type ChildProcess, fork } from 'node:child_process';
import { join } from 'node:path';
import type { Answer, Programs, Request } from './bench-process.ts';
import type { Scope } from './scope.ts';

/** The methods of an object in another process. */
export type Remote<Local> = {
  readonly [Name in keyof Local]: Local[Name] extends (...args: infer Args) => infer Result
    ? (...args: Args) => Promise<Awaited<Result>>
    : never;
};

/** Starts a participant in a process of its own, which ends with the scope. */
export async function startRemote<Name extends keyof Programs>(
  scope: Scope,
  name: Name,
  setup: Parameters<Programs[Name]['start']>[0],
): Promise<Remote<Awaited<ReturnType<Programs[Name]['start']>>>> {
  const child = scope.own(new Child(join(scope.build.programs, 'bench-process.js')));
  await child.call(name, [setup]);
  // An object with a method `then` would count as a promise.
  const get = (_: object, method: string): unknown =>
    method === 'then' ? undefined : (...args: unknown[]) => child.call(method, args);
  return new Proxy({}, { get }) as never;
}

class Child implements AsyncDisposable {
  readonly #process: ChildProcess;
  readonly #open = new Map<number, (answer: Omit<Answer, 'id'>) => void>();
  readonly #ended: Promise<void>;
  #calls = 0;

  constructor(program: string) {
    // Undefined and Infinity survive this serialisation, unlike JSON.
    this.#process = fork(program, { serialization: 'advanced' });
    this.#process.on('message', (answer: Answer) => this.#open.get(answer.id)?.(answer));
    this.#ended = new Promise((resolve) => {
      this.#process.once('exit', (code, signal) => {
        for (const settle of this.#open.values())
          settle({ failure: `a process ended with ${signal ?? `code ${code}`}` });
        resolve();
      });
    });
  }

  call(method: string, args: readonly unknown[]): Promise<unknown> {
    const id = this.#calls++;
    return new Promise((resolve, reject) => {
      const settle = ({ result, failure }: Omit<Answer, 'id'>): void => {
        this.#open.delete(id);
        if (failure === undefined) resolve(result);
        else reject(new Error(failure));
      };
      this.#open.set(id, settle);
      this.#process.send({ id, method, args } satisfies Request, (error) => {
        if (error !== null) settle({ failure: `a process has ended: ${error.message}` });
      });
    });
  }

  [Symbol.asyncDispose](): Promise<void> {
    this.#process.kill('SIGKILL');
    return this.#ended;
  }
}
