import { existsSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import {
  giveToOwner,
  hideFromGit,
  makeDirectory,
  type PlacedFile,
  placedBackup,
  placedFence,
  shareFile,
} from '@paxakos/storage-fs/internal';
import { writeError } from '../command-error.ts';
import { sizeOf } from '../terminal/output.ts';
import { withProgress } from '../terminal/progress.ts';
import type { BackupFile } from './backup-file.ts';
import { moveAll, withDrafts } from './drafts.ts';
import { checkTargets } from './restore-targets.ts';
import { formerDirectory, reportOwner } from './restored-owner.ts';

/** Throws unless `directory` is empty or missing, apart from the temporary files in `drafts`. Also throws if its parent is a node's directory. */
export function checkTargetDirectory(directory: string, drafts: readonly string[] = []): Promise<void> {
  return checkTargets('--data', dirname(resolve(directory)), [directory], drafts);
}

/**
 * Puts a backup into the directory of one member. When the members start, they found a new cluster from it. Only then does each member create its
 * incarnation, the identity under which it votes. So the machines need to share nothing but the backup, and a second restore on one machine never
 * reuses an identity that has already voted.
 */
export async function placeBackup(file: BackupFile, directory: string): Promise<void> {
  const former = await formerDirectory(directory);
  if (!existsSync(directory)) {
    await makeDirectory(resolve(directory));
    await giveToOwner(resolve(directory), former);
  }
  await withDrafts([directory, directory], async (drafts) => {
    const [fence, backup] = drafts as [string, string];
    const describe = (): string => `writing ${directory}: ${sizeOf(file.bytesRead)} processed`;
    const writeBoth = async (): Promise<void> => {
      await write(fence, placedFence, [], former);
      await write(backup, placedBackup, file.chunks(), former);
    };
    await withProgress(describe, writeBoth()).catch((cause: unknown) => {
      throw writeError(directory, cause);
    });
    // Check the directory again, because a node may have started in it while the backup was written.
    await checkTargetDirectory(directory, drafts);
    moveAll([
      [fence, join(directory, placedFence.name)],
      [backup, join(directory, placedBackup.name)],
    ]);
    await hideFromGit(directory);
  });
  reportOwner(directory, join(directory, placedBackup.name));
}

async function write(
  path: string,
  { header }: PlacedFile,
  chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
  former: string | undefined,
): Promise<void> {
  await using handle = await open(path, 'wx', 0o600);
  await handle.writeFile(header);
  for await (const chunk of chunks) await handle.writeFile(chunk);
  await handle.sync();
  await shareFile(path);
  await giveToOwner(path, former);
}
