import type { LogRecord, StorageError } from '@paxakos/core/contracts';
import type { BackgroundFailures } from '../background-failures.ts';
import type { DirectoryLock, FileSystem, OpenFile } from '../files/file-system.ts';
import { writeDurably } from '../files/write-all.ts';
import { isShortage, storageErrors } from '../storage-errors.ts';
import { frameHeaderBytes, frameKinds, type LogFrameKind, segmentHeaderBytes, tableEntryBytes } from './format.ts';
import { FrameEncoder } from './frame-encoder.ts';
import type { RecoveredLog } from './recover-log.ts';
import { Segment, segmentPath } from './segment.ts';
import { SegmentPreallocator, type SegmentSizing } from './segment-preallocator.ts';
import { SyncMark } from './sync-mark.ts';

/** Records that are written together. All calls to `append` that added records to a group return the same `Promise`. */
interface Group {
  readonly records: LogRecord[];
  bytes: number;
  readonly durable: Promise<void>;
  resolve(): void;
  reject(error: StorageError): void;
}

/**
 * The size above which a group accepts no more appends, in bytes. Even a disk that writes only 1 MB per second completes a group
 * every second. If groups were larger, the other nodes might consider this node dead.
 */
const groupBytesMax = 1_048_576;

/**
 * Writes records in groups. A group contains the records that are appended in one turn of the event loop, or while the previous
 * group is being written. When a group reaches `groupBytesMax`, a new one begins. Each group becomes one frame, with one write and
 * one sync. The next write begins only after that sync. Recovery depends on this order.
 *
 * A failed write or sync poisons the writer. The steps before a write, such as creating the next segment, leave no byte of the log in doubt. If
 * they fail for a shortage or a full disk, the groups wait until that ends. The node limits their size, as it does for a slow disk (H87).
 */
export class LogWriter {
  /** The segments in order. New frames are written to the last one. */
  readonly segments: Segment[];
  readonly #files: FileSystem;
  readonly #lock: DirectoryLock;
  readonly #directory: string;
  readonly #log: RecoveredLog;
  readonly #failures: BackgroundFailures;
  readonly #encoder: FrameEncoder = new FrameEncoder();
  readonly #preallocator: SegmentPreallocator;
  #beginning: Promise<void> | undefined;
  /** The open file of the last segment. This field and `#mark` are set once `begin` has resolved. */
  #file!: OpenFile;
  #mark: SyncMark | undefined;
  readonly #groups: Group[] = [];
  #isBusy = false;
  /** Resolves when no write is in progress. */
  #settled: Promise<void> = Promise.resolve();
  #failure: StorageError | undefined;
  /** The error of the shortage for which the groups wait, and the function that tells the caller of `flush` about it. */
  #shortage: unknown;
  #onShortage: ((cause: unknown) => void) | undefined;
  #nextSequence: number;
  #isClean: boolean;

  constructor(
    files: FileSystem,
    lock: DirectoryLock,
    directory: string,
    log: RecoveredLog,
    sizing: SegmentSizing,
    failures: BackgroundFailures,
  ) {
    this.#files = files;
    this.#lock = lock;
    this.#directory = directory;
    this.segments = [...log.segments];
    this.#log = log;
    this.#failures = failures;
    this.#preallocator = new SegmentPreallocator(files, directory, log.logId, sizing, log.spare, failures);
    this.#nextSequence = this.#active.endSequence;
    this.#isClean = log.isClean;
  }

  /** The sequence number of the next record. */
  get nextSequence(): number {
    return this.#nextSequence;
  }

  /** The first write or snapshot error; undefined if there was none. After an error, nothing is acknowledged any more. */
  get failure(): StorageError | undefined {
    return this.#failure;
  }

  /** The system's error, while the groups wait for the end of a shortage. */
  get shortage(): unknown {
    return this.#shortage;
  }

