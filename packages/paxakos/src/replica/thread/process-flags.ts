// Finds the flags with which this process runs. Node.js has no API for them.
import { readFileSync } from 'node:fs';
import { isMainThread } from 'node:worker_threads';

/** How a process was started. */
export interface Launch {
  readonly execArgv: readonly string[];
  readonly argv: readonly string[];
  /** The value of `NODE_OPTIONS`. */
  readonly options: string | undefined;
}

export function ownLaunch(): Launch {
  return { execArgv: process.execArgv, argv: process.argv, options: optionsAtStart() };
}

/**
 * Returns `NODE_OPTIONS` as it was at startup, because Node.js ignores later changes, as by dotenv. Linux keeps the original in `/proc`,
 * but that is not the effective value in a worker, or with `--env-file`.
 */
function optionsAtStart(): string | undefined {
  const now = process.env['NODE_OPTIONS'];
  if (!isMainThread || process.execArgv.some((flag) => flag.startsWith('--env-file'))) return now;
  try {
    return /(?:^|\0)NODE_OPTIONS=([^\0]*)/.exec(readFileSync('/proc/self/environ', 'utf8'))?.[1];
  } catch {
    return now;
  }
}

/** Returns the flags from `NODE_OPTIONS`, and from the command line. */
export function givenFlags({ options, execArgv }: Launch): string[] {
  const words = options?.match(/(?:"(?:\\.|[^"\\])*"|[^\s"])+/gs) ?? [];
  const unquote = (_: string, text: string): string => text.replace(/\\(.)/gs, '$1');
  return [...words.map((word) => word.replace(/"((?:\\.|[^"\\])*)"/gs, unquote)), ...execArgv];
}

/** Returns the flag that makes Node.js read further flags from a file, if the process has one. */
export function configFileFlag({ execArgv, argv }: Launch): string | undefined {
  const isExperimental = (word: string): boolean => /^--experimental-(default-)?config-file(=|$)/.test(word);
  // Some versions of Node.js also read the experimental flags after the script. A plain `--config-file` there belongs to the application.
  return execArgv.find((word) => /^--config-file(=|$)/.test(word)) ?? [...execArgv, ...argv].find(isExperimental);
}
