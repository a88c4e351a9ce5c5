import type { BackgroundFailures } from '../background-failures.ts';
import type { DiskSpace } from '../disk-space.ts';
import type { FileSystem, OpenFile } from '../files/file-system.ts';
import { isFull } from '../storage-errors.ts';
import type { SegmentHeader } from './format.ts';
import { makeSegment } from './make-segment.ts';
import { segmentPath } from './segment.ts';

/** A segment that is ready for its first frame. */
export interface PreparedSegment {
  readonly header: SegmentHeader;
  readonly file: OpenFile;
}

/** What decides the size of a new segment. */
export interface SegmentSizing {
  /** The usual size. */
  readonly capacityBytes: number;
  readonly space: DiskSpace;
}

const smallBytesMin = 4_096;

const smallBytesOf = (usualBytes: number): number => Math.max(smallBytesMin, Math.floor(usualBytes / 16));

/** No snapshot can free the current segment or the next one, so a large segment must leave space to spare. */
async function affordsLarge({ capacityBytes, space }: SegmentSizing): Promise<boolean> {
  return (await space.measure()) >= 2 * capacityBytes;
}

/** Resolves to the size of the first segment of a new log. */
export async function firstSegmentBytes(sizing: SegmentSizing): Promise<number> {
  return (await affordsLarge(sizing)) ? sizing.capacityBytes : smallBytesOf(sizing.capacityBytes);
}

/**
 * Creates the next segment before the current one is full, so that the log can continue there immediately. On a nearly full disk, it creates small
 * segments. So the log takes no more of the reserve than it needs, and can use the last of the space.
 */
export class SegmentPreallocator {
  readonly #files: FileSystem;
  readonly #directory: string;
  readonly #logId: Uint8Array;
  readonly #sizing: SegmentSizing;
  readonly #failures: BackgroundFailures;
  /** An empty segment that already existed when the log was opened. */
  #spare: SegmentHeader | undefined;
  /** The creation that is in progress, or that has succeeded. */
  #making: Promise<PreparedSegment | undefined> | undefined;
  /** The numbers of the last segments for which `prepare` was called, and that `take` has returned. */
  #prepared = 0;
  #taken = 0;
  /** The number of the last segment that did not fit on the disk with the usual size. */
  #tooLarge = 0;
  #shallStop = false;

  constructor(
    files: FileSystem,
    directory: string,
    logId: Uint8Array,
    sizing: SegmentSizing,
    spare: SegmentHeader | undefined,
    failures: BackgroundFailures,
  ) {
    this.#files = files;
    this.#directory = directory;
    this.#logId = logId;
    this.#sizing = sizing;
    this.#spare = spare;
    this.#failures = failures;
  }

  /** Starts creating a segment in the background. Tries again after a shortage, and while the disk is full. */
  prepare(number: number): void {
    if (number === this.#prepared) return;
    this.#prepared = number;
    const task = async (): Promise<void> => {
      // A late repetition must not replace a segment that the log already uses.
      if (this.#prepared > this.#taken && !this.#shallStop) await this.#made(this.#prepared);
    };
    const work = 'prepare the next log file';
    this.#failures.attempt(work, task).catch((error: unknown) => this.#failures.failed(work, error));
  }

  /** Resolves when the segment is ready. If it could not be created in advance, tries again. `neededBytes` is its size with the first frame. */
  async take(number: number, neededBytes: number): Promise<PreparedSegment> {
    let made = (await this.#making?.catch(() => undefined)) ?? (await this.#made(number, neededBytes));
    // A small segment must not grow by a write of the log, because that write could fill the disk. It is still empty, so a larger one can replace it.
    if (made !== undefined && made.header.capacityBytes < Math.min(neededBytes, this.#sizing.capacityBytes)) {
      await made.file.close().catch(() => {});
      this.#making = undefined;
      made = await this.#made(number, neededBytes);
    }
    this.#making = undefined;
    this.#taken = number;
    if (made === undefined) throw new Error('the storage was closed while a segment was being created');
    this.#failures.succeeded('prepare the next log file');
    return made;
  }

  /** Stops creating a segment. Closes a segment that was not taken. */
  async close(): Promise<void> {
    this.#shallStop = true;
    try {
      await (await this.#making)?.file.close();
    } catch {
      // The segment is empty, so a failed close loses nothing.
    }
  }

  #made(number: number, neededBytes = 0): Promise<PreparedSegment | undefined> {
    this.#making ??= this.#make(number, neededBytes).catch((error: unknown) => {
      this.#making = undefined;
      throw error;
    });
    return this.#making;
  }

  async #make(number: number, neededBytes: number): Promise<PreparedSegment | undefined> {
    const spare = this.#spare;
    this.#spare = undefined;
    if (spare !== undefined) {
      return { header: spare, file: await this.#files.open(segmentPath(this.#directory, number), 'write') };
    }
    const { capacityBytes } = this.#sizing;
    if (number !== this.#tooLarge && (await affordsLarge(this.#sizing))) {
      try {
        return await this.#create(number, capacityBytes);
      } catch (error) {
        // The free space of a volume says nothing about a user's quota.
        if (!isFull(error)) throw error;
        this.#tooLarge = number;
      }
    }
    return await this.#create(number, Math.max(smallBytesOf(capacityBytes), neededBytes));
  }

  async #create(number: number, capacityBytes: number): Promise<PreparedSegment | undefined> {
    const header = { logId: this.#logId, number, capacityBytes };
    const file = await makeSegment(this.#files, this.#directory, header, () => this.#shallStop);
    return file === undefined ? undefined : { header, file };
  }
}
