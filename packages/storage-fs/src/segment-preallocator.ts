import type { FileSystem, OpenFile } from './file-system.ts';
import type { SegmentHeader } from './format.ts';
import { makeSegment } from './make-segment.ts';
import { segmentPath } from './segment.ts';

/** A segment that is ready for its first frame. */
export interface PreparedSegment {
  readonly header: SegmentHeader;
  readonly file: OpenFile;
}

/** Creates the next segment before the current one is full, so that the log can continue there immediately. */
export class SegmentPreallocator {
  readonly #files: FileSystem;
  readonly #directory: string;
  readonly #logId: Uint8Array;
  readonly #capacityBytes: number;
  /** An empty segment that already existed when the log was opened. */
  #spare: SegmentHeader | undefined;
  #making: Promise<PreparedSegment | undefined> | undefined;
  #shallStop = false;

  constructor(
    files: FileSystem,
    directory: string,
    logId: Uint8Array,
    capacityBytes: number,
    spare: SegmentHeader | undefined,
  ) {
    this.#files = files;
    this.#directory = directory;
    this.#logId = logId;
    this.#capacityBytes = capacityBytes;
    this.#spare = spare;
  }

  /** Starts creating a segment, unless one is already waiting to be taken. If the creation fails, `take` rejects. */
  prepare(number: number): void {
    if (this.#making !== undefined) return;
    this.#making = this.#make(number);
    this.#making.catch(() => {});
  }

  /** Resolves when the segment is ready. */
  async take(number: number): Promise<PreparedSegment> {
    this.prepare(number);
    const made = await this.#making;
    this.#making = undefined;
    if (made === undefined) throw new Error('the storage was closed while a segment was being created');
    return made;
  }

  /** Stops creating a segment. Closes a segment that was not taken. */
  async close(): Promise<void> {
    this.#shallStop = true;
    try {
      await (await this.#making)?.file.close();
    } catch {
      // The segment was not needed, so it does not matter that it could not be created.
    }
  }

  async #make(number: number): Promise<PreparedSegment | undefined> {
    const spare = this.#spare;
    this.#spare = undefined;
    if (spare !== undefined) {
      return { header: spare, file: await this.#files.open(segmentPath(this.#directory, number), 'write') };
    }
    const header = { logId: this.#logId, number, capacityBytes: this.#capacityBytes };
    const file = await makeSegment(this.#files, this.#directory, header, () => this.#shallStop);
    return file === undefined ? undefined : { header, file };
  }
}
