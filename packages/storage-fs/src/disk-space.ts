import type { LowSpace } from '@paxakos/core/contracts';
import type { FileSystem } from './files/file-system.ts';

const measureMs = 1_000;
/** The part of the reserve that is meant for the log and for the files of a restart. */
const reserveBytesBase = 32 * 1_048_576;

/**
 * Watches the free space of the volume. The *reserve* is the free space that an operator needs to shrink the state: for the entries that delete data,
 * and for the smaller snapshot, after which the storage can delete the log (H131). The storage only reports that the reserve is in use, because it
 * cannot tell which records make the state grow.
 */
export class DiskSpace {
  /** Set while less than the reserve is free. */
  low: LowSpace | undefined;
  /** The size of the snapshot that is being written. It counts as free, because this snapshot or the previous one is deleted next. */
  draftBytes = 0;
  /** The size of the stored snapshot. */
  snapshotBytes = 0;
  readonly #files: FileSystem;
  readonly #directory: string;
  #isSnapshotFutile = false;
  /** The number of measurements that have begun. Only the latest one may set `low`. */
  #measurements = 0;
  #cancel: (() => void) | undefined;
  #isClosed = false;

  constructor(files: FileSystem, directory: string) {
    this.#files = files;
    this.#directory = directory;
  }

  /** Measures now, and then every second until `close`. */
  async watch(): Promise<void> {
    await this.measure();
    if (this.#isClosed || this.#files.space === undefined) return;
    this.#cancel = this.#files.after?.(measureMs, () => void this.watch());
  }

  /** Updates `low`, and resolves to the number of free bytes beyond the reserve, or to infinity if that is unknown. Never rejects. */
  async measure(): Promise<number> {
    this.#measurements += 1;
    const measurement = this.#measurements;
    const draftBytesBefore = this.draftBytes;
    const space = await this.#files.space?.(this.#directory).catch(() => undefined);
    if (space === undefined) return Number.POSITIVE_INFINITY;
    const reserveBytes = Math.floor(Math.min(reserveBytesBase + this.snapshotBytes / 2, space.totalBytes / 4));
    const freeBytes = space.freeBytes + Math.max(draftBytesBefore, this.draftBytes);
    const low = { freeBytes, reserveBytes, isSnapshotFutile: this.#isSnapshotFutile };
    if (measurement === this.#measurements) this.#setLow(freeBytes < reserveBytes ? low : undefined);
    // Some network file systems report a size of 0.
    return space.totalBytes === 0 ? Number.POSITIVE_INFINITY : space.freeBytes - reserveBytes;
  }

  #setLow(low: LowSpace | undefined): void {
    // Space has returned, so a snapshot may restore the reserve the next time.
    if (low === undefined && this.low !== undefined) this.#isSnapshotFutile = false;
    this.low = low;
  }

  /** Called when a snapshot has replaced the previous one and the log. `wasLow` is true if the reserve was already in use when it began. */
  async snapshotStored(bytesLength: number, wasLow: boolean): Promise<void> {
    this.snapshotBytes = bytesLength;
    this.draftBytes = 0;
    this.#isSnapshotFutile = (await this.measure()) < 0 && wasLow;
    if (this.low !== undefined) this.low = { ...this.low, isSnapshotFutile: this.#isSnapshotFutile };
  }

  /** Called when the draft of a failed snapshot has been deleted. */
  async snapshotFailed(hasFilledDisk: boolean): Promise<void> {
    this.draftBytes = 0;
    this.#isSnapshotFutile ||= hasFilledDisk;
    await this.measure();
  }

  close(): void {
    this.#isClosed = true;
    this.#cancel?.();
  }
}
