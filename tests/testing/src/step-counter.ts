import { Session } from 'node:inspector';
import { setFlagsFromString } from 'node:v8';

interface Coverage {
  readonly result: readonly {
    readonly url: string;
    readonly functions: readonly { readonly ranges: readonly { readonly count: number }[] }[];
  }[];
}

/**
 * Returns a function that measures the amount of work in an asynchronous call. It counts how often each block of code runs, in all files
 * whose path contains one of `parts`. Each function call and each pass of a loop counts as one. Unlike the duration, this number does not depend on
 * the machine.
 *
 * Call `stepCounter` before the measured code runs for the first time. Functions that have run before are not fully counted. No other test
 * may run at the same time.
 */
export function stepCounter(parts: string | readonly string[]): (work: () => Promise<unknown>) => Promise<number> {
  const session = new Session();
  session.connect();
  const post = (method: string, options: object = {}): unknown => {
    let answer: unknown;
    // The answer arrives before `post` returns, because the session belongs to this thread.
    session.post(method, options, (error, result) => {
      if (error !== null) throw error;
      answer = result;
    });
    return answer;
  };
  post('Profiler.enable');
  const start = (): unknown => post('Profiler.startPreciseCoverage', { callCount: true, detailed: true });
  start();
  return async (work) => {
    // The calls of an optimised function are not counted. A new start discards the optimised code that the set-up of a test has used.
    setFlagsFromString('--no-opt');
    start();
    post('Profiler.takePreciseCoverage');
    await work();
    const { result } = post('Profiler.takePreciseCoverage') as Coverage;
    setFlagsFromString('--opt');
    const functions = result
      .filter(({ url }) => [parts].flat().some((part) => url.includes(part)))
      .flatMap((file) => file.functions);
    return functions.flatMap(({ ranges }) => ranges).reduce((sum, { count }) => sum + count, 0);
  };
}
