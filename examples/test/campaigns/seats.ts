import assert from 'node:assert/strict';
import { applyWith, type LogEntry } from '@paxakos/core';
import type { CampaignOptions } from '@paxakos/simulator';

type Book = LogEntry<'book', { seat: number; guest: string }, boolean>;

function seats(taken: readonly [number, string][] = []) {
  const guests = new Map(taken);
  return {
    apply: applyWith<Book>({ book: ({ seat, guest }) => !guests.has(seat) && guests.set(seat, guest).has(seat) }),
    freeze: () => [...guests],
  };
}

export const simulation: CampaignOptions<ReturnType<typeof seats>> = {
  state: () => ({ create: () => seats(), thaw: (taken) => seats(taken) }),
  workload: (id, random) => ({ id, type: 'book', seat: random.below(40), guest: id }),
  invariant: ({ freeze }) => assert.ok(freeze().length <= 40),
};
