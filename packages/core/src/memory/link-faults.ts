import { InvalidError } from '../contracts/index.ts';

/** The faults of the link from one node to another. `set` and `setAll` leave omitted faults unchanged. */
export interface LinkFaults {
  /**
   * The probability that a frame is lost, from 0 to 1.
   * @defaultValue 0
   */
  readonly loss?: number;
  /**
   * The probability that a frame arrives twice, from 0 to 1.
   * @defaultValue 0
   */
  readonly duplication?: number;
  /**
   * The delay of each frame, in milliseconds. Requires a clock. Without a delay, frames arrive in a later microtask.
   * @defaultValue 0
   */
  readonly delayMs?: number;
  /**
   * The maximum additional random delay, in milliseconds. It lets frames overtake one another. Requires a clock and random numbers.
   * @defaultValue 0
   */
  readonly jitterMs?: number;
  /**
   * The link's bandwidth, in bytes per second. Frames cross the link one after another. Requires a clock.
   * @defaultValue no limit
   */
  readonly bytesPerSecond?: number;
  /**
   * If true, every frame is lost.
   * @defaultValue `false`
   */
  readonly isCut?: boolean;
}

/** No faults. */
export const noFaults: Required<LinkFaults> = {
  loss: 0,
  duplication: 0,
  delayMs: 0,
  jitterMs: 0,
  bytesPerSecond: Number.POSITIVE_INFINITY,
  isCut: false,
};

/** Throws an `InvalidError` if a value is invalid, or if a fault requires a clock or random numbers and the network has none. */
export function checkFaults(faults: LinkFaults, has: { readonly clock: boolean; readonly random: boolean }): void {
  const { loss = 0, duplication = 0, delayMs = 0, jitterMs = 0, bytesPerSecond = Number.POSITIVE_INFINITY } = faults;
  for (const [name, share] of Object.entries({ loss, duplication })) {
    if (!(share >= 0 && share <= 1)) throw new InvalidError(name, share, 'pass a probability from 0 to 1');
  }
  for (const [name, timeMs] of Object.entries({ delayMs, jitterMs })) {
    if (!(timeMs >= 0 && timeMs < Number.POSITIVE_INFINITY))
      throw new InvalidError(name, timeMs, 'pass 0 or more milliseconds');
  }
  if (!(bytesPerSecond > 0)) throw new InvalidError('bytesPerSecond', bytesPerSecond, 'pass a number above 0');
  if (!has.clock && (delayMs > 0 || jitterMs > 0 || bytesPerSecond < Number.POSITIVE_INFINITY)) {
    throw new InvalidError('clock', undefined, 'pass a clock to memoryNetwork() to use delays and slow links');
  }
  if (!has.random && (loss % 1 !== 0 || duplication % 1 !== 0 || jitterMs > 0)) {
    throw new InvalidError('random', undefined, 'pass random to memoryNetwork() to use loss, duplication and jitter');
  }
}
