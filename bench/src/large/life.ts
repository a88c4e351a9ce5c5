import { type ChildProcess, fork } from 'node:child_process';
import { on } from 'node:events';
import { join } from 'node:path';
import type { Scope } from '../scope.ts';

export interface Life {
  readonly child: ChildProcess;
  /** The time from the start of the process to the end of its first write. */
  readonly ms: number;
  /** Its highest resident memory. */
  readonly bytes: number;
}

/** Starts a process, and resolves when it has written its keys. */
export async function live(scope: Scope, args: readonly (string | number)[]): Promise<Life> {
  const startedAt = performance.now();
  const child = fork(join(scope.build.programs, 'large', 'start-process.js'), args.map(String));
  scope.own({ [Symbol.asyncDispose]: async () => void child.kill('SIGKILL') });
  const ended = new AbortController();
  child.once('exit', (code) => ended.abort(new Error(`the process with the keys has ended with ${code}`)));
  const messages = on(child, 'message', { signal: ended.signal });
  await messages.next();
  const ms = performance.now() - startedAt;
  const [bytes] = (await messages.next()).value as [number];
  await messages.return?.();
  return { child, ms, bytes };
}
