/** Overlapping may delay an entry by half of its own time, and by this many milliseconds. */
const slackMs = 250;
/** From this size on, an entry gets its round only after its transfer. Its delay then concerns no other process. */
const offeredBytesMin = 256 * 1_024;
/** Any entry should end well within the time limit of an append. */
const tripMsMax = 10_000;
const growthMax = 3;

/** The journey of a large entry that has succeeded. */
export interface LargeTrip {
  readonly bytes: number;
  /** The time from its attempt to its result. */
  readonly ms: number;
  /** The size of the large entries that were under way before it when it was sent, and behind it when it ended. */
  readonly bytesBefore: number;
  readonly bytesBehind: number;
}

/**
 * The size up to which large entries overlap. On a distant link, they must overlap to fill it. On a narrow link, they would only queue up,
 * delay the locks and appends of all other processes, and miss their own time limits. As in TCP Vegas, the delay tells the two apart: the
 * window grows while an entry takes little longer than it does alone, and shrinks otherwise. The first entry travels alone.
 */
export class LargeWindow {
  bytes = 0;
  /** The time without a queue, for each power of two of the size. */
  readonly #baseMs = new Map<number, number>();

  onSuccess({ bytes, bytesBefore, bytesBehind, ms }: LargeTrip): void {
    const sizeClass = Math.clz32(bytes);
    // A lone entry replaces the former time, because the link or the leader may have changed.
    const isAlone = bytesBefore + bytesBehind === 0;
    const baseMs = isAlone ? ms : Math.min(ms, this.#baseMs.get(sizeClass) ?? ms);
    this.#baseMs.set(sizeClass, baseMs);
    const delayMsMax = bytes < offeredBytesMin ? baseMs / 2 + slackMs : tripMsMax;
    const factor = Math.min(delayMsMax / (ms - baseMs), tripMsMax / ms, growthMax);
    // Only a size that was really under way proves anything, so lone entries do not open the window for a burst.
    if (factor >= 1) this.bytes = Math.max(this.bytes, (bytes + bytesBefore) * factor);
    else this.bytes = Math.min(this.bytes, (bytes + Math.max(bytesBefore, bytesBehind)) * factor);
  }
}
