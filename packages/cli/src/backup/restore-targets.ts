import { existsSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { gitIgnoreName } from '@paxakos/storage-fs/internal';
import { CommandError, exitCodes } from '../command-error.ts';
import { hasLog } from './inspect.ts';

/**
 * A directory that has only these entries counts as empty. File systems create the first four, and `mv data/* data/.old` leaves `.gitignore` behind.
 */
const volumeEntries: readonly string[] = ['lost+found', '.snapshot', '.zfs', '.DS_Store', gitIgnoreName];
/**
 * Returns true for a subfolder whose name begins with `.old`, which does not prevent a restore. A mounted volume cannot be renamed, so operators move
 * its old files into such a subfolder.
 */
const isSetAside = (name: string): boolean => name.startsWith('.old');

/**
 * Throws unless each of the `directories` is empty or missing, apart from the temporary paths in `drafts`. Also throws if their parent, `folder`, is
 * itself the directory of a node.
 */
export async function checkTargets(
  flag: string,
  folder: string,
  directories: readonly string[],
  drafts: readonly string[] = [],
): Promise<void> {
  const remedy = `stop all processes that use it, and keep it, but move it aside (within a volume, into a folder .old), or choose another folder with ${flag}`;
  const refusal = (problem: string): CommandError =>
    new CommandError(`${problem}: ${remedy}`, { exitCode: exitCodes.refused });
  // Ignore an error of the check. A folder that this user may not list cannot be the directory of one of this user's nodes.
  if (await hasLog(folder).catch(() => false)) throw refusal(`${folder} is the directory of a node`);
  for (const directory of directories) {
    const names = existsSync(directory) ? await readdir(directory) : [];
    const found = names.find(
      (name) => !volumeEntries.includes(name) && !isSetAside(name) && !drafts.includes(join(directory, name)),
    );
    if (found !== undefined) throw refusal(`${directory} is not empty, but contains ${found}`);
  }
}
