import { hostname } from 'node:os';
import { readlink, readText, stat, statfs } from '../files/file-calls.ts';
import type { HolderTraits } from '../files/file-system.ts';
import { unlessShortage } from '../storage-errors.ts';

/** A process that claims a directory, and its view of this directory. */
export interface Claimant extends HolderTraits {
  /** A random id for one attempt to lock the directory. */
  readonly id: string;
  readonly hasSocket: boolean;
  /** The identity of its socket file (see `fileIdOf`). Empty if it is unknown. */
  readonly socketFile?: string;
  /** The identity of its claim file (see `fileIdOf`). Absent in an old claim, and on a volume without hard links. */
  readonly file?: string;
  readonly pid: number;
  /** The Linux PID namespace in which `pid` is valid. Empty if it is unknown. */
  readonly pidSpace?: string;
  readonly host: string;
  /** The value of `process.platform`. */
  readonly platform: string;
  /** The boot id of Linux, which all containers on a machine share. Empty if it is unknown. */
  readonly boot: string;
  /** The device and inode numbers of the directory. A copy of the directory has other numbers. */
  readonly inode: string;
  /** True if only one machine at a time can mount the file system. */
  readonly isLocal: boolean;
}

/** The `statfs` types of Linux for file systems that only one machine at a time can mount. Any other type may be shared. */
const localTypes: ReadonlySet<number> = new Set(
  Object.values({
    bcachefs: 0xca451a4e,
    btrfs: 0x9123683e,
    ext: 0xef53,
    f2fs: 0xf2f52010,
    jffs2: 0x72b6,
    jfs: 0x3153464a,
    overlay: 0x794c7630,
    ramfs: 0x858458f6,
    tmpfs: 0x01021994,
    ubifs: 0x24051905,
    xfs: 0x58465342,
    zfs: 0x2fc12fc1,
  }),
);

/** Describes this process as a claimant of a directory. */
export async function thisClaimant(directory: string, id: string, hasSocket: boolean): Promise<Claimant> {
  const { dev, ino } = await stat(directory);
  const boot = await readText('/proc/sys/kernel/random/boot_id').catch(unlessShortage(''));
  const type = (await statfs(directory).catch(unlessShortage(undefined)))?.type ?? 0;
  return {
    id,
    hasSocket,
    pid: process.pid,
    pidSpace: await readlink('/proc/self/ns/pid').catch(unlessShortage('')),
    host: hostname(),
    platform: process.platform,
    boot: boot.trim(),
    inode: `${dev}:${ino}`,
    isLocal: process.platform === 'linux' ? localTypes.has(type >>> 0) : await isOnSystemDisk(dev),
  };
}

/**
 * macOS has no fixed numbers for file system types. So a directory counts as local if it is on the device of `/tmp`, which also holds the home
 * folders.
 */
async function isOnSystemDisk(dev: bigint): Promise<boolean> {
  return process.platform === 'darwin' && (await stat('/tmp').catch(() => undefined))?.dev === dev;
}

export function encodeClaimant(claimant: Claimant): string {
  return `${JSON.stringify(claimant)}\n`;
}

/** Returns undefined if the text is not a complete claim. */
export function decodeClaimant(text: string): Claimant | undefined {
  try {
    const claimant = JSON.parse(text) as Claimant;
    const { id, hasSocket, socketFile = '', pid, pidSpace = '', host, platform, boot, inode, isLocal } = claimant;
    const hasTexts = [id, socketFile, pidSpace, host, platform, boot, inode].every((each) => typeof each === 'string');
    if (!hasTexts || !/^[0-9a-f]{16}$/.test(id) || !Number.isSafeInteger(pid)) return undefined;
    return { ...claimant, hasSocket: hasSocket === true, isLocal: isLocal === true };
  } catch {
    return undefined;
  }
}
