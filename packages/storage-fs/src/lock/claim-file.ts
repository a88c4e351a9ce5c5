import { basename, join } from 'node:path';
import {
  close,
  fstat,
  ftruncate,
  isFile,
  lchown,
  link,
  lstat,
  open,
  readdir,
  readText,
  unlink,
  write,
  writeFile,
} from '../files/file-calls.ts';
import { shareFile } from '../files/share-file.ts';
import { codeOf, isUnsupported, unlessShortage } from '../storage-errors.ts';
import { type Claimant, decodeClaimant, encodeClaimant, thisClaimant } from './claimant.ts';
import { encodeRelease, fileIdOf } from './ended-holder.ts';
import { inventoryName } from './inventory.ts';

/** A claim is a lock file named `claim-N`, which describes the process that holds the directory or tries to. */
export interface Claim {
  readonly number: bigint;
  readonly path: string;
  readonly text: string;
  /** Undefined if the claim was released, or is incomplete. The claim of a process that holds the directory is always complete. */
  readonly holder: Claimant | undefined;
}

const claimName = /^claim-([1-9]\d*)$/;
const draftName = /^claim-[0-9a-f]{16}\.tmp$/;
const claimBytesMax = 4_096;

/**
 * This process's claim on a directory: a lock file named `claim-N`. The file is created exclusively, so only one process at a time can have each
 * N.
 *
 * `make` creates the claim. A process that has lost the race, or has changed nothing, deletes it with `withdraw`. Otherwise, the process calls
 * `replace` to delete older claims, and finally `release`, which leaves the file in place but invalidates it.
 */
export class ClaimFile {
  readonly #directory: string;
  readonly #path: string;
  readonly #number: bigint;
  readonly #claimant: Claimant;
  /** The open claim file. While it is open, no other file can get its inode number, by which `isInPlace` recognises the file. */
  readonly #descriptor: number;

  private constructor(directory: string, number: bigint, claimant: Claimant, descriptor: number) {
    this.#directory = directory;
    this.#path = claimPath(directory, number);
    this.#number = number;
    this.#claimant = claimant;
    this.#descriptor = descriptor;
  }

  /** Tries to make the claim with this number. Resolves to undefined if another process was first. */
  static async make(directory: string, number: bigint, self: Claimant): Promise<ClaimFile | undefined> {
    const path = claimPath(directory, number);
    const draft = join(directory, `claim-${self.id}.tmp`);
    try {
      await writeFile(draft, '');
      await writeFile(draft, encodeClaimant({ ...self, file: fileIdOf(await lstat(draft)) }));
      await shareFile(draft);
      // The hard link makes the claim appear at once, complete and with its own identity. On a volume without hard links, write the claim directly.
      await link(draft, path).catch(async (error: unknown) => {
        if (!isUnsupported(error)) throw error;
        await writeFile(path, encodeClaimant(self), { flag: 'wx' });
        await shareFile(path);
      });
      return new ClaimFile(directory, number, self, await open(path, 'r+'));
    } catch (error) {
      // Another process has made this claim first, or has won and deleted this process's files.
      if (codeOf(error) === 'EEXIST' || codeOf(error) === 'ENOENT') return undefined;
      throw error;
    } finally {
      await discard(draft);
    }
  }

