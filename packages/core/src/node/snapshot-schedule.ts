import type { Random } from '../contracts/index.ts';

/** Decides how much the log may grow before the next snapshot is due. */
export class SnapshotSchedule {
  readonly #everyBytes: number;
  readonly #random: Random;
  #dueBytes: number;
  /** The number of failures since the last success. */
  failures = 0;

  constructor({ random, snapshotEveryBytes }: { readonly random: Random; readonly snapshotEveryBytes: number }) {
    this.#everyBytes = snapshotEveryBytes;
    this.#random = random;
    this.#dueBytes = this.#varied(snapshotEveryBytes);
  }

  /** The log growth, in bytes, after which a snapshot is due. */
  get dueBytes(): number {
    return this.#dueBytes;
  }

  /** Records that a snapshot of this size was stored. */
  stored(bytesLength: number): void {
    this.failures = 0;
    // A large state is stored less often, so that, on average, the snapshots take at most four times as many bytes as the log.
    this.#dueBytes = this.#varied(Math.max(this.#everyBytes, bytesLength / 4));
  }

  /** Records that no snapshot could be taken. Each failure doubles the number of bytes before the next attempt. */
  failed(): void {
    this.failures += 1;
    this.#dueBytes *= 2;
  }

  /**
   * Applies up to 50% of random jitter to a byte count. All nodes write about the same number of bytes, and would otherwise all store their
   * snapshots at the same time.
   */
  #varied(bytes: number): number {
    return bytes * (0.5 + this.#random());
  }
}
