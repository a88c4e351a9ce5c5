// The snapshots that `thaw` has not restored as they were. They stay in the node's directory, as backups that `paxakos restore` reads.
import { open, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { StoredSnapshot } from '@paxakos/core';
import { files, shareFile } from '@paxakos/storage-fs/shared';

/** Whether `thaw` has lost a part of the snapshot, or has only converted it. */
type Kind = 'lost' | 'converted';

/** So many of the oldest files stay beside the newest. After a loss, the first has the data, and each restart may add another. */
const oldestKept: Readonly<Record<Kind, number>> = { lost: 2, converted: 0 };

/** Resolves to the paths of the files, the oldest first. */
export async function formerStates(directory: string, kind: Kind): Promise<string[]> {
  const pattern = new RegExp(`^${kind}-state-(\\d+)\\.backup$`);
  const roundOf = (name: string): number => Number(pattern.exec(name)?.[1]);
  const names = (await files.readdir(directory)).filter((name) => pattern.test(name));
  return names.sort((a, b) => roundOf(a) - roundOf(b)).map((name) => join(directory, name));
}

/** Resolves to the path of the copy. The next snapshot syncs the directory before it deletes the original. */
export async function keepFormerState(directory: string, kind: Kind, snapshot: StoredSnapshot): Promise<string> {
  const path = join(directory, `${kind}-state-${snapshot.round}.backup`);
  const earlier = await formerStates(directory, kind);
  // A later snapshot of the same round already has the loss.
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
