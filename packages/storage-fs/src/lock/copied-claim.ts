// A copy of a directory lacks everything that the node has acknowledged since the copy was made. The claim file reveals such a copy (H116).
import type { StorageTrouble } from '@paxakos/core/contracts';
import { showText } from '@paxakos/settings';
import { lstat, stat } from '../files/file-calls.ts';
import type { Claim } from './claim-file.ts';
import type { Claimant } from './claimant.ts';

/** Resolves to true if one of these claim files is a copy of the file that its holder wrote. If that is uncertain, resolves to false. */
export async function hasCopiedClaim(directory: string, claims: readonly Claim[], self: Claimant): Promise<boolean> {
  for (const claim of claims) if (await isCopy(directory, claim, self).catch(() => false)) return true;
  return false;
}

/** Ignores the device number, which a reboot may change. Compares inode numbers only on a local disk, for the same reason. */
async function isCopy(directory: string, { path, text }: Claim, self: Claimant): Promise<boolean> {
  // A released claim has these fields too.
  const { file, inode } = JSON.parse(text) as Pick<Claimant, 'file' | 'inode'>;
  if (!file) return self.isLocal && inode.split(':')[1] !== self.inode.split(':')[1];
  const [, ino, birthNs] = file.split(':');
  const [found, folder] = [await lstat(path), await stat(directory)];
  // Without statx, Node.js reports the change time as the birth time. The lock has just changed the directory, so real times differ.
  const knowsBirths = folder.birthtimeNs !== 0n && folder.birthtimeNs !== folder.ctimeNs;
  // Compare the birth time too, because a copy often reuses the inode number of a deleted original.
  return (self.isLocal && ino !== String(found.ino)) || (knowsBirths && birthNs !== String(found.birthtimeNs));
}

export function copiedDirectory(directory: string): StorageTrouble {
  const problem = `${showText(directory)} is a copy of the directory that the node last used. If the original ran on after it was copied, those changes are missing here, and locks repeat their tokens`;
  const remedy =
    'For a sole member, stop its callers, run "paxakos backup", and restore that backup: its tokens then jump. A member with peers must start on an empty directory instead. If you have only moved a stopped node, all is well';
  return { type: 'copied', reason: `${problem}. ${remedy}` };
}
