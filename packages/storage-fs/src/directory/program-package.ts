// A relative path begins at the current directory, which cron, systemd or a terminal may choose differently on each start (H116).
import { basename, dirname, isAbsolute, join, sep } from 'node:path';
import { realpath, stat } from '../files/file-calls.ts';

/** Compilers and frameworks put a manifest of their own into these folders, such as `.next`. */
const generated = /^(\..*|dist|build)$/;

export const isWithin = (folder: string, path: string): boolean => join(path, sep).startsWith(join(folder, sep));

/**
 * Resolves to the folder of the package that has the running program, or else to the folder of that program. A tool such as Jest or `next`
 * belongs to the package that has installed it. Resolves to `undefined` for a global tool, and if no file runs.
 */
export async function programPackage(): Promise<string | undefined> {
  // pm2 starts a file of its own, which loads the program.
  const given = process.env['pm_exec_path'] ?? process.argv[1];
  const program = given === undefined ? undefined : await realPathOf(given);
  if (program === undefined) return undefined;
  const [own = program, installed] = program.split(`${sep}node_modules${sep}`);
  const packages: string[] = [];
  for (let folder = own; folder !== dirname(folder); folder = dirname(folder))
    if (await exists(join(folder, 'package.json'))) packages.push(folder);
  const nearest = packages.find((folder) => !generated.test(basename(folder))) ?? packages.at(-1);
  return nearest ?? (installed === undefined ? dirname(program) : undefined);
}

const exists = async (path: string): Promise<boolean> => (await stat(path).catch(() => undefined)) !== undefined;

/** The current directory has no links either. `node report` leaves the ending out, and after `node -e`, this is an argument. */
async function realPathOf(program: string): Promise<string | undefined> {
  if (!isAbsolute(program)) return undefined;
  const inFolder = async (): Promise<string> => join(await realpath(dirname(program)), basename(program));
  return await realpath(program)
    .catch(inFolder)
    .catch(() => undefined);
}
