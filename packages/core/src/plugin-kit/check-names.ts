import { InvalidError } from '../contracts/index.ts';
import { isPlain } from '../contracts/is-plain.ts';

/**
 * Checks that `options` is a plain object, and that `known` lists all its properties. Without this check, a misspelt option would
 * silently have no effect. The error message contains the value of an unknown option, so do not use this function if options can be
 * secrets.
 *
 * @param where - The function or the decoration that takes the options. Error messages begin with it.
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if `options` is not a plain object, or has an unknown property.
 */
export function checkNames(where: string, options: unknown, known: readonly string[]): void {
  checkPlain(where, options, known);
  for (const name of Object.keys(options))
    if (!known.includes(name))
      throw new InvalidError(
        `${where}.${name}`,
        Reflect.get(options, name),
        `this option does not exist; the options are ${known.join(', ')}`,
      );
}

/**
 * Throws an `InvalidError` for a value that would pass as empty options, such as a date, a duration or a signal. An instance of a class counts as
 * options only if it has a field, or one of the `known` properties.
 */
export function checkPlain(where: string, options: unknown, known: readonly string[] = []): asserts options is object {
  const isObject = typeof options === 'object' && options !== null;
  if (isObject && (isPlain(options) || Object.keys(options).length > 0 || known.some((name) => name in options)))
    return;
  const remedy = known.length > 0 ? `pass a plain object with any of ${known.join(', ')}` : 'pass a plain object';
  const problem = isObject ? `has the options ${Object.prototype.toString.call(options)}` : undefined;
  throw new InvalidError(where, options, remedy, problem);
}
