import { InvalidError } from '../contracts/index.ts';

/**
 * Checks that `options` is an object, and that `known` lists all its properties. Without this check, a misspelt option would
 * silently have no effect. The error message contains the value of an unknown option, so do not use this function if options can be
 * secrets.
 *
 * @param where - The function or the decoration that takes the options. Error messages begin with it.
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if `options` is not an object or has an unknown property.
 */
export function checkNames(where: string, options: unknown, known: readonly string[]): void {
  if (typeof options !== 'object' || options === null)
    throw new InvalidError(where, options, `pass an object with any of ${known.join(', ')}`);
  for (const name of Object.keys(options))
    if (!known.includes(name))
      throw new InvalidError(
        `${where}.${name}`,
        Reflect.get(options, name),
        `this option does not exist; the options are ${known.join(', ')}`,
      );
}
