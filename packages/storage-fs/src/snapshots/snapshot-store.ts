import type { StoredSnapshot } from '@paxakos/core/contracts';
import type { FileSystem } from '../files/file-system.ts';
import type { SnapshotHeader } from '../log/format.ts';
import { codeOf, storageErrors } from '../storage-errors.ts';
import { readBlocks, snapshotPath } from './snapshot-file.ts';

/** The snapshots in a directory: the newest one, and earlier ones that are still being read. */
export class SnapshotStore {
  readonly #files: FileSystem;
  readonly #directory: string;
  #newest: SnapshotHeader | undefined;
  readonly #open = new Set<SnapshotReader>();

  constructor(files: FileSystem, directory: string, newest: SnapshotHeader | undefined) {
    this.#files = files;
    this.#directory = directory;
    this.#newest = newest;
  }

  /** The number of the newest snapshot, or 0. */
  get lastNumber(): number {
    return this.#newest?.number ?? 0;
  }

  /** Opens the newest snapshot. Its file remains until the reader is closed. */
  open(onRead?: (bytes: number, bytesTotal: number) => void): StoredSnapshot | undefined {
    if (this.#newest === undefined) return undefined;
    const reader = new SnapshotReader(this.#files, this.#directory, this.#newest, (closed) => this.#closed(closed));
    reader.onRead = onRead;
    this.#open.add(reader);
    return reader;
  }

  /** Called when a newer snapshot is durable. Removes the previous one. */
  async replace(newest: SnapshotHeader): Promise<void> {
    const previous = this.#newest;
    this.#newest = newest;
    if (previous !== undefined) await this.#removeIfUnread(previous.number);
  }

  async close(): Promise<void> {
    for (const reader of this.#open) await reader.close();
  }

  async #closed(reader: SnapshotReader): Promise<void> {
    this.#open.delete(reader);
    // If the removal fails, the next `open` of the storage removes the file.
    if (reader.header !== this.#newest) await this.#removeIfUnread(reader.header.number).catch(() => {});
  }

  async #removeIfUnread(number: number): Promise<void> {
    for (const { header } of this.#open) if (header.number === number) return;
    try {
      await this.#files.remove(snapshotPath(this.#directory, number));
    } catch (error) {
      if (codeOf(error) !== 'ENOENT') throw error;
    }
  }
}

class SnapshotReader implements StoredSnapshot {
  readonly header: SnapshotHeader;
  readonly #files: FileSystem;
  readonly #directory: string;
  readonly #onClose: (reader: SnapshotReader) => Promise<void>;
  #isClosed = false;
  onRead: ((bytes: number, bytesTotal: number) => void) | undefined;

  constructor(
    files: FileSystem,
    directory: string,
    header: SnapshotHeader,
    onClose: (reader: SnapshotReader) => Promise<void>,
  ) {
    this.#files = files;
    this.#directory = directory;
    this.header = header;
    this.#onClose = onClose;
  }

  get round(): number {
    return this.header.round;
  }

  get bytesLength(): number {
    return this.header.bytesLength;
  }

  async *read(from = 0, to: number = this.bytesLength): AsyncGenerator<Uint8Array> {
    const check = (): void => {
      if (this.#isClosed) throw storageErrors.notOpen(this.#directory);
    };
    check();
    try {
      const path = snapshotPath(this.#directory, this.header.number);
      const file = await this.#files.open(path, 'read');
      try {
        let bytes = from;
        for await (const data of readBlocks(file, path, this.header, from, to)) {
          check();
          bytes += data.length;
          this.onRead?.(bytes, this.bytesLength);
          yield data;
        }
      } finally {
        await file.close();
      }
    } catch (error) {
      throw storageErrors.failed(this.#directory, error);
    }
  }

  async close(): Promise<void> {
    if (this.#isClosed) return;
    this.#isClosed = true;
    await this.#onClose(this);
  }
}
