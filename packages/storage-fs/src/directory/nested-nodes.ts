// An empty directory just above or below a node's directory is almost always a wrong path. A node that started there would found an empty cluster.
import { basename, dirname, join } from 'node:path';
import { readdir } from '../files/file-calls.ts';
import { segmentNumber } from '../log/segment.ts';
import { currentNameOf } from '../old-formats/version-1.ts';
import { backupNumber, snapshotsAmong } from '../snapshots/snapshot-names.ts';
import { unlessShortage } from '../storage-errors.ts';

/** The search below a directory ends after this many levels, or after this many names on one level. */
const depthMax = 3;
const namesMax = 500;

export function isData(name: string): boolean {
  return segmentNumber(name) !== undefined || snapshotsAmong([currentNameOf(name)]).length > 0;
}

const namesIn = (path: string): Promise<readonly string[]> => readdir(path).catch(unlessShortage([]));

/**
 * Returns true for a folder that the search skips. That includes hidden folders: file systems keep their own copies in `.snapshot` or `.zfs`, and an
 * operator may have moved old data into `.old`.
 */
const isIgnored = (name: string): boolean => name.startsWith('.') || ['lost+found', 'node_modules'].includes(name);

/** Resolves to the nearest directories of nodes below `directory`. */
export async function nodesBelow(directory: string): Promise<readonly string[]> {
  let level = [{ path: directory, names: await namesIn(directory) }];
  for (let depth = 1; depth <= depthMax && level.length > 0; depth += 1) {
    const paths = level.flatMap(({ path, names }) =>
      names.flatMap((name) => (isIgnored(name) ? [] : join(path, name))),
    );
    level = await Promise.all(paths.slice(0, namesMax).map(async (path) => ({ path, names: await namesIn(path) })));
    const found = level.filter(({ names }) => names.some(isData)).map(({ path }) => path);
    if (found.length > 0) return found.sort();
  }
  return [];
}

/** Resolves to the parent of `directory`, if that is the directory of a node. */
export async function nodeAbove(directory: string): Promise<string | undefined> {
  const parent = dirname(directory);
  return !isIgnored(basename(directory)) && (await namesIn(parent)).some(isData) ? parent : undefined;
}

/** Resolves to true if `directory` contains a restored backup that no snapshot has replaced yet. */
export async function holdsBackup(directory: string): Promise<boolean> {
  return snapshotsAmong((await namesIn(directory)).map(currentNameOf)).includes(backupNumber);
}
