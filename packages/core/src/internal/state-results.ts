// Helpers for code that calls or wraps the functions of a state. Of these functions, only `thaw` may return a promise.
import { InvalidError } from '../contracts/index.ts';

/** Returns true if a value is a promise or another thenable. */
export function isThenable(value: unknown): value is PromiseLike<unknown> {
  return typeof value === 'object' && value !== null && 'then' in value && typeof value.then === 'function';
}

/** Returns the result of a function of a state. Throws an `InvalidError` that names the function if that result is a promise. */
export function syncResult<Result>(name: 'create' | 'freeze' | 'thaw', result: Result): Result {
  if (!isThenable(result)) return result;
  // An unhandled rejection would end the process.
  result.then(undefined, () => {});
  throw asyncStateError(name);
}

export function asyncStateError(name: 'create' | 'freeze' | 'thaw'): InvalidError {
  const remedy = 'make it a plain function without async, and load what it needs before the start';
  return new InvalidError(`state.${name}()`, undefined, remedy, 'returns a promise');
}

/**
 * Passes the result of `thaw` to `wrap`. If `thaw` has returned a promise, this function returns one too, and the node awaits
 * it.
 */
export function afterThaw<State, Wrapped>(thawed: State, wrap: (state: State) => Wrapped): Wrapped {
  return isThenable(thawed) ? (thawed.then((state) => wrap(state as State)) as Wrapped) : wrap(thawed);
}
