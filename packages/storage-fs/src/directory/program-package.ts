// A relative path begins at the current directory, which cron, systemd or a terminal may choose differently on each start (H116).
import { basename, dirname, isAbsolute, join, relative, sep } from 'node:path';
import { realpath, stat } from '../files/file-calls.ts';

/** Matches build folders, such as `.next`. Compilers and frameworks put a `package.json` there, but it is not the program's own. */
const generated = /^(\..*|dist|build)$/;

const modules = `${sep}node_modules${sep}`;

/** Returns the path of the running script, with its links. pm2 starts a file of its own, which loads the program. */
const givenProgram = (): string | undefined => process.env['pm_exec_path'] ?? process.argv[1];

/**
 * Resolves to true if `folder` is a package of a workspace, which uses the running script as a tool. It then lies inside the script's package `home`,
 * or the script was started through a link in a `node_modules` that the package uses.
 */
export async function usesProgramAsTool(home: string, folder: string): Promise<boolean> {
  const [owner = '', installed] = givenProgram()?.split(modules) ?? [];
  const installer = installed === undefined ? undefined : await realPathOf(owner);
  const isUser = isWithin(home, folder) || (installer !== undefined && isWithin(installer, folder));
  return isUser && (await exists(join(folder, 'package.json')));
}

/** Returns true if `folder` is `outer`, or lies below it and in no build folder. */
function isWithin(outer: string, folder: string): boolean {
  const names = relative(outer, folder).split(sep);
  return join(folder, sep).startsWith(join(outer, sep)) && !names.some((name) => generated.test(name));
}

/**
 * Resolves to the folder of the package that contains the running script, or else to the folder of that script. For a tool such as Jest or
 * `next`, this is the package that has installed the tool. Resolves to `undefined` for a global tool, and if the process runs no script.
 */
export async function programPackage(): Promise<string | undefined> {
  const given = givenProgram();
  const program = given === undefined ? undefined : await realPathOf(given);
  if (program === undefined) return undefined;
  const [own = program, installed] = program.split(modules);
  const packages: string[] = [];
  for (let folder = own; folder !== dirname(folder); folder = dirname(folder))
    if (await exists(join(folder, 'package.json'))) packages.push(folder);
  const nearest = packages.find((folder) => !generated.test(basename(folder))) ?? packages.at(-1);
  return nearest ?? (installed === undefined ? dirname(program) : undefined);
}

const exists = async (path: string): Promise<boolean> => (await stat(path).catch(() => undefined)) !== undefined;

/**
 * Resolves to the path of the running script with symbolic links resolved, as in `process.cwd()`. If no file has this name, resolves only the links
 * of its folder: `node report` omits the extension of `report.js`. Resolves to `undefined` for a relative path, which occurs after `node -e`, where
 * `program` is just an argument.
 */
async function realPathOf(program: string): Promise<string | undefined> {
  if (!isAbsolute(program)) return undefined;
  const inFolder = async (): Promise<string> => join(await realpath(dirname(program)), basename(program));
  return await realpath(program)
    .catch(inFolder)
    .catch(() => undefined);
}
