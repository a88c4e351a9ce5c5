import { existsSync, renameSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { giveToOwner, makeDirectory, placedBackup, shareFile } from '@paxakos/storage-fs/shared';
import { writeError } from '../command-error.ts';
import { sizeOf } from '../terminal/output.ts';
import { withProgress } from '../terminal/progress.ts';
import type { BackupFile } from './backup-file.ts';
import { withDrafts } from './drafts.ts';
import { checkTargets } from './restore-targets.ts';
import { formerDirectory, tellOwner } from './restored-owner.ts';

/** Throws unless `directory` is empty or missing, and its parent belongs to no node. */
export function checkPlace(directory: string, drafts: readonly string[] = []): Promise<void> {
  return checkTargets('--data', dirname(resolve(directory)), [directory], drafts);
}

/**
 * Puts a backup into the directory of one member. The members found their cluster from it when they start, each under a new incarnation.
 * So the machines need not share anything but the backup, and a second restore on one machine never revives an identity that has voted.
 */
export async function placeBackup(file: BackupFile, directory: string): Promise<void> {
  const former = await formerDirectory(directory);
  if (!existsSync(directory)) {
    await makeDirectory(resolve(directory));
    await giveToOwner(resolve(directory), former);
  }
  await withDrafts([directory], async (drafts) => {
    const draft = drafts[0] as string;
    const describe = (): string => `writing ${directory}: ${sizeOf(file.bytesRead)} processed`;
    await withProgress(describe, copy(file, draft)).catch((cause: unknown) => {
      throw writeError(directory, cause);
    });
    await shareFile(draft);
    await giveToOwner(draft, former);
    // A node may have started there meanwhile.
    await checkPlace(directory, drafts);
    renameSync(draft, join(directory, placedBackup.name));
  });
  tellOwner(directory, join(directory, placedBackup.name));
}

async function copy(file: BackupFile, path: string): Promise<void> {
  const handle = await open(path, 'wx', 0o600);
  try {
    await handle.writeFile(placedBackup.header);
    for await (const chunk of file.chunks()) await handle.writeFile(chunk);
    await handle.sync();
  } finally {
    await handle.close();
  }
}
