// Output is first written under a temporary name, the draft, so that it appears complete or not at all.
import { randomBytes } from 'node:crypto';
import { existsSync, renameSync, rmSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { join } from 'node:path';
import { dieOf, onSignals } from '../terminal/die-of-signal.ts';

/**
 * Calls `write` with one unused temporary path (a draft) in each folder. `write` must move what it wants to keep: whatever remains at those paths is
 * deleted afterwards, also if a signal ends the process. Syncs the folders to disk if `write` succeeds.
 */
export async function withDrafts<Result>(
  folders: readonly string[],
  write: (drafts: readonly string[]) => Promise<Result>,
): Promise<Result> {
  const drafts = folders.map((folder) => join(folder, `.paxakos-${randomBytes(8).toString('hex')}.tmp`));
  const remove = (): void => {
    for (const draft of drafts) if (existsSync(draft)) rmSync(draft, { recursive: true, force: true, maxRetries: 3 });
  };
  using _ = onSignals((signal) => {
    remove();
    process.exit(dieOf(signal));
  });
  try {
    const result = await write(drafts);
    for (const folder of new Set(folders)) {
      await using handle = await open(folder, 'r');
      await handle.sync();
    }
    return result;
  } finally {
    remove();
  }
}

export type Move = readonly [from: string, to: string];

/** Makes all renames, or undoes them if one fails. It is synchronous, so that no signal handler runs in between. */
export function moveAll(moves: readonly Move[]): void {
  for (const [at, move] of moves.entries())
    try {
      renameSync(...move);
    } catch (error) {
      for (const [from, to] of moves.slice(0, at)) renameSync(to, from);
      throw error;
    }
}
