import { InvalidError } from '../contracts/index.ts';

/**
 * Throws an `InvalidError` if a byte order mark hides a variable of paxakos. `node --env-file` makes that mark, and all comments up to the first
 * variable, part of that variable's name. Using the variable could be worse than ignoring it: a member may already have data in another directory.
 */
export function refuseHiddenVariable(environment: Readonly<Record<string, string | undefined>>): void {
  for (const typed of Object.keys(environment)) {
    const [, name] = /^\ufeff(?:.*\n)?\s*(?:export\s+)?(PAXAKOS_\w+)\s*$/s.exec(typed) ?? [];
    if (name === undefined || environment[name] !== undefined) continue;
    const remedy =
      'save the file as UTF-8 without BOM. If this program has run before, it did so without this variable, so check its value';
    throw new InvalidError(name, undefined, remedy, 'is hidden by the byte order mark of its --env-file');
  }
}
