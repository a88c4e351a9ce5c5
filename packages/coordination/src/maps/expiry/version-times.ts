import { countWhile } from '../../state/items/count-while.ts';

/** `VersionTimes` drops some of its samples once it has this many, and then whenever their number has doubled. */
const countMin = 16_384;
/** Dropping samples makes the recorded time of a version later, by at most this share of the version's age. */
const delayShareMax = 1 / 8_192;
/** Samples that are at most this many milliseconds apart are merged at once. */
const spacingMs = 20;

/**
 * Remembers when this node first saw each version of its map table. A recorded time may be late, but is never early. It stores a few samples per
 * second, which needs far less memory than a timestamp per key.
 */
export class VersionTimes {
  /** Two ascending lists. The table had reached `#versions[i]` by `#times[i]`. */
  #versions: number[] = [];
  #times: number[] = [];
  #countMax = countMin;

  /** The greatest version that has a time. */
  get last(): number {
    return this.#versions.at(-1) ?? 0;
  }

  note(version: number, now: number): void {
    if (version <= this.last) return;
    if (now - (this.#times.at(-2) ?? Number.NEGATIVE_INFINITY) <= spacingMs) {
      this.#versions.pop();
      this.#times.pop();
    }
    this.#versions.push(version);
    if (this.#times.push(now) >= this.#countMax) this.#thin(now);
  }

  /** Returns a time by which this node had seen `version`, or infinity if `version` is greater than `last`. */
  timeOf(version: number): number {
    return this.#times[countWhile(this.#versions, (each) => each < version)] ?? Number.POSITIVE_INFINITY;
  }

  /** Drops samples that are close together. The versions of a dropped sample get the time of the next remaining one. */
  #thin(now: number): void {
    const times = this.#times;
    let keptAt = Number.NEGATIVE_INFINITY;
    const isKept = times.map((time, at) => {
      const next = times[at + 1];
      if (next !== undefined && next - keptAt <= (now - next) * delayShareMax) return false;
      keptAt = time;
      return true;
    });
    this.#versions = this.#versions.filter((_, at) => isKept[at]);
    this.#times = times.filter((_, at) => isKept[at]);
    this.#countMax = Math.max(countMin, 2 * this.#times.length);
  }
}
