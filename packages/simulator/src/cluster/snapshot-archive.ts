import type { SeededRandom } from '../engine/seeded-random.ts';

/** The backups of one node: copies of the first and the last snapshot that it has stored. They survive the loss of its disk. */
export class SnapshotArchive {
  readonly #random: SeededRandom;
  #first: readonly Uint8Array[] | undefined;
  #last: readonly Uint8Array[] | undefined;

  constructor(random: SeededRandom) {
    this.#random = random;
  }

  readonly add = (chunks: readonly Uint8Array[]): void => {
    this.#first ??= chunks;
    this.#last = chunks;
  };

  /** Returns a backup for the node to recover from, or `undefined` if the node recovers without one. */
  pick(): Uint8Array | undefined {
    const chunks = this.#random.pick([this.#first, this.#last, undefined]);
    return chunks && new Uint8Array(Buffer.concat(chunks));
  }
}
