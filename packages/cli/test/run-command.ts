import type { ExecutionContext } from 'ava';
import { DemoRun, type DemoRunOptions } from './demo-run.ts';

/** What a command has printed, and its exit code. */
export interface Ran {
  readonly code: unknown;
  readonly out: string;
  readonly err: string;
}

/** A step that takes more than 2 s prints lines such as `checked 0 keys (2 s)`. So they depend on the speed of the machine. */
const progressLines = /^.* \(\d+ s\)\n/gm;

/** Runs the program to its end. The result omits the lines that show progress. */
export async function ran(t: ExecutionContext, args: readonly string[], options?: DemoRunOptions): Promise<Ran> {
  const run = new DemoRun(t, args, options);
  return { code: await run.ended(), out: run.out, err: run.err.replace(progressLines, '') };
}