  get #active(): Segment {
    return this.segments.at(-1) as Segment;
  }

  /** Repairs the log, and makes it durable. Nothing in the directory changes before this call or the first append. */
  begin(): Promise<void> {
    this.#beginning ??= this.#begin().catch((error: unknown) => {
      throw this.poison(storageErrors.failed(this.#directory, error));
    });
    return this.#beginning;
  }

  async #begin(): Promise<void> {
    await this.#lock.keep?.();
    this.#file = await this.#log.repair();
    const durable = this.#active.endSequence - 1;
    this.#mark = new SyncMark(this.#files, this.#directory, this.#log.markedRecords, durable, this.#failures);
    if (this.#failure === undefined) return;
    this.#mark.stop();
    throw this.#failure;
  }

  /** Resolves when these records and all earlier ones are durable. All records of one append are in the same group. */
  append(records: readonly LogRecord[]): Promise<void> {
    if (this.#failure !== undefined) return Promise.reject(this.#failure);
    const last = this.#groups.at(-1);
    if (records.length === 0) return last?.durable ?? this.begin();
    // While the writer is busy, it is writing the first group, which can no longer change.
    const isOpen = last !== undefined && last.bytes < groupBytesMax && !(this.#isBusy && this.#groups.length === 1);
    const group = isOpen ? last : this.#newGroup();
    for (const record of records) {
      group.records.push(record);
      group.bytes += tableEntryBytes;
      for (const part of record.parts) group.bytes += part.length;
    }
    this.#nextSequence += records.length;
    return group.durable;
  }

  /** Like an empty `append`, but rejects with the system's error instead of waiting for the end of a shortage. Takes one caller at a time. */
  flush(): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#onShortage = reject;
      if (this.#shortage !== undefined && this.#failure === undefined) reject(this.#shortage);
      else this.append([]).then(resolve, reject);
    });
  }

  /** Rejects all pending and future appends, and returns the error that they reject with. The first call determines this error. */
  poison(cause: unknown): StorageError {
    this.#failure ??= storageErrors.poisoned(this.#directory, cause);
    this.#mark?.stop();
    for (const group of this.#groups.splice(0)) group.reject(this.#failure);
    return this.#failure;
  }

  /** Waits for pending appends, marks the log as complete, and closes the files. */
  async close(): Promise<void> {
    await (this.#groups.at(-1)?.durable ?? this.#beginning)?.catch(() => {});
    await this.#settled;
    if (this.#mark === undefined) return;
    if (this.#failure === undefined && !this.#isClean) {
      // All records are already durable. The `close` frame only makes damage to the last records detectable.
      await this.#write([], frameKinds.close, frameHeaderBytes).catch(() => {});
    }
    await this.#preallocator.close();
    await this.#mark.close();
    await this.#file.close().catch(() => {});
  }

  #newGroup(): Group {
    const { promise: durable, resolve, reject } = Promise.withResolvers<void>();
    const group = { records: [], bytes: frameHeaderBytes, durable, resolve, reject };
    this.#groups.push(group);
    if (!this.#isBusy && this.#groups.length === 1) this.#files.atEndOfTurn(() => this.#startGroup());
    return group;
  }

  #startGroup(): void {
    const group = this.#groups[0];
    if (group === undefined) return; // poisoned in the meantime
    this.#isBusy = true;
    this.#isClean = false;
    this.#settled = this.#write(group.records, frameKinds.records, group.bytes).then(
      () => this.#endGroup(),
      (error: unknown) => {
        this.#isBusy = false;
        this.poison(error);
      },
    );
  }

  #endGroup(): void {
    this.#isBusy = false;
    if (this.#failure !== undefined) return; // already rejected
    // `#nextSequence` also counts the records of later groups, which are not durable yet.
    this.#mark?.advance(this.#active.endSequence - 1);
    this.#groups.shift()?.resolve();
    // Start the next group only at the end of this turn of the event loop. The callers whose appends have just resolved may append again, and their
    // records then join that group.
    if (this.#groups.length > 0) this.#files.atEndOfTurn(() => this.#startGroup());
  }

  async #write(records: readonly LogRecord[], kind: LogFrameKind, bytesLength: number): Promise<void> {
    if (this.#mark === undefined) await this.begin();
    const { endOffset, firstFrame, endFrame, header, path } = this.#active;
    // Check that the segment is still in place, because writes and syncs of an open file succeed even if the file was deleted or replaced.
    const checked = this.#lock.checkIfDue(path, this.#file);
    if (checked !== undefined) await checked.catch(() => this.#waitFor(() => this.#lock.check(path, this.#file)));
    // Each segment reserves space for the frame that marks its end. A frame that is larger than a segment makes its segment longer.
    const isFull = endOffset + bytesLength + frameHeaderBytes > header.capacityBytes;
    if (isFull && endFrame > firstFrame && kind === frameKinds.records) await this.#startNextSegment(bytesLength);
    await this.#writeFrame(records, kind);
    const active = this.#active;
    if (active.endOffset > active.header.capacityBytes / 2) this.#preallocator.prepare(active.number + 1);
  }

  /**
   * Continues the log in the next segment. The current segment ends with a `seal` frame, which says that the log continues. So the new segment must
   * exist before the seal is written, and the seal must be durable before the new segment gets a frame.
   */
  async #startNextSegment(frameBytes: number): Promise<void> {
    const { number } = this.#active;
    const neededBytes = segmentHeaderBytes + frameBytes + frameHeaderBytes;
    const next = await this.#waitFor(() => this.#preallocator.take(number + 1, neededBytes));
    try {
      // The next segment may have been open for a long time. If its file is gone, the seal would point to a missing segment, and the whole log would
      // be unreadable.
      await this.#waitFor(() => this.#lock.check(segmentPath(this.#directory, number + 1), next.file));
      await this.#writeFrame([], frameKinds.seal);
      // All its bytes are durable, and the system frees the descriptor even if `close` fails.
      await this.#file.close().catch((error: unknown) => (isShortage(error) ? undefined : Promise.reject(error)));
    } catch (error) {
      await next.file.close().catch(() => {});
      throw error;
    }
    this.segments.push(new Segment(this.#directory, next.header, this.#active.end));
    this.#file = next.file;
  }

  /** Repeats a step that writes nothing to the log for as long as a shortage lasts. */
  async #waitFor<Result>(step: () => Promise<Result>): Promise<Result> {
    const attempt = (): Promise<Result> => (this.#failure === undefined ? step() : Promise.reject(this.#failure));
    try {
      return await this.#failures.waitFor('continue the log', attempt, (cause) => {
        this.#shortage = cause;
        this.#onShortage?.(cause);
      });
    } finally {
      this.#shortage = undefined;
    }
  }

  async #writeFrame(records: readonly LogRecord[], kind: LogFrameKind): Promise<void> {
    const active = this.#active;
    const { frame: number, sequence, highestRound } = active.end;
    const identity = { kind, number, sequence, highestRound };
    const { buffers, bytesLength, from, to } = this.#encoder.encode(records, identity, active.seed);
    await writeDurably(this.#file, buffers, active.endOffset);
    active.note(bytesLength, records.length, from, to);
    if (kind === frameKinds.seal) active.isSealed = true;
  }
}
