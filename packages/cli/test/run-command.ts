import type { ExecutionContext } from 'ava';
import { DemoRun, type DemoRunOptions } from './demo-run.ts';

/** What a command has printed, and its exit code. */
export interface Ran {
  readonly code: unknown;
  readonly out: string;
  readonly err: string;
}

/** Runs the program to its end. */
export async function ran(t: ExecutionContext, args: readonly string[], options?: DemoRunOptions): Promise<Ran> {
  const run = new DemoRun(t, args, options);
  return { code: await run.ended(), out: run.out, err: run.err };
}
