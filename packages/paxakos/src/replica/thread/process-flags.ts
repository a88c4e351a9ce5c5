// Finds the flags with which this process runs. Node.js has no API for them.
import { readFileSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { isMainThread } from 'node:worker_threads';

/** How a process was started. */
export interface Launch {
  readonly execArgv: readonly string[];
  readonly argv: readonly string[];
  /** The value of `NODE_OPTIONS`. */
  readonly options: string | undefined;
  readonly startedAt: number;
  /** The major version of Node.js. */
  readonly major: number;
}

/** The flags in a configuration file of Node.js. */
export interface ConfiguredFlags {
  /** `undefined` if the file has changed since the start, or cannot be read. */
  readonly flags: readonly string[] | undefined;
  /** The reason why Node.js may not have applied these flags, if there is one. */
  readonly uncertainty?: string | undefined;
}

interface NodeConfig {
  readonly nodeOptions?: Readonly<Record<string, boolean | string | string[]>>;
  readonly configs?: readonly { readonly config: NodeConfig }[];
}

export function ownLaunch(): Launch {
  const { execArgv, argv, versions } = process;
  const startedAt = performance.timeOrigin;
  return { execArgv, argv, options: optionsAtStart(), startedAt, major: Number.parseInt(versions.node, 10) };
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

/**
 * Returns the configuration files that the arguments name. Node.js versions with `--config-file` add the default path to a bare flag
 * themselves. In older versions, the path is the next argument.
 */
function configFiles(words: readonly string[], pattern: RegExp): string[] {
  return words.flatMap((word, at) => {
    const [flag, isDefault, path = words[at + 1] ?? ''] = pattern.exec(word) ?? [];
    return flag === undefined ? [] : resolve(isDefault ? 'node.config.json' : path);
  });
}

function flagsIn({ nodeOptions = {}, configs = [] }: NodeConfig): string[] {
  const own = Object.entries(nodeOptions).flatMap(([name, setting]) =>
    typeof setting === 'boolean'
      ? `--${setting ? '' : 'no-'}${name}`
      : [setting].flat().map((each) => `--${name}=${each}`),
  );
  return [...own, ...configs.flatMap(({ config }) => flagsIn(config))];
}

/**
 * Reads the configuration files. Each `uncertainty` is a case in which Node.js 22.24, 24.9 and 24.23 differ from each other or from their manual.
 */
export function configuredFlags({ execArgv, argv, options, startedAt, major }: Launch): ConfiguredFlags {
  // `argv` has the arguments after the script. A plain `--config-file` there belongs to the application, so match only the experimental flags.
  const late = configFiles(argv, /^--experimental-(default-)?config-file(?:=(.*))?$/s);
  const early = configFiles(execArgv, /^--(?:experimental-(default-)?)?config-file(?:=(.*))?$/s);
  const paths = [...new Set([...early, ...late])];
  const named = paths.join(', ');
  const files: NodeConfig[] = [];
  try {
    for (const path of paths) {
      const { mtimeMs } = statSync(path);
      if (mtimeMs > startedAt && mtimeMs <= Date.now() + 1)
        return { flags: undefined, uncertainty: `${path} has changed since the start` };
      files.push(JSON.parse(readFileSync(path, 'utf8')) as NodeConfig);
    }
  } catch (error) {
    return { flags: undefined, uncertainty: `${named} cannot be read (${(error as Error).message})` };
  }
  const flags = files.flatMap(flagsIn);
  const uncertainty = [
    paths.length > 1 && `Node.js reads only one of ${named}`,
    late.length > 0 && `the flag for ${named} comes after the script`,
    options !== undefined && `NODE_OPTIONS may override all of ${named}`,
    files.some((file) => 'configs' in file) && `not every release of Node.js reads "configs" in ${named}`,
    major < 24 && flags.some((flag) => flag.startsWith('--no-')) && `Node.js ${major} may ignore a false in ${named}`,
  ].find((reason) => reason !== false);
  return { flags, uncertainty };
}
