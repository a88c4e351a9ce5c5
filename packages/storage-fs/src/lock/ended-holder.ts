import { type FileStats, lstat } from '../files/file-calls.ts';
import type { Claimant } from './claimant.ts';

/** The text of a claim that its holder has released. It has no `id`, so no release of this package takes it for a valid claim. */
interface Release extends Pick<Claimant, 'boot' | 'formats' | 'inode'> {
  readonly released: string;
  /** The `fileIdOf` the claim. */
  readonly file: string;
}

/**
 * Identifies a file. A copy can get the inode number of a deleted original, but Linux lets no program set the time of birth. Returns an
 * empty string if the file system does not record that time.
 */
export function fileIdOf({ dev, ino, birthtimeNs }: FileStats): string {
  return birthtimeNs === 0n ? '' : `${dev}:${ino}:${birthtimeNs}`;
}

export function encodeRelease({ id, boot, formats, inode }: Claimant, claim: FileStats): string {
  return `${JSON.stringify({ released: id, boot, inode, file: fileIdOf(claim), formats } satisfies Release)}\n`;
}

/** Returns the id of the holder that has released the claim at `path`, if this very file received the release. */
export async function releasedHolder(path: string, text: string, self: Claimant): Promise<string | undefined> {
  try {
    const release = JSON.parse(text) as Release;
    const stats = await lstat(path);
    // A restore that overwrites the file in place sets the time of modification back.
    const isOriginal = isSameFile(release.file, stats) && stats.ctimeNs === stats.mtimeNs;
    return isOriginal && isHere(release, self) && typeof release.released === 'string' ? release.released : undefined;
  } catch {
    return undefined;
  }
}

/** Returns the id of a holder whose socket at `path` refuses connections, if the holder has created this very socket. */
export async function deadHolder(path: string, holder: Claimant, self: Claimant): Promise<string | undefined> {
  const stats = await lstat(path).catch(() => undefined);
  return stats !== undefined && isSameFile(holder.socketFile, stats) && isHere(holder, self) ? holder.id : undefined;
}

function isSameFile(id: string | undefined, stats: FileStats): boolean {
  return id !== '' && id === fileIdOf(stats);
}

/** After a reboot, a disk cannot be told from its clone, whose original may still be in use. */
function isHere({ boot, inode }: Pick<Claimant, 'boot' | 'inode'>, self: Claimant): boolean {
  return self.boot !== '' && boot === self.boot && inode === self.inode;
}
