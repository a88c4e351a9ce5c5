import { InvalidError } from '@paxakos/core/contracts';

/**
 * Throws an `InvalidError` unless `fn` is a function with at most one parameter, which `argument` names. A second one is usually a callback such as
 * `done`. The function would then return before its work has ended, and that work would go on without its lock.
 */
export function checkWork(option: string, fn: unknown, argument: string): void {
  if (typeof fn !== 'function') throw new InvalidError(option, fn, `pass a function that receives the ${argument}`);
  // The result of `util.promisify` has the length of the original function, but passes the callback itself.
  if (fn.length <= 1 || Reflect.get(fn, Symbol.for('nodejs.util.promisify.custom')) === fn) return;
  const problem = `is a function with ${fn.length} parameters, but it receives only the ${argument}`;
  const remedy = `return a promise in place of calling a callback. If the other parameters are optional, pass (${argument}) => fn(${argument})`;
  throw new InvalidError(option, fn, remedy, problem);
}
