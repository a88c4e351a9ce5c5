import type { LogEntry } from '@paxakos/core';

export type Tally = LogEntry<'tally', { key: number; padding: string }, void>;

interface Frozen {
  readonly entries: number;
  readonly counters: Record<string, { count: number; readonly note: string }>;
}

export const keys = 2_000;

const blank = (): Frozen['counters'] =>
  Object.fromEntries(Array.from({ length: keys }, (_, key) => [key, { count: 0, note: 'x'.repeat(200) }]));

/** A state of 400 kB whose `freeze` shares its counters with it. The counters must add up to `entries`. */
function tallies(frozen: Frozen = { entries: 0, counters: blank() }) {
  const counters = new Map(Object.entries(frozen.counters));
  let { entries } = frozen;
  return {
    apply({ key }: Tally): void {
      (counters.get(`${key}`) as { count: number }).count += 1;
      entries += 1;
    },
    freeze: (): Frozen => ({ entries, counters: Object.fromEntries(counters) }),
    totals: () => ({ entries, sum: [...counters.values()].reduce((sum, { count }) => sum + count, 0) }),
  };
}

export const talliesFactory = { create: () => tallies(), thaw: (frozen: Frozen) => tallies(frozen) };
