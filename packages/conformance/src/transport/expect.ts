/** Thrown by a case if the transport, communicator or storage breaks its contract. */
class ConformanceFailure extends Error {
  override readonly name = 'ConformanceFailure';
}

/** Fails unless the condition holds. `what` states the expected behaviour. */
export function expect(condition: boolean, what: string): asserts condition {
  if (!condition) throw new ConformanceFailure(`expected: ${what}`);
}

/** Resolves after the given delay, in ms. */
export function pause(timeMs: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, timeMs));
}

/**
 * The timeout for each expected event, in ms. Elapsed time is the sum of the pauses between polls, not a clock reading, so it excludes
 * any time during which a busy machine starves this process.
 */
export const eventTimeout = { ms: 60_000 };

/** Waits until the condition is met. If `act` is passed, calls it before each pause. Fails after `eventTimeout.ms`. */
export async function until(condition: () => boolean, what: () => string, act?: () => void): Promise<void> {
  let waitedMs = 0;
  for (let waitMs = 1; !condition(); waitMs = Math.min(2 * waitMs, 20)) {
    if (waitedMs >= eventTimeout.ms) throw new ConformanceFailure(`expected within ${eventTimeout.ms} ms: ${what()}`);
    act?.();
    await pause(waitMs);
    waitedMs += waitMs;
  }
}

/** Settles in the same way as `work`. Fails if `work` has not settled after `eventTimeout.ms`. */
export async function ends<T>(what: string, work: Promise<T>): Promise<T> {
  let hasEnded = false;
  const end = () => {
    hasEnded = true;
  };
  work.then(end, end);
  await until(
    () => hasEnded,
    () => `${what}: the call settles`,
  );
  return work;
}

/** Fails if `work` takes longer than `timeMs` of real time. */
export async function within<T>(timeMs: number, what: string, work: Promise<T>): Promise<T> {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const late = new Promise<never>((_, reject) => {
    timer = setTimeout(
      () => reject(new ConformanceFailure(`the case "${what}" took longer than ${timeMs} ms`)),
      timeMs,
    );
  });
  try {
    return await Promise.race([work, late]);
  } finally {
    clearTimeout(timer);
  }
}

/**
 * Returns bytes that depend on the seed. If `length` is at least 4, the first 4 bytes contain the seed, so different seeds always produce
 * different bytes.
 */
export function bytesOf(length: number, seed: number): Uint8Array {
  const words = new Uint32Array(Math.ceil(length / 4));
  let word = (seed * 2_654_435_761) >>> 0 || 1;
  for (let at = 0; at < words.length; at += 1) {
    word ^= word << 13;
    word ^= word >>> 17;
    word ^= word << 5;
    words[at] = word;
  }
  const whole = new Uint8Array(words.buffer);
  const bytes = length === whole.length ? whole : whole.slice(0, length);
  if (length >= 4) new DataView(bytes.buffer).setUint32(0, seed);
  return bytes;
}

/** Returns the seed that `bytesOf` wrote, or -1 if the bytes are too short. */
export function seedOf(bytes: Uint8Array): number {
  return bytes.byteLength < 4 ? -1 : new DataView(bytes.buffer, bytes.byteOffset).getUint32(0);
}

/** Returns true if two arrays contain the same bytes. */
export function isSame(a: Uint8Array, b: Uint8Array): boolean {
  if (a.length !== b.length) return false;
  for (let at = 0; at < a.length; at += 1) if (a[at] !== b[at]) return false;
  return true;
}
