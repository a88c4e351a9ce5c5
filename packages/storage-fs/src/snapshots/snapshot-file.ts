import type { FileSystem, OpenFile } from '../files/file-system.ts';
import { readFully } from '../files/read-fully.ts';
import { writeAll } from '../files/write-all.ts';
import {
  decodeSnapshotHeader,
  encodeSnapshotHeader,
  formatVersion,
  type SnapshotHeader,
  snapshotBlockBytes,
  snapshotBlockChecksum,
  snapshotDataBytes,
  snapshotHeaderBytes,
  snapshotMagic,
  snapshotSeedOf,
  startsWith,
  versionOffset,
  viewOf,
} from '../log/format.ts';
import { storageErrors } from '../storage-errors.ts';

/** The number of blocks that are written or read at once. */
const blocksAtOnce = 16;
/** At most this many blocks wait for the write before them. A file thread writes no more in one call. */
const waitingBlocksMax = 32;
/** The number of blocks that are written between two syncs. */
const blocksPerSync = 128;

/** Identifies the file of a snapshot. */
export type SnapshotFile = Pick<SnapshotHeader, 'logId' | 'number'>;

/**
 * Writes a snapshot to a temporary file as its data arrives, and syncs it. When all data is written, `headerOf` is called. It returns the
 * other fields of the header. After a failure, the caller must delete the file.
 */
export async function writeSnapshot(
  files: FileSystem,
  temporary: string,
  identity: SnapshotFile,
  data: AsyncIterable<Uint8Array>,
  headerOf: () => Omit<SnapshotHeader, 'bytesLength' | keyof SnapshotFile>,
): Promise<SnapshotHeader> {
  const file = await files.open(temporary, 'create');
  let header: SnapshotHeader;
  try {
    const bytesLength = await writeBlocks(file, snapshotSeedOf(identity), data);
    header = { ...identity, ...headerOf(), bytesLength };
    await writeAll(file, [encodeSnapshotHeader(header)], 0);
    await file.sync();
  } catch (error) {
    await file.close().catch(() => {});
    throw error;
  }
  await file.close();
  return header;
}

/**
 * Writes data in blocks, and returns its length. Syncs every 8 MiB, because log syncs might otherwise have to wait until the system has
 * written the whole snapshot.
 */
async function writeBlocks(file: OpenFile, seed: number, data: AsyncIterable<Uint8Array>): Promise<number> {
  let block: Uint8Array = new Uint8Array(snapshotBlockBytes);
  let filled = 4;
  let full: Uint8Array[] = [];
  /** The blocks that have been written are used again, because much garbage outside the heap causes full collections. */
  const spare: Uint8Array[] = [];
  let index = 0;
  const end = (): void => {
    const whole = block.subarray(0, filled);
    viewOf(whole).setUint32(0, snapshotBlockChecksum(whole.subarray(4), index, seed), true);
    full.push(whole);
    index += 1;
  };
  let synced = 0;
  let writing: Promise<void> | undefined;
  const write = async (blocks: readonly Uint8Array[], upTo: number): Promise<void> => {
    await writeAll(file, blocks, snapshotHeaderBytes + (upTo - blocks.length) * snapshotBlockBytes);
    spare.push(...blocks);
    if (upTo >= synced + blocksPerSync) await file.sync().then(() => (synced = upTo));
    writing = undefined;
  };
  // Only one write is in flight. A busy event loop notices late that a write has finished, so the blocks that arrive in the meantime are collected
  // into one larger write.
  const flush = async (): Promise<void> => {
    await writing;
    writing = write(full, index);
    writing.catch(() => {});
    full = [];
  };
  try {
    for await (const chunk of data) {
      for (let at = 0; at < chunk.length;) {
        const part = chunk.subarray(at, at + snapshotBlockBytes - filled);
        block.set(part, filled);
        filled += part.length;
        at += part.length;
        if (filled < snapshotBlockBytes) break;
        end();
        block = spare.pop() ?? new Uint8Array(snapshotBlockBytes);
        filled = 4;
        if (full.length >= (writing === undefined ? blocksAtOnce : waitingBlocksMax)) await flush();
      }
    }
    const bytesLength = index * snapshotDataBytes + filled - 4;
    if (filled > 4) end();
    if (full.length > 0) await flush();
    return bytesLength;
  } finally {
    await writing;
  }
}

/** Reads the header of a snapshot. Rejects with a `StorageError` if the file is incomplete or its header is damaged. */
export async function readSnapshotHeader(files: FileSystem, path: string, number: number): Promise<SnapshotHeader> {
  const file = await files.open(path, 'read');
  try {
    const bytes = await readFully(file, 0, snapshotHeaderBytes);
    if (bytes.length < snapshotHeaderBytes)
      throw storageErrors.corrupt(path, bytes.length, 'the snapshot ends within its header');
    if (!startsWith(bytes, snapshotMagic)) throw storageErrors.corrupt(path, 0, 'this file is not a snapshot');
    const version = viewOf(bytes).getUint32(versionOffset, true);
    if (version !== formatVersion) throw storageErrors.unknownVersion(path, version, [formatVersion]);
    const header = decodeSnapshotHeader(bytes);
    if (header === undefined) throw storageErrors.corrupt(path, 16, 'the header checksum does not match');
    if (header.number !== number)
      throw storageErrors.corrupt(path, 32, `this is snapshot ${header.number}, but its file name does not match`);
    const expected = snapshotHeaderBytes + header.bytesLength + 4 * Math.ceil(header.bytesLength / snapshotDataBytes);
    const length = await file.length();
    if (length !== expected)
      throw storageErrors.corrupt(path, Math.min(length, expected), `the file has ${length} bytes, not ${expected}`);
    return header;
  } finally {
    await file.close();
  }
}

/** Yields the data from `from` up to `to`. Throws a `StorageError` if a block is damaged. */
export async function* readBlocks(
  file: OpenFile,
  path: string,
  header: SnapshotHeader,
  from: number,
  to: number,
): AsyncGenerator<Uint8Array> {
  const seed = snapshotSeedOf(header);
  const last = Math.ceil(Math.min(to, header.bytesLength) / snapshotDataBytes);
  const offsetOf = (index: number): number => snapshotHeaderBytes + index * snapshotBlockBytes;
  const read = (first: number): Promise<Uint8Array> => {
    const reading = readFully(file, offsetOf(first), Math.min(blocksAtOnce, last - first) * snapshotBlockBytes);
    reading.catch(() => {});
    return reading;
  };
  // Read ahead: the disk fetches the next blocks while the caller decodes these.
  let ahead: Promise<Uint8Array> | undefined;
  try {
    for (let first = Math.floor(from / snapshotDataBytes); first < last; first += blocksAtOnce) {
      const bytes = await (ahead ?? read(first));
      const end = Math.min(first + blocksAtOnce, last);
      ahead = end < last ? read(end) : undefined;
      for (let index = first; index < end; index += 1) {
        const at = (index - first) * snapshotBlockBytes;
        const block = bytes.subarray(at, at + snapshotBlockBytes);
        const data = block.subarray(4);
        if (data.length === 0 || viewOf(block).getUint32(0, true) !== snapshotBlockChecksum(data, index, seed))
          throw storageErrors.corrupt(path, offsetOf(index), 'the snapshot checksum does not match');
        const start = index * snapshotDataBytes;
        yield data.subarray(Math.max(0, from - start), to - start);
      }
    }
  } finally {
    await ahead?.catch(() => {});
  }
}
