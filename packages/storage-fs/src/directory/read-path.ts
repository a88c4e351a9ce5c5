import { homedir } from 'node:os';
import { join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { cleanSetting, hasInvisible } from '@paxakos/settings';

/** The path that a setting means, or the reason why that is not certain. */
export type PathReading = { readonly path: string } | { readonly problem: string };

export const separator: RegExp = sep === '/' ? /\// : /[\\/]/;
const margin = /^[\s"'`‘’“”]|[\s"'`‘’“”]$/;

/**
 * Interprets a path as people type it into an environment variable or a file: removes surrounding quotes and white space, and expands `~/` and
 * `file:` URLs. Returns a problem instead if the text looks like a mistake.
 */
export function readPath(setting: string): PathReading {
  const text = cleanSetting(setting);
  if (text === '') return { problem: 'it is empty' };
  const problem = pathProblemOf(text);
  if (problem !== undefined) return { problem };
  if (/^file:/i.test(text)) return readFileUrl(text);
  if (/^[a-z][a-z\d+.-]+:\/\//i.test(text)) return { problem: 'it is a URL, but not a file: URL' };
  const [first = ''] = text.split(separator);
  if (first === '~') return { path: join(homedir(), text.slice(1)) };
  return first.startsWith('~') ? { problem: 'only ~/ stands for a home directory' } : { path: text };
}

/** Returns the reason why a path probably contains a mistake, or `undefined` if it looks fine. */
export function pathProblemOf(path: string): string | undefined {
  if (hasInvisible(path)) return 'it contains an invisible character';
  // Docker's --env-file and systemd keep a comment at the end of a line in the value. A number, as in `Disk #2`, is no comment.
  if (/(^|\s)#(?!\d)/.test(path)) return 'it contains a comment';
  if (path.split(separator).some((name) => margin.test(name)))
    return 'a name in it begins or ends with a quote or a space';
  return /^\$[A-Za-z_]|^%\w+%|\$\{/.test(path) ? 'it contains a variable that no shell has expanded' : undefined;
}

function readFileUrl(text: string): PathReading {
  // The URL parser would take `file:data` for `/data`, and would drop all that follows `?` or `#`.
  if (!/^file:\/[^?#]*$/i.test(text)) return { problem: 'a file: URL must have an absolute path, and no ? or #' };
  try {
    return { path: fileURLToPath(text) };
  } catch {
    return { problem: 'it is not the URL of a local directory, such as file:///var/lib/data' };
  }
}
