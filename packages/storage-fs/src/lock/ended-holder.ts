import { type FileStats, lstat } from '../files/file-calls.ts';
import type { Claimant } from './claimant.ts';
import { exists } from './liveness-of.ts';

/** The content of a released claim. It has no `id`, so no version of this package mistakes it for a valid claim. */
interface Release extends Pick<Claimant, 'boot' | 'formats' | 'inode'> {
  readonly released: string;
  /** The identity of the claim file (see `fileIdOf`). */
  readonly file: string;
  /** Set if the holder's process had unfinished work. The holder has then ended only once that process has. */
  readonly working?: Pick<Claimant, 'pid' | 'pidSpace'>;
}

/**
 * Identifies a file by its device, inode and birth time. A copy can reuse the inode number of a deleted original, but on Linux no program can
 * set the birth time. Returns an empty string if the file system does not record that time.
 */
export function fileIdOf({ dev, ino, birthtimeNs }: FileStats): string {
  return birthtimeNs === 0n ? '' : `${dev}:${ino}:${birthtimeNs}`;
}

export function encodeRelease(holder: Claimant, claim: FileStats, hasUnfinishedWork: boolean): string {
  const { id, boot, formats, inode, pid, pidSpace = '' } = holder;
  const work = hasUnfinishedWork && { working: { pid, pidSpace } };
  return `${JSON.stringify({ released: id, boot, inode, file: fileIdOf(claim), formats, ...work } satisfies Release)}\n`;
}

/** Resolves to the id of the holder that has released the claim at `path`, unless the file is a copy or was restored. */
export async function releasedHolder(path: string, text: string, self: Claimant): Promise<string | undefined> {
  try {
    const release = JSON.parse(text) as Release;
    if (mayStillWork(release, self)) return undefined;
    const stats = await lstat(path);
    // A restore that overwrites the file in place sets its mtime back, so that mtime and ctime differ.
    const isOriginal = isSameFile(release.file, stats) && stats.ctimeNs === stats.mtimeNs;
    return isOriginal && isHere(release, self) && typeof release.released === 'string' ? release.released : undefined;
  } catch {
    return undefined;
  }
}

/** Resolves to the id of a holder whose socket at `path` refuses connections, if the socket file is the original one that the holder created. */
export async function deadHolder(path: string, holder: Claimant, self: Claimant): Promise<string | undefined> {
  const stats = await lstat(path).catch(() => undefined);
  return stats !== undefined && isSameFile(holder.socketFile, stats) && isHere(holder, self) ? holder.id : undefined;
}

function mayStillWork({ working }: Release, { pidSpace }: Claimant): boolean {
  // A PID means nothing outside its namespace.
  return working !== undefined && (!pidSpace || working.pidSpace !== pidSpace || exists(working.pid));
}

function isSameFile(id: string | undefined, stats: FileStats): boolean {
  return id !== '' && id === fileIdOf(stats);
}

/**
 * Returns true if a claim was written for this very directory, and since this machine last booted. After a reboot, this disk could be a clone whose
 * original is still in use.
 */
function isHere({ boot, inode }: Pick<Claimant, 'boot' | 'inode'>, self: Claimant): boolean {
  return self.boot !== '' && boot === self.boot && inode === self.inode;
}
