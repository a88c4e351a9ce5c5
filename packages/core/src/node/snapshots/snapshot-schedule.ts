import type { Random } from '../../contracts/index.ts';

/**
 * A lagging node lets its log grow this many times as much as usual before it stores a snapshot. The limit bounds the log of a
 * node that never catches up.
 */
const laggingFactor = 8;
/**
 * By default, the log may grow by the size of the last snapshot before the next one is due, within these limits. At a start, replaying the log then
 * takes about as long as loading the snapshot.
 */
const defaultBytesMin = 2 * 1_024 * 1_024;
const defaultBytesMax = 64 * 1_024 * 1_024;
/**
 * These factors convert rounds and apply time to bytes. Replaying one small entry takes as long as replaying `bytesPerRound` bytes of large entries,
 * and one millisecond in `apply` as long as `bytesPerApplyMs` bytes.
 */
const bytesPerRound = 128;
const bytesPerApplyMs = 32_768;
/**
 * For this many milliseconds after a snapshot, only the bytes of the log decide whether the next one is due. If the number of rounds and the apply
 * time counted too, full load would cause ten snapshots a second.
 */
const recentMs = 1_000;

/** If the log is longer than this many bytes, storing a snapshot before the start may delay the start noticeably. */
const promptBytesMax = 16 * 1_024 * 1_024;

/** The log after the last snapshot, which the next start would have to replay. It includes what the node has written before its last restart. */
export interface LogGrowth {
  /** The size of this part of the log, or infinity if some stored records are damaged. */
  readonly bytes: number;
  readonly rounds: number;
  /** The time that applying these rounds has taken, in milliseconds. */
  readonly applyMs: number;
  /** The time since the last snapshot was taken, in milliseconds. Infinity if it was taken before the node's last restart. */
  readonly ageMs: number;
}

/** Decides how much the log may grow before the next snapshot is due. */
export class SnapshotSchedule {
  readonly #random: Random;
  /** The option `snapshotEveryBytes`. */
  #everyBytes: number | undefined;
  /** The size of the stored snapshot. */
  #storedBytes = 0;
  /** How many bytes of the stored snapshot are binary data. They need no decoding, so they load four times as fast as the rest. */
  #binaryBytes = 0;
  /** The next snapshot is due when the log has grown by this factor times the average growth between two snapshots. */
  #dueShare: number;

  constructor(options: { readonly random: Random; readonly snapshotEveryBytes: number | undefined }) {
    this.#everyBytes = options.snapshotEveryBytes;
    this.#random = options.random;
    this.#dueShare = this.#variedShare();
  }

  isDue(growth: LogGrowth, isLagging: () => boolean): boolean {
    const share = this.#shareOf(growth);
    if (share < this.#dueShare) return false;
    // A lagging node postpones its snapshot. While it catches up, its state changes so fast that a frozen copy would soon need
    // as much memory as the state itself.
    return share >= this.#dueShare * laggingFactor || !isLagging();
  }

  /**
   * Returns true if the node should store a snapshot before it starts: the snapshot is long overdue, and the log is at least three times as large as
   * the stored snapshot. The second condition lets a node that was killed while it stored a large snapshot start without delay. If `mayWait` is
   * false, the result is also false for an undamaged log above `promptBytesMax`.
   */
  isMissed(growth: LogGrowth, mayWait = true): boolean {
    if (!mayWait && growth.bytes > promptBytesMax && Number.isFinite(growth.bytes)) return false;
    return this.#shareOf(growth) >= 2 && growth.bytes >= 3 * this.#storedBytes;
  }

  /** Records the size of the snapshot with which the node has started. */
  restored(bytesLength: number): void {
    this.#storedBytes = bytesLength;
  }

  /** Records that a snapshot of this size was stored. */
  stored(bytesLength: number, binaryBytes = 0): void {
    this.#binaryBytes = binaryBytes;
    this.#storedBytes = bytesLength;
    this.#dueShare = this.#variedShare();
    // No bytes means that the storage has discarded the snapshot unread. Such a storage is not durable, so no log is ever
    // replayed, and snapshots can be rare.
    if (bytesLength === 0) this.#everyBytes ??= defaultBytesMax;
  }

  /** Returns the growth as a multiple of the average growth between two snapshots. */
  #shareOf({ bytes, rounds, applyMs, ageMs }: LogGrowth): number {
    if (bytes === Number.POSITIVE_INFINITY) return bytes;
    // A large state is stored less often, so that, on average, the snapshots take at most four times as many bytes as the log.
    const most = bytes / Math.max(this.#storedBytes / 4, 1);
    if (this.#everyBytes !== undefined) return Math.min(bytes / this.#everyBytes, most);
    const thawBytes = Math.max(this.#storedBytes, defaultBytesMin);
    const [roundBytes, applyBytes] = ageMs < recentMs ? [0, 0] : [rounds * bytesPerRound, applyMs * bytesPerApplyMs];
    const usual = Math.min(Math.max(bytes, roundBytes, applyBytes) / Math.min(thawBytes, defaultBytesMax), most);
    // A batch of small changes has few bytes, but is slow to apply. With the limit `most`, replaying such entries would take five times as long as
    // loading the snapshot. So for the apply time, the snapshots may take sixteen times as many bytes as the log.
    const decodedBytes = Math.max(this.#storedBytes - 0.75 * this.#binaryBytes, defaultBytesMin);
    return Math.max(usual, Math.min(applyBytes / decodedBytes, 4 * most));
  }

  /**
   * Returns a random factor from 0.5 to 1.5 for the next threshold. All nodes write about the same number of bytes, and would otherwise all store
   * their snapshots at the same time.
   */
  #variedShare(): number {
    return 0.5 + this.#random();
  }
}
