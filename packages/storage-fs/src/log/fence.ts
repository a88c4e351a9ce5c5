import type { DirectoryVersion } from '../directory/directory-version.ts';
import type { FileSystem } from '../files/file-system.ts';
import { readFully } from '../files/read-fully.ts';
import { removeIfThere } from '../files/remove-if-there.ts';
import { SerialQueue } from '../files/serial-queue.ts';
import { writeAll } from '../files/write-all.ts';
import { isFull, isShortageOrFull, storageErrors, unlessShortage } from '../storage-errors.ts';
import { decodeSegmentHeader, type SegmentHeader, segmentHeaderBytes, versionOffset, viewOf } from './format.ts';
import { makeSegment } from './make-segment.ts';
import { segmentPath } from './segment.ts';

/**
 * The header of a stub: a placeholder for the first log file (segment 1) that holds no records, and belongs to no log. It keeps older releases from
 * opening the directory (see `Fence`).
 */
export const stubHeader: SegmentHeader = { logId: new Uint8Array(16), number: 1, capacityBytes: segmentHeaderBytes };

/** What the header of the first segment says. */
export interface FirstSegment {
  readonly version: number;
  readonly isStub: boolean;
}

/**
 * Reads the header of segment 1. Resolves to `undefined` if the header is damaged. The scan of the log reports that damage later, if it needs the
 * file.
 */
export async function readFirstSegment(files: FileSystem, directory: string): Promise<FirstSegment | undefined> {
  const file = await files.open(segmentPath(directory, 1), 'read');
  let bytes: Uint8Array | undefined;
  try {
    bytes = await readFully(file, 0, segmentHeaderBytes).catch(unlessShortage(undefined));
  } finally {
    await file.close();
  }
  const header = bytes?.length === segmentHeaderBytes ? decodeSegmentHeader(bytes) : undefined;
  if (bytes === undefined || header === undefined) return undefined;
  return { version: viewOf(bytes).getUint32(versionOffset, true), isStub: header.capacityBytes === segmentHeaderBytes };
}

/**
 * Prevents releases up to 0.5 from opening a directory of version 8 (H115). Those releases do not recognise the snapshot files of version 8, so they
 * read the log from segment 1, and refuse the version in that segment's header. Segment 1 therefore acts as a fence, and must exist for as long as
 * the directory has version 8.
 *
 * `set` writes the version. Once the log no longer needs segment 1, `dropRecords` replaces it with a stub that has only a header. In a directory of
 * version 1, `dropRecords` deletes it.
 */
export class Fence {
  readonly #files: FileSystem;
  readonly #directory: string;
  #hasRecords: boolean;
  /** The version that segment 1 durably has; `undefined` if that is unknown, so that `set` must write it. */
  #version: number | undefined;
  /** Serialises the changes to the file. `dropRecords` can be called at any time, when the last reader of the segment finishes. */
  readonly #changes = new SerialQueue();

  /** `hasRecords` is true if the log still needs its first segment. */
  constructor(files: FileSystem, directory: string, hasRecords: boolean, version: number | undefined) {
    this.#files = files;
    this.#directory = directory;
    this.#hasRecords = hasRecords;
    this.#version = version;
  }

  /** Resolves once no change is in progress. */
  get settled(): Promise<unknown> {
    return this.#changes.ended;
  }

  /** Resolves once the first segment durably has this version. */
  set(version: DirectoryVersion): Promise<void> {
    return this.#changes.run(async () => {
      if (version !== this.#version) await (this.#hasRecords ? this.#overwrite(version) : this.#replace(version));
      this.#version = version;
    });
  }

  /** Frees the disk space of the first segment, which the log no longer needs. */
  dropRecords(): Promise<void> {
    return this.#changes.run(() => {
      this.#hasRecords = false;
      return this.#replace(this.#version === 1 ? 1 : 8);
    });
  }

  /**
   * Changes the version in place. That is safe, because the header's checksum does not cover the version, and no frame shares the header's
   * sector.
   */
  async #overwrite(version: DirectoryVersion): Promise<void> {
    const file = await this.#files.open(segmentPath(this.#directory, 1), 'write');
    try {
      await writeAll(file, [Uint8Array.of(version)], versionOffset);
      await file.sync();
    } catch (error) {
      // A failed sync of a log file may have dropped records, so it must not pass for a shortage that the storage can wait out.
      throw this.#hasRecords && isShortageOrFull(error) ? storageErrors.poisoned(this.#directory, error) : error;
    } finally {
      // An error of `close` must not hide that of the sync, and loses nothing after a successful one.
      await file.close().catch(() => {});
    }
  }

  async #replace(version: DirectoryVersion): Promise<void> {
    const [files, directory] = [this.#files, this.#directory];
    if (version !== 1) return await this.#makeStub(version);
    await removeIfThere(files, segmentPath(directory, 1));
    await files.syncDirectory(directory);
  }

  async #makeStub(version: DirectoryVersion): Promise<void> {
    try {
      await (await makeSegment(this.#files, this.#directory, stubHeader, () => false, version))?.close();
    } catch (error) {
      // The disk is too full for the stub, so write the version into the old segment 1. That file keeps older releases out until the next start
      // replaces it.
      if (!isFull(error)) throw error;
      await this.#overwrite(version).catch(() => Promise.reject(error));
    }
  }
}
