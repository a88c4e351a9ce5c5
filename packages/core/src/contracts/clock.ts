/** The only source of time for a node. A simulation replaces it with a virtual clock. */
export interface Clock {
  /** Returns the milliseconds elapsed since a fixed point in time. The result never decreases. */
  now(): number;
  /** Calls `callback` once, after at least `delayMs` milliseconds. Returns a function that cancels the call. */
  after(delayMs: number, callback: () => void): () => void;
  /**
   * Returns the reading of a clock that keeps running while the machine is suspended, such as `Date.now`, in milliseconds. This clock may
   * jump. Without this function, the node does not notice that its machine was suspended.
   */
  wallNow?(): number;
}

/** Returns a random number from 0 up to, but not including, 1. The number has at least 32 random bits. */
export type Random = () => number;
