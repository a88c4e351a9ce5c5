const inFlight = 1_000;

/** Returns a key of about 15 characters. Successive keys are far apart in their map, as those of visitors are. */
export const keyOf = (at: number): string => `visitor:${(Math.imul(at, 2_654_435_761) >>> 0).toString(36)}`;

/** Makes `count` calls, a thousand at a time. */
export async function callAll(count: number, call: (at: number) => Promise<unknown>): Promise<void> {
  for (let from = 0; from < count; from += inFlight)
    await Promise.all(Array.from({ length: Math.min(inFlight, Math.ceil(count - from)) }, (_, at) => call(from + at)));
}
