// The inventory of a directory says which files its holder has used. A restore that leaves the claim alone, as `rsync` does with a file that has not
// changed, still replaces a file of the log, and the next holder sees that (H116).
import { basename, join } from 'node:path';
import { writeNote } from '../directory/note-file.ts';
import type { FileSystem } from '../files/file-system.ts';
import { removeIfThere } from '../files/remove-if-there.ts';
import { SerialQueue } from '../files/serial-queue.ts';
import { unlessShortage } from '../storage-errors.ts';

/** The name begins like that of a claim, so that an operator who deletes or skips the claims treats the inventory alike. */
export const inventoryName = 'claim-files';

/** Returns the key of a segment, a snapshot or the sync mark, and `undefined` for any other file. The mark keeps its key when it is renamed. */
function keyOf(path: string): string | undefined {
  return /^(log-\d{16}\.seg$|snapshot-\d{16}\.state$|synced(?=-\d{16}$))/.exec(basename(path))?.[0];
}

/** Resolves to the path of each file that has a key. Of several sync marks, the highest counts. */
export async function pathsByKey(files: Pick<FileSystem, 'list'>, directory: string): Promise<Map<string, string>> {
  const paths = new Map<string, string>();
  for (const name of (await files.list(directory)).sort()) {
    const key = keyOf(name);
    if (key !== undefined) paths.set(key, join(directory, name));
  }
  return paths;
}

/**
 * Returns a file system that keeps the inventory of `directory` for this holder. `identify` resolves to the identity of a file.
 *
 * Invariant: whenever the process dies or the power fails, the inventory may lack files, but has no wrong one. So it is written only right after a
 * sync of the directory, and is durably deleted before the storage itself replaces a file. It needs no sync of its own.
 */
export function withInventory(
  files: FileSystem,
  directory: string,
  holder: string,
  identify: (path: string) => Promise<string>,
): FileSystem {
  const path = join(directory, inventoryName);
  const queue = new SerialQueue();
  const ids = new Map<string, string>();
  /** The files whose identities must be read, by their keys. It is `undefined` until the directory was listed. */
  let changed: Map<string, string> | undefined;
  let written: string | undefined;

  const update = async (): Promise<void> => {
    changed ??= await pathsByKey(files, directory);
    for (const [key, file] of changed) {
      const id = await identify(file).catch(unlessShortage(undefined));
      if (id === undefined) ids.delete(key);
      else ids.set(key, id);
      changed.delete(key);
    }
    const text = `${JSON.stringify({ holder, files: Object.fromEntries(ids) })}\n`;
    if (text !== written) await writeNote(files, path, Buffer.from(text));
    written = text;
  };
  /** Runs a call that may leave another file at `to`. Even an `open` for writing does so on an overlay file system. */
  const change = <Result>(to: string, isReplacing: boolean, call: () => Promise<Result>): Promise<Result> => {
    const key = keyOf(to);
    if (key === undefined) return call();
    return queue.run(async () => {
      if (isReplacing && ids.has(key)) {
        written = undefined;
        await removeIfThere(files, path);
        await files.syncDirectory(directory);
      }
      // A call that reports an error may have taken effect.
      changed?.set(key, to);
      return await call();
    });
  };
  return {
    ...files,
    open: (file, how) =>
      how === 'read' ? files.open(file, how) : change(file, how === 'create', () => files.open(file, how)),
    rename: (from, to) => change(to, keyOf(from) !== keyOf(to), () => files.rename(from, to)),
    remove: (file) => change(file, false, () => files.remove(file)),
    syncDirectory: (folder) =>
      queue.run(async () => {
        await files.syncDirectory(folder);
        // The log is safe without the inventory, and the next sync tries again.
        if (folder === directory) await update().catch(() => {});
      }),
  };
}
