import { constants } from 'node:fs';
import { chmod, copyFile, mkdir, readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type InspectedDirectory, inspectDirectory } from '@paxakos/storage-fs/internal/inspect';

/**
 * The kinds of files, in the order of copying. A file refers only to data in files of later kinds, which are copied after it, and so are at least as
 * new. The copy of a running member therefore looks like a directory after a crash.
 */
const kinds = [/^outcomes$/, /^synced-\d+$/, /^snapshot-\d+\.(snap|state)$/, /^log-\d+\.seg$/];
/** The maximum number of attempts to copy. An attempt can fail, because a running member may delete a file or write to its log meanwhile. */
const attemptsMax = 10;
const pauseMs = 50;

/** Copies the data of a member, which may run, without its lock and its sockets. */
export async function copyDirectory(from: string, to: string): Promise<InspectedDirectory> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      await mkdir(to, { mode: 0o700 });
      for (const kind of kinds) {
        const names = (await readdir(from)).filter((name) => kind.test(name)).sort();
        for (const name of names) {
          await copyFile(join(from, name), join(to, name), constants.COPYFILE_FICLONE);
          // Make the copy writable, because it has the permissions of the original, which may be write-protected.
          await chmod(join(to, name), 0o600);
        }
      }
      return await inspectDirectory(to);
    } catch (error) {
      if (attempt === attemptsMax || !['ENOENT', 'PAXAKOS_STORAGE_CORRUPT'].includes(Object(error).code)) throw error;
      await rm(to, { recursive: true, force: true });
      await sleep(pauseMs);
    }
  }
}
