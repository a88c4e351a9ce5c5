import { existsSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { gitIgnoreName } from '@paxakos/storage-fs/shared';
import { CommandError, exitCodes } from '../command-error.ts';
import { hasLog } from './inspect.ts';

/** These entries may exist in an empty directory. File systems create the first four, and `mv data/* data/.old` leaves `.gitignore` behind. */
const volumeEntries: readonly string[] = ['lost+found', '.snapshot', '.zfs', '.DS_Store', gitIgnoreName];
/** A mounted volume cannot be renamed, so operators move its old files into a subfolder whose name begins with `.old`. */
const isSetAside = (name: string): boolean => name.startsWith('.old');

/** Throws unless the `directories` in `folder` are empty or missing, apart from `drafts`, and `folder` belongs to no node. */
export async function checkTargets(
  flag: string,
  folder: string,
  directories: readonly string[],
  drafts: readonly string[] = [],
): Promise<void> {
  const remedy = `stop all processes that use it, and keep it, but move it aside (within a volume, into a folder .old), or choose another folder with ${flag}`;
  const refusal = (problem: string): CommandError =>
    new CommandError(`${problem}: ${remedy}`, { exitCode: exitCodes.refused });
  // If this user may not list the parent folder, it cannot be the directory of one of this user's nodes.
  if (await hasLog(folder).catch(() => false)) throw refusal(`${folder} is the directory of a node`);
  for (const directory of directories) {
    const names = existsSync(directory) ? await readdir(directory) : [];
    const found = names.find(
      (name) => !volumeEntries.includes(name) && !isSetAside(name) && !drafts.includes(join(directory, name)),
    );
    if (found !== undefined) throw refusal(`${directory} is not empty, but contains ${found}`);
  }
}
