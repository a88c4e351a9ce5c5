import { join } from 'node:path';
import type { FileSystem } from './file-system.ts';
import { numberIn, paddedNumber } from './number-in.ts';

// A close mark is an empty file whose name states how many records the log had when it was last closed. Zeros at the end of a segment look
// like unused space, so only a fact outside the segment can show that they have replaced records. A log never gets shorter, so a mark
// remains true after later appends and crashes.

const markName = /^closed-(\d{16})$/;

function closeMarkPath(directory: string, records: number): string {
  return join(directory, `closed-${paddedNumber(records)}`);
}

/** Returns the number of records that the close mark among these names states, or 0 if there is no mark. */
export function readCloseMark(names: readonly string[]): number {
  return names.reduce((highest, name) => Math.max(highest, numberIn(markName, name) ?? 0), 0);
}

/** Replaces the mark `from` with the mark `to`. The first `to` records must be durable. */
export async function moveCloseMark(files: FileSystem, directory: string, from: number, to: number): Promise<void> {
  if (to === from) return;
  const path = closeMarkPath(directory, to);
  if (from === 0) await (await files.open(path, 'create')).close();
  else await files.rename(closeMarkPath(directory, from), path);
  await files.syncDirectory(directory);
}
