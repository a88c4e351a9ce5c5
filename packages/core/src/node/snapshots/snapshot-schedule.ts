import type { Random } from '../../contracts/index.ts';

/** The factor by which a lagging node postpones its snapshot. The limit bounds the log of a node that never catches up. */
const laggingFactor = 8;
/** By default, the log may grow by the size of the last snapshot, within these limits. A replay then takes about as long as the thaw. */
const defaultBytesMin = 2 * 1_024 * 1_024;
const defaultBytesMax = 64 * 1_024 * 1_024;
/** A replay needs as long for one small entry, or for one millisecond in `apply`, as for this many bytes of large entries. */
const bytesPerRound = 128;
const bytesPerApplyMs = 32_768;
/**
 * For this many milliseconds after a snapshot, only the bytes of the log count. Under full load, rounds and apply time would
 * cause ten snapshots a second.
 */
const recentMs = 1_000;

/** If the log is longer than this many bytes, storing a snapshot before the start may delay the start noticeably. */
const promptBytesMax = 16 * 1_024 * 1_024;

/** The log after the last snapshot, which the next start would have to replay. Earlier lives of the node have written a part of it. */
export interface LogGrowth {
  /** Infinity if some stored records are damaged. */
  readonly bytes: number;
  readonly rounds: number;
  /** The time that applying these rounds has taken, in milliseconds. */
  readonly applyMs: number;
  /** The time since the last snapshot was taken, in milliseconds. Infinity if an earlier life has taken it. */
  readonly ageMs: number;
}

/** Decides how much the log may grow before the next snapshot is due. */
export class SnapshotSchedule {
  readonly #random: Random;
  /** The option `snapshotEveryBytes`. */
  #everyBytes: number | undefined;
  /** The size of the stored snapshot. */
  #storedBytes = 0;
  /** The binary bytes in the stored snapshot. They need no decoding, and thaw four times as fast. */
  #binaryBytes = 0;
  /** The next snapshot is due after this multiple of the average growth. */
  #dueShare: number;
  /** The number of failures since the last success. */
  failures = 0;

  constructor(options: { readonly random: Random; readonly snapshotEveryBytes: number | undefined }) {
    this.#everyBytes = options.snapshotEveryBytes;
    this.#random = options.random;
    this.#dueShare = this.#variedShare();
  }

  isDue(growth: LogGrowth, isLagging: () => boolean): boolean {
    const share = this.#shareOf(growth);
    if (share < this.#dueShare) return false;
    // A node that catches up changes its state so fast that a frozen copy would soon need as much memory as the state itself.
    return share >= this.#dueShare * laggingFactor || !isLagging();
  }

  /**
   * Returns true if a snapshot should be stored before the start: it is long overdue, and replaying the log costs far more than storing one. That
   * does not apply to a node that was killed while it stored a large snapshot, which must start without delay. If `mayWait` is false, it does not
   * apply to a long log either.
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
    this.failures = 0;
    this.#binaryBytes = binaryBytes;
    this.#storedBytes = bytesLength;
    this.#dueShare = this.#variedShare();
    // A storage that does not read the snapshot is not durable, so there is no replay to keep short.
    if (bytesLength === 0) this.#everyBytes ??= defaultBytesMax;
  }

  /** Records that no snapshot could be taken. Each failure doubles the growth before the next attempt. */
  failed(): void {
    this.failures += 1;
    this.#dueShare *= 2;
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
    // Batches of small changes have few bytes, and are slow to apply. Their replay would take five times as long as the thaw, so for them
    // the snapshots may take sixteen times as many bytes as the log.
    const decodedBytes = Math.max(this.#storedBytes - 0.75 * this.#binaryBytes, defaultBytesMin);
    return Math.max(usual, Math.min(applyBytes / decodedBytes, 4 * most));
  }

  /** Varies by up to 50%. All nodes write about the same number of bytes, and would otherwise all store their snapshots at the same time. */
  #variedShare(): number {
    return 0.5 + this.#random();
  }
}
