import { randomUUID } from 'node:crypto';
import { link, readdir, readFile, truncate, unlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { decodeIdentity, encodeIdentity, type ProcessIdentity } from './process-identity.ts';
import { codeOf } from './storage-errors.ts';

/** The claim of this process on a directory. */
export interface ClaimFile {
  readonly path: string;
  release(): Promise<void>;
}

/** The claim of another process on a directory. */
export interface ForeignClaim {
  readonly path: string;
  readonly holder: ProcessIdentity;
}

const claimName = /^claim-(\d+)$/;
const draftName = /^claim-.*\.tmp$/;

/**
 * Claims a directory by creating a file named `claim-N`. The claim with the highest N identifies the process that holds the directory, and
 * is never deleted. `link` creates the file with its complete text, and fails if the file exists, so only one process can make each claim.
 * The winner then deletes the lower claims. A slow process that has made a lower claim sees the higher one, and deletes its own. There is
 * therefore at most one holder, even if many processes try at the same time. `release` empties the file, which also works if the disk is
 * full.
 */
export async function claimDirectory(
  directory: string,
  self: ProcessIdentity,
  isGone: (holder: ProcessIdentity) => boolean | Promise<boolean>,
): Promise<ClaimFile | ForeignClaim> {
  for (;;) {
    const highest = highestOf(await readdir(directory));
    const path = claimPath(directory, highest);
    const text = highest === 0 ? '' : await textOf(path);
    if (text === undefined) continue; // another process has made a higher claim, and deleted this one
    // If the text identifies no process, the claim was released, or a power cut has damaged it. The claim of a running process is
    // always complete.
    const holder = decodeIdentity(text);
    if (holder !== undefined && !(await isGone(holder))) return { path, holder };
    const ours = claimPath(directory, highest + 1);
    if (await isClaimed(directory, highest + 1, encodeIdentity(self))) {
      return { path: ours, release: () => truncate(ours) };
    }
  }
}

/** Returns the process that the highest claim identifies, or undefined if it identifies none. */
export async function currentHolder(directory: string): Promise<ProcessIdentity | undefined> {
  const text = await textOf(claimPath(directory, highestOf(await readdir(directory))));
  return text === undefined ? undefined : decodeIdentity(text);
}

/** Tries to make the claim with this number. Returns true if that succeeds and there is no higher claim. */
async function isClaimed(directory: string, number: number, text: string): Promise<boolean> {
  const path = claimPath(directory, number);
  const draft = join(directory, `claim-${randomUUID()}.tmp`);
  await writeFile(draft, text);
  try {
    await link(draft, path);
  } catch (error) {
    // Another process has made this claim first, or has deleted this process's temporary file.
    if (codeOf(error) === 'EEXIST' || codeOf(error) === 'ENOENT') return false;
    throw error;
  } finally {
    await unlinkIfThere(draft);
  }
  const names = await readdir(directory);
  if (highestOf(names) > number) {
    await unlinkIfThere(path);
    return false;
  }
  const old = names.filter((name) => draftName.test(name) || (numberOf(name) > 0 && numberOf(name) < number));
  await Promise.all(old.map((name) => unlinkIfThere(join(directory, name))));
  return true;
}

async function textOf(path: string): Promise<string | undefined> {
  try {
    return await readFile(path, 'utf8');
  } catch (error) {
    if (codeOf(error) === 'ENOENT') return undefined;
    throw error;
  }
}

async function unlinkIfThere(path: string): Promise<void> {
  try {
    await unlink(path);
  } catch (error) {
    if (codeOf(error) !== 'ENOENT') throw error;
  }
}

function highestOf(names: readonly string[]): number {
  return names.reduce((highest, name) => Math.max(highest, numberOf(name)), 0);
}

function claimPath(directory: string, number: number): string {
  return join(directory, `claim-${number}`);
}

function numberOf(name: string): number {
  return Number(claimName.exec(name)?.[1] ?? 0);
}
