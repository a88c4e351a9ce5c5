import { existsSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { gitIgnoreName } from '@paxakos/storage-fs/shared';
import { CommandError, exitCodes } from '../command-error.ts';
import { hasLog } from './inspect.ts';

/** File systems put these into an empty volume, and `mv data/* data/.old` leaves the last one. */
const volumeEntries: readonly string[] = ['lost+found', '.snapshot', '.zfs', '.DS_Store', gitIgnoreName];
/** In a mounted volume, which cannot be renamed, the old files go into such a folder. */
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
  // A parent that this user may enter but not list holds no node of this user.
  if (await hasLog(folder).catch(() => false)) throw refusal(`${folder} is the directory of a node`);
  for (const directory of directories) {
    const names = existsSync(directory) ? await readdir(directory) : [];
    const found = names.find(
      (name) => !volumeEntries.includes(name) && !isSetAside(name) && !drafts.includes(join(directory, name)),
    );
    if (found !== undefined) throw refusal(`${directory} is not empty, but contains ${found}`);
  }
}
