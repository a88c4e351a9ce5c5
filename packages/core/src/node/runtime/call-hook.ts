import { isThenable } from '../../internal/index.ts';

/** Calls an application hook. Passes any error to `onError`, whether the hook throws or its promise rejects later. */
export function callHook(call: () => unknown, onError: (error: unknown) => void): void {
  try {
    const result = call();
    if (isThenable(result)) result.then(undefined, onError);
  } catch (error) {
    onError(error);
  }
}

export { isThenable };
