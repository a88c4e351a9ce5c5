import type { StoredSnapshot } from '@paxakos/core/contracts';
import { backupNumber, type DirectoryVersion, snapshotPath, snapshotsAmong } from '../directory/directory-version.ts';
import type { FileSystem, OpenFile } from '../files/file-system.ts';
import { removeIfThere } from '../files/remove-if-there.ts';
import { SerialQueue } from '../files/serial-queue.ts';
import type { SnapshotHeader } from '../log/format.ts';
import { isShortageOrFull, storageErrors } from '../storage-errors.ts';
import { readBlocks } from './snapshot-file.ts';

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
  #version: DirectoryVersion;
  /** The version of a `rename` that a shortage has interrupted. Some files already have their new names. */
  #unfinished: DirectoryVersion | undefined;
  readonly #open = new Set<SnapshotReader>();
  /** Serialises opening, renaming and deleting files, so that no call uses a file name while `rename` changes the version. */
  readonly #naming = new SerialQueue();

  constructor(
    files: FileSystem,
    directory: string,
    newest: SnapshotHeader | undefined,
    version: DirectoryVersion,
    errors: SnapshotErrors,
  ) {
    this.#errors = errors;
    this.#files = files;
    this.#directory = directory;
    this.#newest = newest;
    this.#version = version;
  }

  /** The number of the newest snapshot, or 0. */
  get lastNumber(): number {
    return this.#newest?.number ?? 0;
  }

  /** The directory version, which determines the file names. */
  get version(): DirectoryVersion {
    return this.#version;
  }

  pathOf(number: number): string {
    return snapshotPath(this.#directory, number, this.#version);
  }

  /** Opens the newest snapshot. Its file remains until the reader is closed. */
  open(onRead?: (bytes: number, bytesTotal: number) => void): StoredSnapshot | undefined {
    const header = this.#newest;
    if (header === undefined) return undefined;
    const openFile: FileOpener = () =>
      this.#withNames(async () => {
        const path = this.pathOf(header.number);
        return { path, file: await this.#files.open(path, 'read') };
      });
    const reader = new SnapshotReader(openFile, this.#directory, header, this.#errors.ofRead, (closed) =>
      this.#closed(closed),
    );
    reader.onRead = onRead;
    this.#open.add(reader);
    return reader;
  }

  /** Renames a complete and durable snapshot to its final name, with the extension of the directory's current version. */
  place(draft: string, number: number): Promise<void> {
    return this.#withNames(async () => {
      await this.#files.rename(draft, this.pathOf(number));
      try {
        await this.#files.syncDirectory(this.#directory);
      } catch (error) {
        // The previous snapshot and its log stay, so a crash may find either snapshot. Free the space, which the next attempt needs.
        if (isShortageOrFull(error)) await this.#files.remove(this.pathOf(number)).catch(() => {});
        throw error;
      }
    });
  }

  /** Called when a newer snapshot is durable. Removes the previous one. */
  async replace(newest: SnapshotHeader): Promise<void> {
    const previous = this.#newest;
    this.#newest = newest;
    if (previous !== undefined) await this.#removeIfUnread(previous.number);
  }

  /**
   * Deletes the backup that `paxakos restore --data` has put here. Tries the extensions of both versions, because a crash during `rename` can leave
   * either.
   */
  async removeBackup(): Promise<void> {
    await this.#errors.delete('backup', () =>
      this.#withNames(async () => {
        for (const version of [1, 8] as const)
          await removeIfThere(this.#files, snapshotPath(this.#directory, backupNumber, version));
      }),
    );
  }

  /**
   * Renames all snapshots to the extension of this version. A downgrade renames the newest snapshot first, and an upgrade renames it last. So after a
   * crash, a release that knows only version 1 sees either the newest snapshot or none. If it saw only an older snapshot, it would resume from an
   * outdated state.
   */
  rename(version: DirectoryVersion): Promise<void> {
    return this.#withNames(() => this.#rename(version));
  }

  /** Runs a task that uses file names. First completes an interrupted `rename`, because the names are in doubt until then. */
  #withNames<Result>(task: () => Promise<Result>): Promise<Result> {
    return this.#naming.run(async () => {
      if (this.#unfinished !== undefined) await this.#rename(this.#unfinished);
      return await task();
    });
  }

  async #rename(version: DirectoryVersion): Promise<void> {
    const directory = this.#directory;
    try {
      const all = snapshotsAmong(await this.#files.list(directory)).filter((each) => each.version !== version);
      // The order holds only if all earlier changes are durable. Otherwise, a deleted snapshot could return under its old name.
      if (all.length > 0 || this.#unfinished !== undefined) await this.#files.syncDirectory(this.#directory);
      for (const { number, version: from } of version === 1 ? all.reverse() : all) {
        await this.#files.rename(snapshotPath(directory, number, from), snapshotPath(directory, number, version));
        await this.#files.syncDirectory(directory);
      }
    } catch (error) {
      this.#unfinished = isShortageOrFull(error) ? version : undefined;
      throw error;
    }
    this.#unfinished = undefined;
    this.#version = version;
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
    const remove = (): Promise<void> => removeIfThere(this.#files, this.pathOf(number));
    await this.#errors.delete(`snapshot ${number}`, () => this.#withNames(remove));
  }
}

type FileOpener = () => Promise<{ readonly path: string; readonly file: OpenFile }>;

class SnapshotReader implements StoredSnapshot {
  readonly header: SnapshotHeader;
  readonly #openFile: FileOpener;
  readonly #directory: string;
  readonly #errorOf: SnapshotErrors['ofRead'];
  readonly #onClose: (reader: SnapshotReader) => Promise<void>;
  #isClosed = false;
  onRead: ((bytes: number, bytesTotal: number) => void) | undefined;

  constructor(
    openFile: FileOpener,
    directory: string,
    header: SnapshotHeader,
    errorOf: SnapshotErrors['ofRead'],
    onClose: (reader: SnapshotReader) => Promise<void>,
  ) {
    this.#errorOf = errorOf;
    this.#openFile = openFile;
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
      const { file, path } = await this.#openFile();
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
      throw this.#errorOf(error);
    }
  }

  async close(): Promise<void> {
    if (this.#isClosed) return;
    this.#isClosed = true;
    await this.#onClose(this);
  }
}