  /** Deletes the leftovers of other attempts among the file names `names`: temporary claim files, and claims with a lower number than this one. */
  async replace(names: readonly string[]): Promise<void> {
    for (const name of names) {
      const isLower = numberOf(name) > 0n && numberOf(name) < this.#number;
      if (isLower || draftName.test(name)) await discard(join(this.#directory, name));
    }
  }

  /** Resolves to false if the claim was deleted or emptied, or if its path leads to another file, such as a copy. */
  async isInPlace(): Promise<boolean> {
    try {
      const named = await lstat(this.#path);
      const own = await fstat(this.#descriptor);
      return named.ino === own.ino && named.dev === own.dev && own.size > 0;
    } catch (error) {
      if (isAbsence(error)) return false;
      throw error;
    }
  }

  /** Deletes the claim, as if it had never been made. */
  async withdraw(): Promise<void> {
    let isOwn: boolean;
    try {
      isOwn = await this.isInPlace();
    } finally {
      await close(this.#descriptor);
    }
    if (isOwn) await unlink(this.#path).catch(ignoreAbsence);
  }

  /** Releases the claim by emptying its file, which works even on a full disk. Then tries to record in the file which process has released it. */
  async release(hasUnfinishedWork: boolean): Promise<void> {
    try {
      await ftruncate(this.#descriptor);
      await this.#noteRelease(hasUnfinishedWork).catch(() => {});
    } catch (error) {
      ignoreAbsence(error);
    } finally {
      await close(this.#descriptor);
    }
  }

  async #noteRelease(hasUnfinishedWork: boolean): Promise<void> {
    const stats = await fstat(this.#descriptor);
    await write(this.#descriptor, [Buffer.from(encodeRelease(this.#claimant, stats, hasUnfinishedWork))], 0);
  }
}

/** Returns the claims in a directory, the highest first. */
export async function claimsIn(directory: string): Promise<readonly Claim[]> {
  for (;;) {
    const numbers = (await readdir(directory)).map(numberOf).filter((number) => number > 0n);
    numbers.sort((a, b) => (a < b ? 1 : -1));
    try {
      const claims: Claim[] = [];
      for (const number of numbers) claims.push(await readClaim(directory, number));
      return claims;
    } catch (error) {
      // A claim file has vanished since the listing: it was withdrawn, or a higher claim has replaced it. List the directory again.
      if (codeOf(error) !== 'ENOENT') throw error;
    }
  }
}

/** Identifies the file of a claim. */
export interface ClaimIdentity {
  readonly name: string;
  readonly dev: number;
  readonly ino: number;
}

/**
 * Resolves to the identity of the claim file of the holder with this id; `undefined` if there is none, or if other machines can mount the volume. As
 * long as the claim's name leads to this same file, no other process has changed the log. That holds because in every release of paxakos, a new
 * holder deletes the older claims before its first change.
 */
export async function localClaimOf(directory: string, holderId: string): Promise<ClaimIdentity | undefined> {
  const claim = (await claimsIn(directory)).find(({ holder }) => holder?.id === holderId && holder.isLocal);
  if (claim === undefined) return undefined;
  const { dev, ino } = await lstat(claim.path);
  // The directory may have been replaced meanwhile.
  if ((await readText(claim.path)) !== claim.text) return undefined;
  return { name: basename(claim.path), dev: Number(dev), ino: Number(ino) };
}

/**
 * Renews the status change time (ctime) of each claim that its holder has not released, which makes the replicas of that holder drop their read caches
 * (decision 52). Skips the claims in a copy, which has no such replicas, and those on a read-only mount.
 */
export async function touchClaims(directory: string): Promise<void> {
  const { inode } = await thisClaimant(directory, '', false);
  for (const { path, holder } of await claimsIn(directory))
    if (holder?.isLocal === true && holder.inode === inode) await touch(path).catch(unlessShortage(undefined));
}

/** Gives a file the owner that it has, which changes only its ctime. On Linux, the id -1 does that, and every user may pass it. */
async function touch(path: string): Promise<void> {
  const uid = process.platform === 'linux' ? -1 : Number((await lstat(path)).uid);
  await lchown(path, uid, -1);
}

/**
 * Deletes the claims in a new directory that no node uses. Otherwise, the directory would look like a copy after it is moved to its target
 * machine.
 */
export async function deleteClaims(directory: string): Promise<void> {
  for (const { path } of await claimsIn(directory)) await unlink(path);
  await discard(join(directory, inventoryName));
}

async function readClaim(directory: string, number: bigint): Promise<Claim> {
  const path = claimPath(directory, number);
  // An unrelated file can have the name of a claim, so read only small regular files. Reading a named pipe, for example, would never end.
  const stats = await lstat(path);
  const text = isFile(stats) && stats.size <= claimBytesMax ? await readText(path) : '';
  return { number, path, text, holder: decodeClaimant(text) };
}

function ignoreAbsence(error: unknown): void {
  if (!isAbsence(error)) throw error;
}

/** Returns true if an error means that a file no longer exists. NFS reports ESTALE if another machine has deleted the file. */
export function isAbsence(error: unknown): boolean {
  return ['ENOENT', 'ENOTDIR', 'ESTALE'].includes(codeOf(error) ?? '');
}

/** Deletes a temporary or outdated claim file. Ignores errors, because such a file does no harm. */
async function discard(path: string): Promise<void> {
  await unlink(path).catch(() => {});
}

function claimPath(directory: string, number: bigint): string {
  return join(directory, `claim-${number}`);
}

function numberOf(name: string): bigint {
  return BigInt(claimName.exec(name)?.[1] ?? 0);
}
