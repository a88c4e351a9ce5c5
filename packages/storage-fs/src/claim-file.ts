import { close, fstat, ftruncate, open } from 'node:fs';
import { link, lstat, readdir, readFile, unlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { type Claimant, decodeClaimant, encodeClaimant } from './claimant.ts';
import { codeOf } from './storage-errors.ts';

/** The claim with the highest number in a directory. The number is 0 if the directory has no claim. */
export interface HighestClaim {
  readonly number: bigint;
  readonly path: string;
  /** Undefined if the claim was released, or a power cut has damaged it. The claim of a running process is always complete. */
  readonly holder: Claimant | undefined;
}

const claimName = /^claim-([1-9]\d*)$/;
const draftName = /^claim-[0-9a-f]{16}\.tmp$/;
const claimBytesMax = 4_096;

/**
 * The claim of this process on a directory: a file named `claim-N`. The claim with the highest N identifies the holder, and is never
 * deleted. `link` creates the file with its complete text, and fails if the file exists, so only one process can make each claim. The winner
 * then deletes the lower claims. A slow process that has made a lower claim sees the higher one, and deletes its own. There is therefore at
 * most one holder, even if many processes try at the same time.
 */
export class ClaimFile {
  readonly #path: string;
  /**
   * Keeps the inode in use, so that no other file can get its number. This is a plain descriptor, because Node.js closes a `FileHandle`
   * that is garbage collected.
   */
  readonly #descriptor: number;

  private constructor(path: string, descriptor: number) {
    this.#path = path;
    this.#descriptor = descriptor;
  }

  /** Tries to make the claim with this number. Resolves to undefined if another process has made this claim or a higher one. */
  static async make(directory: string, number: bigint, self: Claimant): Promise<ClaimFile | undefined> {
    const path = claimPath(directory, number);
    const draft = join(directory, `claim-${self.id}.tmp`);
    let descriptor: number;
    try {
      await writeFile(draft, encodeClaimant(self));
      await link(draft, path);
      descriptor = await promisify(open)(path, 'r+');
    } catch (error) {
      // Another process has made this claim first, or has won and deleted this process's files.
      if (codeOf(error) === 'EEXIST' || codeOf(error) === 'ENOENT') return undefined;
      throw error;
    } finally {
      await discard(draft);
    }
    let isWon = false;
    try {
      const names = await readdir(directory);
      isWon = highestOf(names) === number;
      const isOld = (name: string): boolean => draftName.test(name) || (numberOf(name) > 0n && numberOf(name) < number);
      for (const old of isWon ? names.filter(isOld).map((name) => join(directory, name)) : [path]) await discard(old);
    } finally {
      if (!isWon) await promisify(close)(descriptor);
    }
    return isWon ? new ClaimFile(path, descriptor) : undefined;
  }

  /** Resolves to false if the claim was deleted or emptied, or if its path leads to another file, such as a copy. */
  async isInPlace(): Promise<boolean> {
    try {
      const named = await lstat(this.#path);
      const own = await promisify(fstat)(this.#descriptor);
      return named.ino === own.ino && named.dev === own.dev && own.size > 0;
    } catch (error) {
      if (isAbsence(error)) return false;
      throw error;
    }
  }

  /** Empties the file, which also works if the disk is full. */
  async release(): Promise<void> {
    try {
      await promisify(ftruncate)(this.#descriptor, 0);
    } catch (error) {
      if (!isAbsence(error)) throw error;
    } finally {
      await promisify(close)(this.#descriptor);
    }
  }
}

export async function highestClaim(directory: string): Promise<HighestClaim> {
  for (;;) {
    const number = highestOf(await readdir(directory));
    const path = claimPath(directory, number);
    if (number === 0n) return { number, path, holder: undefined };
    try {
      // A stranger's file can have the name of a claim. Reading a named pipe, for example, would never end.
      const stats = await lstat(path);
      const text = stats.isFile() && stats.size <= claimBytesMax ? await readFile(path, 'utf8') : '';
      return { number, path, holder: decodeClaimant(text) };
    } catch (error) {
      // Another process has made a higher claim, and deleted this one.
      if (codeOf(error) !== 'ENOENT') throw error;
    }
  }
}

/** Returns true if an error means that a file no longer exists. NFS reports ESTALE if another machine has deleted the file. */
export function isAbsence(error: unknown): boolean {
  return ['ENOENT', 'ENOTDIR', 'ESTALE'].includes(codeOf(error) ?? '');
}

/** Deletes a draft or a lower claim. If that fails, the file does no harm. */
async function discard(path: string): Promise<void> {
  await unlink(path).catch(() => {});
}

function highestOf(names: readonly string[]): bigint {
  let highest = 0n;
  for (const number of names.map(numberOf)) if (number > highest) highest = number;
  return highest;
}

function claimPath(directory: string, number: bigint): string {
  return join(directory, `claim-${number}`);
}

function numberOf(name: string): bigint {
  return BigInt(claimName.exec(name)?.[1] ?? 0);
}
