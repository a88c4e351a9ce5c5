import { dirname } from 'node:path';
import type { StoredSnapshot } from '@paxakos/core/contracts';
import type { FileSystem } from '../files/file-system.ts';
import { removeIfThere } from '../files/remove-if-there.ts';
import type { SnapshotHeader } from '../log/format.ts';
import { isShortageOrFull, storageErrors } from '../storage-errors.ts';
import { readBlocks } from './snapshot-file.ts';
import { backupNumber, snapshotPath } from './snapshot-names.ts';

/** How the storage deals with the errors of a `SnapshotStore`. */
export interface SnapshotErrors {
  /** Runs the deletion of a file, and repeats it in the background if it has failed for a shortage. */
  delete(this: void, name: string, task: () => Promise<void>): Promise<void>;
  /** Returns the error with which a failed read rejects. */
  ofRead(this: void, cause: unknown): Error;
}

/** The snapshots in a directory: the newest one, and earlier ones that are still being read. */
export class SnapshotStore {
  readonly #files: FileSystem;
  readonly #directory: string;
  readonly #errors: SnapshotErrors;
  #newest: SnapshotHeader | undefined;
  readonly #open = new Set<SnapshotReader>();

  constructor(files: FileSystem, directory: string, newest: SnapshotHeader | undefined, errors: SnapshotErrors) {
    this.#errors = errors;
    this.#files = files;
    this.#directory = directory;
    this.#newest = newest;
  }

  /** The number of the newest snapshot, or 0. */
  get lastNumber(): number {
    return this.#newest?.number ?? 0;
  }

  pathOf(number: number): string {
    return snapshotPath(this.#directory, number);
  }

  /** Opens the newest snapshot. Its file remains until the reader is closed. */
  open(onRead?: (bytes: number, bytesTotal: number) => void): StoredSnapshot | undefined {
    const header = this.#newest;
    if (header === undefined) return undefined;
    const path = this.pathOf(header.number);
    const reader = new SnapshotReader(this.#files, path, header, this.#errors.ofRead, (closed) => this.#closed(closed));
    reader.onRead = onRead;
    this.#open.add(reader);
    return reader;
  }

  /** Renames a complete and durable snapshot to its final name. */
  async place(draft: string, number: number): Promise<void> {
    await this.#files.rename(draft, this.pathOf(number));
    try {
      await this.#files.syncDirectory(this.#directory);
    } catch (error) {
      // The previous snapshot and its log stay, so a crash may find either snapshot. Free the space, which the next attempt needs.
      if (isShortageOrFull(error)) await this.#files.remove(this.pathOf(number)).catch(() => {});
      throw error;
    }
  }

  /** Called when a newer snapshot is durable. Removes the previous one. */
  async replace(newest: SnapshotHeader): Promise<void> {
    const previous = this.#newest;
    this.#newest = newest;
    if (previous !== undefined) await this.#removeIfUnread(previous.number);
  }

  /** Deletes the backup that `paxakos restore --data` has put here. */
  async removeBackup(): Promise<void> {
    await this.#errors.delete('backup', () => removeIfThere(this.#files, this.pathOf(backupNumber)));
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
    await this.#errors.delete(`snapshot ${number}`, () => removeIfThere(this.#files, this.pathOf(number)));
  }
}

class SnapshotReader implements StoredSnapshot {
  readonly header: SnapshotHeader;
  readonly #files: FileSystem;
  readonly #path: string;
  readonly #errorOf: SnapshotErrors['ofRead'];
  readonly #onClose: (reader: SnapshotReader) => Promise<void>;
  #isClosed = false;
  onRead: ((bytes: number, bytesTotal: number) => void) | undefined;

  constructor(
    files: FileSystem,
    path: string,
    header: SnapshotHeader,
    errorOf: SnapshotErrors['ofRead'],
    onClose: (reader: SnapshotReader) => Promise<void>,
  ) {
    this.#errorOf = errorOf;
    this.#files = files;
    this.#path = path;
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
      if (this.#isClosed) throw storageErrors.notOpen(dirname(this.#path));
    };
    check();
    try {
      const file = await this.#files.open(this.#path, 'read');
      try {
        let bytes = from;
        for await (const data of readBlocks(file, this.#path, this.header, from, to)) {
          check();
          bytes += data.length;
          this.onRead?.(bytes, this.bytesLength);
          yield data;
        }
      } finally {
        await file.close();
      }
    } catch (error) {
      throw this.#errorOf(error);
    }
  }

  async close(): Promise<void> {
    if (this.#isClosed) return;
    this.#isClosed = true;
    await this.#onClose(this);
  }
}
