import { constants } from 'node:fs';
import { dirname, join } from 'node:path';
import { segmentNumber } from '../log/segment.ts';
import { chmod, close, type FileStats, fstat, lchown, lstat, open, readdir, stat } from './file-calls.ts';

/** Set-group-id, and write access for the group. Kubernetes gives a volume with `fsGroup` these bits. */
const groupBits = 0o2020;

/** Resolves to true if the users of a group share this directory. */
export async function isOfGroup(directory: string): Promise<boolean> {
  return (Number((await stat(directory)).mode) & groupBits) === groupBits;
}

/**
 * Lets the other users of a directory use a file or folder that this process has just created there. Root gives it to the owner of the log,
 * whose service could otherwise never start again. In the directory of a group, that group gets access.
 *
 * Never rejects: many volumes and containers allow neither change, and this process can use the file anyway.
 */
export async function shareFile(path: string, kind: 'file' | 'folder' = 'file'): Promise<void> {
  try {
    if (await isOfGroup(dirname(path)))
      await (isRoot() ? chmodUnlessLink : chmod)(path, kind === 'folder' ? 0o2770 : 0o660);
  } catch {
    // The file keeps its mode.
  }
  await giveToOwner(path);
}

/**
 * Like `shareFile`, for a new directory of a node or one of its parents. That keeps the mode of the umask, because the group of a project's
 * folder need not be trusted with the data. Only a volume with `fsGroup` opens it, unless the umask shuts the group out.
 */
export async function shareDirectory(path: string): Promise<void> {
  const isShared = async (): Promise<boolean> =>
    (Number((await stat(path)).mode) & constants.S_IRGRP) !== 0 && (await isInGroupVolume(dirname(path)));
  await ((await isShared().catch(() => false)) ? shareFile(path, 'folder') : giveToOwner(path));
}

/** Resolves to true if the group shares each folder from this one up to a mount point of root. */
async function isInGroupVolume(folder: string): Promise<boolean> {
  if (dirname(folder) === folder || !(await isOfGroup(folder))) return false;
  const [own, parent] = [await lstat(folder), await stat(dirname(folder))];
  return own.dev === parent.dev ? await isInGroupVolume(dirname(folder)) : own.uid === 0n;
}

const isRoot = (): boolean => process.geteuid?.() === 0;

/** If this process is root, gives its new file to the owner of the log in `directory`, or else of that directory. Never rejects. */
export async function giveToOwner(path: string, directory: string = dirname(path)): Promise<void> {
  try {
    const owner = isRoot() ? await ownerOf(directory) : undefined;
    if (owner !== undefined) await lchown(path, Number(owner.uid), Number(owner.gid));
  } catch {
    // The file keeps its owner.
  }
}

/** `O_PATH` of Linux, which Node.js does not name. Unlike other flags, it also opens a socket. */
const pathOnly = 0o10000000;

/** Any user of the group can replace the new file by a link, and root must not open the target of that link to the group. */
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

/** The log comes first, because a volume may belong to root. Resolves to `undefined` if root is the only user. */
async function ownerOf(directory: string): Promise<FileStats | undefined> {
  const segment = (await readdir(directory)).find((name) => segmentNumber(name) !== undefined);
  const log = segment === undefined ? undefined : await lstat(join(directory, segment)).catch(() => undefined);
  return [log, await stat(directory)].find((stats) => stats !== undefined && stats.uid !== 0n);
}
