import { constants } from 'node:fs';
import { dirname, join } from 'node:path';
import { segmentNumber } from '../log/segment.ts';
import { unlessShortage } from '../storage-errors.ts';
import { chmod, close, type FileStats, fstat, lchown, lstat, open, readdir, stat } from './file-calls.ts';

/**
 * The mode bits of a directory that a group shares: set-group-id, and write access for the group. Kubernetes sets them on a volume with `fsGroup`.
 */
const groupBits = 0o2020;

/** Resolves to true if the users of a group share this directory. */
export async function isOfGroup(directory: string): Promise<boolean> {
  return (Number((await stat(directory)).mode) & groupBits) === groupBits;
}

/**
 * Gives the other users of a directory access to a file or folder that this process has just created there. If this process is root, it transfers the
 * file to the owner of the log, because the service runs as that user, and could never start again with a file that belongs to root. In a directory
 * that a group shares, the group gets access.
 *
 * Never rejects: many volumes and containers allow no change of owner or mode, and this process can use the file anyway.
 */
export async function shareFile(path: string, kind: 'file' | 'folder' = 'file'): Promise<void> {
  await giveToGroup(path, kind).catch(() => {});
  await giveToOwner(path);
}

/** Like `shareFile`, but rejects for a shortage of descriptors or memory. The caller creates the file again, because the next start must open it. */
export async function shareOrRethrowShortage(path: string): Promise<void> {
  await giveToGroup(path, 'file').catch(unlessShortage(undefined));
  await changeOwner(path, dirname(path)).catch(unlessShortage(undefined));
}

async function giveToGroup(path: string, kind: 'file' | 'folder'): Promise<void> {
  if (await isOfGroup(dirname(path)))
    await (isRoot() ? chmodUnlessLink : chmod)(path, kind === 'folder' ? 0o2770 : 0o660);
}

/**
 * Like `shareFile`, for a node's new directory or one of its parents. Such a directory normally keeps the mode that the umask gives it, because
 * the group of a project folder may not be trusted with the data. The group gets access only in a volume with `fsGroup`, and only if the umask
 * lets the group read.
 */
export async function shareDirectory(path: string): Promise<void> {
  const isShared = async (): Promise<boolean> =>
    (Number((await stat(path)).mode) & constants.S_IRGRP) !== 0 && (await isInGroupVolume(dirname(path)));
  await ((await isShared().catch(() => false)) ? shareFile(path, 'folder') : giveToOwner(path));
}

/** Resolves to true if this folder and all its parents up to the mount point are shared by a group, and root owns the mount point. */
async function isInGroupVolume(folder: string): Promise<boolean> {
  if (dirname(folder) === folder || !(await isOfGroup(folder))) return false;
  const [own, parent] = [await lstat(folder), await stat(dirname(folder))];
  return own.dev === parent.dev ? await isInGroupVolume(dirname(folder)) : own.uid === 0n;
}

const isRoot = (): boolean => process.geteuid?.() === 0;

/**
 * If this process is root, gives the new file at `path` to the user who owns the log in `directory`, or else to the owner of `directory`. Never
 * rejects.
 */
export async function giveToOwner(path: string, directory: string = dirname(path)): Promise<void> {
  await changeOwner(path, directory).catch(() => {});
}

async function changeOwner(path: string, directory: string): Promise<void> {
  const owner = isRoot() ? await ownerOf(directory) : undefined;
  if (owner !== undefined) await lchown(path, Number(owner.uid), Number(owner.gid));
}

/** Linux's `O_PATH` flag, for which Node.js has no constant. Unlike other flags, it can also open a socket file. */
const pathOnly = 0o10000000;

/**
 * Like `chmod`, but never follows a symbolic link. A user of the group could replace the new file by a link, and root would then expose the
 * link's target.
 */
async function chmodUnlessLink(path: string, mode: number): Promise<void> {
  if (process.platform !== 'linux') return;
  const descriptor = await open(path, pathOnly | constants.O_NOFOLLOW);
  try {
    const isLink = (Number((await fstat(descriptor)).mode) & constants.S_IFMT) === constants.S_IFLNK;
    if (!isLink) await chmod(`/proc/self/fd/${descriptor}`, mode);
  } finally {
    await close(descriptor);
  }
}

/**
 * Finds the user who should own new files. Resolves to the stats of a log file, or of the directory if there is no log or root owns it. Resolves to
 * `undefined` if root owns the directory too. The log is tried first, because a volume's directory may belong to root.
 */
async function ownerOf(directory: string): Promise<FileStats | undefined> {
  const segment = (await readdir(directory)).find((name) => segmentNumber(name) !== undefined);
  const log =
    segment === undefined ? undefined : await lstat(join(directory, segment)).catch(unlessShortage(undefined));
  return [log, await stat(directory)].find((stats) => stats !== undefined && stats.uid !== 0n);
}
