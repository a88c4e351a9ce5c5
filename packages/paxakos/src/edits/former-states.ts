// Keeps backups of the snapshots that `thaw` has not restored exactly. They are stored in the node's directory, and `paxakos restore` reads them.
import { open, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { StoredSnapshot } from '@paxakos/core';
import { files, shareFile } from '@paxakos/storage-fs/internal';

/** Whether `thaw` has lost a part of the snapshot, or has only converted it. */
type Kind = 'lost' | 'converted';

/**
 * The number of oldest backups to keep in addition to the newest one. After a loss, only the first backup still has the lost values, and
 * each restart may add another backup.
 */
const oldestKept: Readonly<Record<Kind, number>> = { lost: 2, converted: 0 };

/** Resolves to the paths of the backup files of this kind, the oldest first. */
export async function formerStates(directory: string, kind: Kind): Promise<string[]> {
  const pattern = new RegExp(`^${kind}-state-(\\d+)\\.backup$`);
  const roundOf = (name: string): number => Number(pattern.exec(name)?.[1]);
  const names = (await files.readdir(directory)).filter((name) => pattern.test(name));
  return names.sort((a, b) => roundOf(a) - roundOf(b)).map((name) => join(directory, name));
}

/**
 * Copies a snapshot to a backup file, and resolves to its path. The directory needs no sync here, because the storage syncs it before it
 * deletes the original snapshot.
 */
export async function keepFormerState(directory: string, kind: Kind, snapshot: StoredSnapshot): Promise<string> {
  const path = join(directory, `${kind}-state-${snapshot.round}.backup`);
  const earlier = await formerStates(directory, kind);
  // Do not overwrite the backup: a later snapshot of the same round already lacks the lost values.
  if (earlier.includes(path)) return path;
  const draft = join(directory, 'former-state.tmp');
  await rm(draft, { force: true });
  const file = await open(draft, 'wx', 0o600);
  try {
    for await (const chunk of snapshot.read()) await file.writeFile(chunk);
    await file.sync();
    await shareFile(draft);
    await files.rename(draft, path);
  } finally {
    await file.close();
    await rm(draft, { force: true });
  }
  for (const each of earlier.slice(oldestKept[kind])) await rm(each, { force: true });
  return path;
}
