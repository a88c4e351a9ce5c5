/** The acceptable delay of a large entry by other entries in flight is half of the time that it needs alone, plus this many milliseconds. */
const slackMs = 250;
/**
 * An entry of at least this many bytes gets its round only after it has been transferred. A slow transfer then does not hold up the entries of other
 * processes, so only `tripMsMax` limits its delay.
 */
const offeredBytesMin = 256 * 1_024;
/** The longest acceptable time for one entry, in milliseconds. It is well below the timeout of an append. */
const tripMsMax = 10_000;
const growthMax = 3;

/** The measurements of a large entry that was appended successfully. */
export interface LargeTrip {
  readonly bytes: number;
  /** The time from sending the entry to its result. */
  readonly ms: number;
  /** The bytes of other large entries in flight: ahead of this entry when it was sent, and behind it when its result arrived. */
  readonly bytesBefore: number;
  readonly bytesBehind: number;
}

/**
 * A congestion window for large entries: the number of their bytes that may be in flight at once.
 *
 * On a link with high latency, entries must overlap to use the bandwidth. On a link with low bandwidth, they would only queue up, delay the locks
 * and appends of all other processes, and time out. As in TCP Vegas, the delay shows which case applies: the window grows while an entry takes
 * little longer than it does alone, and shrinks otherwise. The window starts at 0, so the first entry is sent alone.
 */
export class LargeWindow {
  bytes = 0;
  /** The time that an entry needs without queueing, for each size class (a power of two). */
  readonly #baseMs = new Map<number, number>();

  onSuccess({ bytes, bytesBefore, bytesBehind, ms }: LargeTrip): void {
    const sizeClass = Math.clz32(bytes);
    // An entry that was sent alone resets the base time, because the link or the leader may have changed.
    const isAlone = bytesBefore + bytesBehind === 0;
    const baseMs = isAlone ? ms : Math.min(ms, this.#baseMs.get(sizeClass) ?? ms);
    this.#baseMs.set(sizeClass, baseMs);
    const delayMsMax = bytes < offeredBytesMin ? baseMs / 2 + slackMs : tripMsMax;
    const factor = Math.min(delayMsMax / (ms - baseMs), tripMsMax / ms, growthMax);
    // The window grows only from the bytes that were really in flight. So a series of single entries does not open it for a burst.
    if (factor >= 1) this.bytes = Math.max(this.bytes, (bytes + bytesBefore) * factor);
    else this.bytes = Math.min(this.bytes, (bytes + Math.max(bytesBefore, bytesBehind)) * factor);
  }
}
