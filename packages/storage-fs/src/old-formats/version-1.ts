// A directory of version 1 differs from today's version 8 in two ways. Its snapshots end with `.snap`, and its first segment states version 1, or no
// longer exists. No other module knows these differences.
import { basename, dirname, join } from 'node:path';
import type { FileSystem } from '../files/file-system.ts';
import { SerialQueue } from '../files/serial-queue.ts';
import { writeAll } from '../files/write-all.ts';
import { makeStub, readFirstSegment } from '../log/fence.ts';
import { directoryVersion, versionOffset } from '../log/format.ts';
import { segmentNumber, segmentPath } from '../log/segment.ts';
import { snapshotNameOf, snapshotsAmong } from '../snapshots/snapshot-names.ts';

/** A directory as it looks in the current version. */
export interface CurrentView {
  /** Lists and opens each file under its current name, both before and after `convert`. */
  readonly files: FileSystem;
  /** Gives the directory the current version. Call it once, before any other change. After a crash, the next call completes the work. */
  convert(this: void): Promise<void>;
}

/** Returns the name that a file of either version has in the current version. */
export function currentNameOf(name: string): string {
  return name.replace(/^(snapshot-\d{16})\.snap(\.tmp)?$/, '$1.state$2');
}

/** Changes nothing, so that a start that is refused, or a command that only reads, leaves the directory to the release that wrote it. */
export async function currentViewOf(files: FileSystem, directory: string): Promise<CurrentView> {
  const names = await files.list(directory);
  const hasFirst = names.some((name) => segmentNumber(name) === 1);
  const first = hasFirst ? await readFirstSegment(files, directory) : undefined;
  // The names of version 1 that remain to be changed, by the current name.
  const oldNames = new Map(names.map((name) => [currentNameOf(name), name]));
  for (const name of names) oldNames.delete(name);
  if (oldNames.size === 0 && first?.version !== 1) return { files, convert: async () => {} };

  // A snapshot may be opened during the conversion, and must not be renamed between the lookup of its name and that call.
  const naming = new SerialQueue();
  const storedPath = (path: string): string => join(dirname(path), oldNames.get(basename(path)) ?? basename(path));
  const convert = async (): Promise<void> => {
    // The fence must be durable first. Otherwise, a release that knows only version 1 could start without seeing the snapshot (H115).
    await (hasFirst ? writeVersion(files, directory) : makeStub(files, directory));
    await renameAll(files, directory, oldNames);
  };
  const view: FileSystem = {
    ...files,
    list: async (path) => (await files.list(path)).map(currentNameOf),
    open: (path, how) =>
      oldNames.size === 0 ? files.open(path, how) : naming.run(() => files.open(storedPath(path), how)),
  };
  return { files: view, convert: () => naming.run(convert) };
}

/** Changes the version in place. That is safe, because the header's checksum does not cover the version, and no frame shares the header's sector. */
async function writeVersion(files: FileSystem, directory: string): Promise<void> {
  const file = await files.open(segmentPath(directory, 1), 'write');
  try {
    await writeAll(file, [Uint8Array.of(directoryVersion)], versionOffset);
    await file.sync();
  } finally {
    // An error of `close` must not hide that of the sync, and loses nothing after a successful one.
    await file.close().catch(() => {});
  }
}

/**
 * Renames the newest snapshot last. So after a crash, a release that knows only version 1 sees either the newest snapshot or none. If it saw only an
 * older snapshot, it would resume from an outdated state.
 */
async function renameAll(files: FileSystem, directory: string, oldNames: Map<string, string>): Promise<void> {
  const snapshots = snapshotsAmong([...oldNames.keys()]).map(snapshotNameOf);
  const drafts = [...oldNames.keys()].filter((name) => !snapshots.includes(name));
  // The order holds only if all earlier changes are durable. Otherwise, a deleted snapshot could return under its old name.
  await files.syncDirectory(directory);
  for (const name of [...drafts, ...snapshots]) {
    await files.rename(join(directory, oldNames.get(name) as string), join(directory, name));
    oldNames.delete(name);
    await files.syncDirectory(directory);
  }
}
