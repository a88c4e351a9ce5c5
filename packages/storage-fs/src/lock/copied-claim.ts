// A copy of a directory lacks everything that the node has acknowledged since the copy was made. The directory's lock file (claim) reveals such a
// copy, because it records its own inode number and birth time, and copying changes them (H116).
import { join } from 'node:path';
import type { StorageTrouble } from '@paxakos/core/contracts';
import { showText } from '@paxakos/settings';
import { lstat, stat } from '../files/file-calls.ts';
import { unlessShortage } from '../storage-errors.ts';
import type { Claim } from './claim-file.ts';
import type { Claimant } from './claimant.ts';

/** The name under which a copied claim stays in the directory, and outlasts each holder, until a node has dealt with the copy. */
export const copyMarkName = 'claim-copied';
export const copyMarkPath = (directory: string): string => join(directory, copyMarkName);

/** Resolves to the path of a file that shows the directory to be a copy: the mark, or a claim that its holder did not write as this file. */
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

/**
 * Resolves to true if the claim file's inode number or birth time differs from the one that its holder recorded in it. If the holder recorded
 * neither, compares the inode number of the directory. Device numbers are not compared, because a reboot may change them. On a shared volume, a
 * reboot may also change inode numbers, so those are compared only on a local disk.
 */
async function isCopy(directory: string, { path, text }: Claim, self: Claimant): Promise<boolean> {
  // `file` and `inode` are also present in a claim that its holder has released.
  const { file, inode } = JSON.parse(text) as Pick<Claimant, 'file' | 'inode'>;
  if (!file) return self.isLocal && inode.split(':')[1] !== self.inode.split(':')[1];
  const [, ino, birthNs] = file.split(':');
  const [found, folder] = [await lstat(path), await stat(directory)];
  // Find out whether birth times are real: without the system call statx, Node.js reports the change time as the birth time. Locking has just changed
  // the directory, so its real birth time differs from its change time.
  const knowsBirths = folder.birthtimeNs !== 0n && folder.birthtimeNs !== folder.ctimeNs;
  // On Linux, no program can set a birth time. So it proves the original, even if a new mount has given the file another inode number.
  if (knowsBirths && self.platform === 'linux') return birthNs !== String(found.birthtimeNs);
  // Compare the birth time too, because a copy often reuses the inode number of a deleted original.
  return (self.isLocal && ino !== String(found.ino)) || (knowsBirths && birthNs !== String(found.birthtimeNs));
}

export function copiedDirectory(directory: string): StorageTrouble {
  const problem = `${showText(directory)} is a copy of the directory that the node last used, or was moved to another disk, so it may lack changes`;
  const remedy =
    'A sole member lets its fencing tokens and versions jump ahead. A member with peers votes again once they have confirmed it. If they are no majority, as after a move of all members, run "paxakos force-active"';
  return { type: 'copied', reason: `${problem}. ${remedy}` };
}
