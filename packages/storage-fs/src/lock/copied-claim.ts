// A copy of a directory lacks everything that the node has acknowledged since the copy was made. A directory in which a file was replaced is a copy:
// the lock file (claim) records its own inode number and birth time, the inventory records those of the log, and copying changes them (H116).
import { join } from 'node:path';
import type { StorageTrouble } from '@paxakos/core/contracts';
import { showText } from '@paxakos/settings';
import { type FileStats, lstat, readdir, readText, stat } from '../files/file-calls.ts';
import { unlessShortage } from '../storage-errors.ts';
import type { Claim } from './claim-file.ts';
import type { Claimant } from './claimant.ts';
import { inventoryName, pathsByKey } from './inventory.ts';

/** The name under which a copied claim stays in the directory, and outlasts each holder, until a node has dealt with the copy. */
export const copyMarkName = 'claim-copied';
export const copyMarkPath = (directory: string): string => join(directory, copyMarkName);

/** Resolves to the path of a file that shows the directory to be a copy: the mark, or a claim whose holder has used other files. */
export async function signOfCopy(
  directory: string,
  claims: readonly Claim[],
  self: Claimant,
): Promise<string | undefined> {
  const mark = copyMarkPath(directory);
  if (await lstat(mark).catch(unlessShortage(undefined))) return mark;
  for (const claim of claims) if (await isCopy(directory, claim, self).catch(unlessShortage(false))) return claim.path;
  return undefined;
}

/** Resolves to true if the claim, or a file in the inventory of its holder, is not the file that the holder has recorded. */
async function isCopy(directory: string, { path, text }: Claim, self: Claimant): Promise<boolean> {
  // A claim that its holder has released has the id in `released`.
  const { file, id, inode, released } = JSON.parse(text) as Claimant & { readonly released?: string };
  const folder = await stat(directory);
  const isReplaced = async (recorded: string, at: string): Promise<boolean> =>
    isOtherFile(recorded, await lstat(at), folder, self);
  // A claim that does not record its own file has at least the inode number of the directory.
  if (file ? await isReplaced(file, path) : self.isLocal && inode.split(':')[1] !== String(folder.ino)) return true;
  const inventory = JSON.parse(await readText(join(directory, inventoryName)));
  // A later holder that keeps no inventory, as of release 0.11, may have replaced files itself.
  if (inventory.holder !== (id ?? released)) return false;
  for (const [key, at] of await pathsByKey({ list: readdir }, directory))
    if (key in inventory.files && (await isReplaced(inventory.files[key], at))) return true;
  return false;
}

/**
 * Returns true if a file's inode number or birth time differs from the recorded one. Device numbers are not compared, because a reboot may change
 * them. On a shared volume, a reboot may also change inode numbers, so those are compared only on a local disk.
 */
function isOtherFile(recorded: string, found: FileStats, folder: FileStats, self: Claimant): boolean {
  const [, ino, birthNs] = recorded.split(':');
  // Find out whether birth times are real: without the system call statx, Node.js reports the change time as the birth time. Locking has changed
  // the directory, so its real birth time differs from its change time.
  const knowsBirths = birthNs !== '0' && folder.birthtimeNs !== 0n && folder.birthtimeNs !== folder.ctimeNs;
  // On Linux, no program can set a birth time. So it proves the original, even if a new mount has given the file another inode number.
  if (knowsBirths && self.platform === 'linux') return birthNs !== String(found.birthtimeNs);
  // Compare the birth time too, because a copy often reuses the inode number of a deleted original.
  return (self.isLocal && ino !== String(found.ino)) || (knowsBirths && birthNs !== String(found.birthtimeNs));
}

export function copiedDirectory(directory: string): StorageTrouble {
  const problem = `${showText(directory)} is a copy of the directory that the node last used, or was moved to another disk, so it may lack changes`;
  const remedy =
    'A sole member goes on as after a restore, and its fencing tokens and versions jump ahead. A member with peers votes again once they have confirmed it. If they are no majority, as after a move of all members, run "paxakos force-active"';
  return { type: 'copied', reason: `${problem}. ${remedy}` };
}
