const wordBits = 32;
/**
 * The number of 32-bit words in the ring buffer of seen numbers. That is one more than the window needs, so that the newest and the oldest numbers
 * never share a word.
 */
const words = 257;
/** The size of the window. A number is too old if it is at least this far below the newest number. */
export const windowSize: number = (words - 1) * wordBits;

/** Accepts each number once, in any order within a window, as in RFC 6479. */
export class ReplayWindow {
  readonly #seen = new Uint32Array(words);
  #newest: number;

  /** All numbers up to `floor` count as seen. */
  constructor(floor: number) {
    this.#newest = floor;
    this.#seen.fill(0xffffffff);
    // In the word that contains the floor, the numbers above the floor have not been seen yet.
    const kept = (floor % wordBits) + 1;
    this.#seen[wordOf(floor)] = kept === wordBits ? 0xffffffff : 2 ** kept - 1;
  }

  /** Returns true if the number is new, and marks it as seen. A number that is too old for the window counts as seen. */
  take(number: number): boolean {
    if (number <= this.#newest - windowSize) return false;
    if (number > this.#newest) this.#moveTo(number);
    const word = wordOf(number);
    const bit = (1 << (number % wordBits)) >>> 0;
    const seen = this.#seen[word] ?? 0;
    if ((seen & bit) !== 0) return false;
    this.#seen[word] = seen | bit;
    return true;
  }

  #moveTo(number: number): void {
    const last = Math.floor(this.#newest / wordBits);
    const fresh = Math.min(words, Math.floor(number / wordBits) - last);
    for (let step = 1; step <= fresh; step += 1) this.#seen[(last + step) % words] = 0;
    this.#newest = number;
  }
}

function wordOf(number: number): number {
  return Math.floor(number / wordBits) % words;
}
