import type { DirectoryVersion } from '../directory/directory-version.ts';
import type { FileSystem } from '../files/file-system.ts';
import { readFully } from '../files/read-fully.ts';
import { removeIfThere } from '../files/remove-if-there.ts';
import { Turns } from '../files/turns.ts';
import { writeAll } from '../files/write-all.ts';
import { isFull } from '../storage-errors.ts';
import { decodeSegmentHeader, type SegmentHeader, segmentHeaderBytes, versionOffset, viewOf } from './format.ts';
import { makeSegment } from './make-segment.ts';
import { segmentPath } from './segment.ts';

/** The header of a first segment that has no room for frames. It belongs to no log. */
export const stubHeader: SegmentHeader = { logId: new Uint8Array(16), number: 1, capacityBytes: segmentHeaderBytes };

/** What the header of the first segment says. */
export interface FirstSegment {
  readonly version: number;
  readonly isStub: boolean;
}

/** Resolves to `undefined` if the header is damaged. The scan of the log reports that, if it needs the file. */
export async function readFirstSegment(files: FileSystem, directory: string): Promise<FirstSegment | undefined> {
  const file = await files.open(segmentPath(directory, 1), 'read');
  const bytes = await readFully(file, 0, segmentHeaderBytes).catch(() => undefined);
  await file.close();
  const header = bytes?.length === segmentHeaderBytes ? decodeSegmentHeader(bytes) : undefined;
  if (bytes === undefined || header === undefined) return undefined;
  return { version: viewOf(bytes).getUint32(versionOffset, true), isStub: header.capacityBytes === segmentHeaderBytes };
}

/**
 * Keeps the releases up to 0.5 out of a directory of version 8 (H115). They see no snapshot there, so they begin with the first segment,
 * and refuse the version in its header. Once the log no longer needs that segment, a stub takes its place.
 */
export class Fence {
  readonly #files: FileSystem;
  readonly #directory: string;
  #hasRecords: boolean;
  /** `undefined` if the file may not have the version of the directory. */
  #version: number | undefined;
  /** A reader may be the last to need the segment, and can end at any time. */
  readonly #changes = new Turns();

  /** `hasRecords`: the log needs its first segment. */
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

  /** Frees the room of the first segment, which the log no longer needs. */
  dropRecords(): Promise<void> {
    return this.#changes.run(() => {
      this.#hasRecords = false;
      return this.#replace(this.#version === 1 ? 1 : 8);
    });
  }

  /** The checksum of the header leaves the version out, and no frame shares its sector. */
  async #overwrite(version: DirectoryVersion): Promise<void> {
    const file = await this.#files.open(segmentPath(this.#directory, 1), 'write');
    try {
      await writeAll(file, [Uint8Array.of(version)], versionOffset);
      await file.sync();
    } finally {
      await file.close();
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
      // On a full disk, the old segment stays as the fence until the next start.
      if (!isFull(error)) throw error;
      await this.#overwrite(version).catch(() => Promise.reject(error));
    }
  }
}
