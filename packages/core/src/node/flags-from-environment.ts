import { cleanSetting, InvalidError } from '../contracts/index.ts';
import { refuseHiddenVariable } from '../internal/hidden-variable.ts';

const listVariable = 'PAXAKOS_FLAGS';
const singlePrefix = 'PAXAKOS_FLAG_';

/**
 * Reads decoration flags from environment variables, for `createNode({ flags: flagsFromEnvironment(process.env) })`.
 *
 * `PAXAKOS_FLAGS="delegation=on,verify=off"` lists decorations by name. `PAXAKOS_FLAG_TRACK_LEADERSHIP=off` switches
 * `trackLeadership` off, and takes precedence over the list. The values are `on`, `true` and `1`, or `off`, `false` and `0`. An empty
 * variable has no effect. White space and quotes around a name or a value do not count.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if a value or the list is malformed.
 */
export function flagsFromEnvironment(
  environment: Readonly<Record<string, string | undefined>>,
): Record<string, boolean> {
  refuseHiddenVariable(environment);
  const flags = new Map<string, boolean>();
  for (const item of cleanSetting(environment[listVariable] ?? '')
    .split(',')
    .map(cleanSetting)) {
    if (item === '') continue;
    const [name = '', value, ...more] = item.split('=').map(cleanSetting);
    if (name === '' || value === undefined || more.length > 0 || /^["'`]|\p{C}/u.test(name)) {
      throw new InvalidError(listVariable, environment[listVariable], 'write it as "delegation=on,verify=off"');
    }
    flags.set(name, isOn(`${listVariable}: ${name}`, value));
  }
  for (const [variable, value] of Object.entries(environment)) {
    if (!variable.startsWith(singlePrefix) || value === undefined || cleanSetting(value) === '') continue;
    flags.set(nameOf(variable), isOn(variable, value));
  }
  return Object.fromEntries(flags);
}

/** Converts `PAXAKOS_FLAG_TRACK_LEADERSHIP` to `trackLeadership`. */
function nameOf(variable: string): string {
  const words = variable.slice(singlePrefix.length).toLowerCase().split('_');
  if (words.some((word) => word === '')) {
    throw new InvalidError(
      `environment variable ${variable}`,
      undefined,
      'write it like PAXAKOS_FLAG_TRACK_LEADERSHIP',
      'does not contain the name of a decoration',
    );
  }
  return words.map((word, index) => (index === 0 ? word : word.charAt(0).toUpperCase() + word.slice(1))).join('');
}

function isOn(variable: string, text: string): boolean {
  const word = cleanSetting(text).toLowerCase();
  if (['on', 'true', '1'].includes(word)) return true;
  if (['off', 'false', '0'].includes(word)) return false;
  throw new InvalidError(variable, text, 'set it to on or off');
}
