import { countWhile } from '../../state/items/count-while.ts';

/** The list is thinned once it has this many notes, and then whenever it has doubled. */
const countMin = 16_384;
/** Thinning delays the time of a version by at most this share of its age. */
const delayShareMax = 1 / 8_192;

/**
 * The times at which a node first saw the versions of its table. A time is never too early. One note for each look at the table needs far
 * less memory than one for each key.
 */
export class VersionTimes {
  /** Both lists rise. The table had reached each version by the time with the same index. */
  #versions: number[] = [];
  #times: number[] = [];
  #countMax = countMin;

  /** The greatest version that has a time. */
  get last(): number {
    return this.#versions.at(-1) ?? 0;
  }

  note(version: number, now: number): void {
    if (version <= this.last) return;
    this.#versions.push(version);
    if (this.#times.push(now) >= this.#countMax) this.#thin(now);
  }

  /** Returns a time by which the node had seen a version up to `last`. */
  timeOf(version: number): number {
    return this.#times[countWhile(this.#versions, (each) => each < version)] ?? Number.POSITIVE_INFINITY;
  }

  /** The versions of a note that is left out get the time of the next one that stays. */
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
