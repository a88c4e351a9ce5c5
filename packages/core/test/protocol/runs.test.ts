// Goal: the structures that hold many rounds at once behave like plain collections with one item for each round.
// Method: make random calls to both, and compare the answers.
import test from 'ava';
import * as fc from 'fast-check';
import type { Proposal } from '../../src/contracts/index.ts';
import { readEntry } from '../../src/formats/proposals.ts';
import { NumberMap } from '../../src/protocol/collections/number-map.ts';
import { joined, type OpenRun, OpenRuns } from '../../src/protocol/lead/open-runs.ts';
import { proposalBytes, RecentEntries } from '../../src/protocol/state/recent-entries.ts';
import { Resend } from '../../src/protocol/terms/resend.ts';
import { entryOf } from './support/entries.ts';

function runAt(from: number, isRepeated?: boolean): OpenRun {
  const times = { openedAt: 0, resend: new Resend(), rejectedAt: 0 };
  return { from, entries: [], bytes: 0, isRepeated, votes: [], rejections: [], ...times };
}

test('NumberMap: behaves like a map that is sorted by key', async (t) => {
  const base = fc.constantFrom(-300, 0, 250, 500, Number.MAX_SAFE_INTEGER - 12);
  const step = fc.tuple(fc.constantFrom('set', 'set', 'take', 'get'), base, fc.nat({ max: 12 }));
  const alike = fc.property(fc.array(step, { maxLength: 80, size: 'max' }), (steps) => {
    const map = new NumberMap<number>();
    const plain = new Map<number, number>();
    for (const [index, [what, from, offset]] of steps.entries()) {
      const key = from + offset;
      if (what === 'set') map.set(key, index);
      else if (map[what](key) !== plain.get(key)) return false;
      if (what === 'set') plain.set(key, index);
      if (what === 'take') plain.delete(key);
    }
    const sorted = [...plain].sort(([a], [b]) => a - b).map(([, value]) => value);
    return map.size === plain.size && map.values().join() === sorted.join();
  });
  await t.notThrowsAsync(() => fc.assert(alike, { numRuns: 300 }));
});

test('P6: OpenRuns: a vote for a part of a run counts for that part only', async (t) => {
  const round = fc.integer({ min: 0, max: 22 });
  const step = fc.tuple(fc.constantFrom('a', 'b', 'c', 'close'), round, round);
  const alike = fc.property(fc.array(step, { maxLength: 12 }), (steps) => {
    const runs = new OpenRuns();
    const plain = new Map<number, string[]>();
    for (const from of [12, 1]) {
      const run = runAt(from);
      runs.begin(run);
      for (let at = from; at < from + 9; at += 1) {
        runs.extend(run, entryOf('x', '.'.repeat(at)));
        plain.set(at, []);
      }
    }
    for (const [what, ...ends] of steps) {
      const [from, to] = [Math.min(...ends), Math.max(...ends)];
      if (what === 'close') runs.close(from, to);
      else for (const run of runs.within(from, to)) run.votes.push(what);
      for (let at = from; at <= to; at += 1) void (what === 'close' ? plain.delete(at) : plain.get(at)?.push(what));
    }
    const bytes = [...plain.keys()].reduce((sum, at) => sum + at + 5, 0);
    const isAlike = (at: number): boolean => {
      const run = runs.get(at);
      const size = run?.entries[at - run.from]?.bytes.length;
      return run?.votes.join() === plain.get(at)?.join() && (run === undefined || size === at + 5);
    };
    const isCounted = runs.bytes === bytes && runs.sentBytes === bytes;
    return isCounted && Array.from({ length: 24 }, (_, at) => at).every(isAlike);
  });
  await t.notThrowsAsync(() => fc.assert(alike, { numRuns: 500 }));
});

test('joined: returns the fewest messages of consecutive rounds within bytesMax, each all repeated or all new', async (t) => {
  const item = fc.tuple(fc.constantFrom(1, 1, 2), fc.nat({ max: 40 }), fc.constantFrom(true, false, undefined));
  const bytesMaxes = fc.constantFrom(1, 20, 60, Number.POSITIVE_INFINITY);
  const cut = fc.property(fc.array(item, { maxLength: 30 }), bytesMaxes, (items, bytesMax) => {
    let round = 0;
    const all = items.map(([gap, length, isRepeated]): OpenRun => {
      round += gap;
      const entry = entryOf('x', '.'.repeat(length));
      return { ...runAt(round, isRepeated), entries: [entry], bytes: entry.bytes.length };
    });
    const fits = (parts: readonly OpenRun[]): boolean =>
      (parts.length === 1 || parts.reduce((sum, { bytes }) => sum + bytes, 0) <= bytesMax) &&
      parts.every(({ from }, at) => from === (parts[0] as OpenRun).from + at) &&
      !(parts.some(({ isRepeated }) => isRepeated) && parts.some(({ isRepeated }) => isRepeated === false));
    const messages = joined(all, bytesMax);
    const entries = messages.flatMap((message) => message.entries);
    const isWhole = entries.length === all.length && entries.every((entry, at) => entry === all[at]?.entries[0]);
    const isRight = messages.every(({ parts, isRepeated }, at) => {
      const next = messages[at + 1]?.parts[0];
      const isMarked = (isRepeated === true) === parts.some((part) => part.isRepeated);
      return isMarked && fits(parts) && (next === undefined || !fits([...parts, next]));
    });
    return isWhole && isRight;
  });
  await t.notThrowsAsync(() => fc.assert(cut, { numRuns: 500 }));
});

test('RecentEntries: returns packed entries unchanged, and drops only the oldest applied ones', (t) => {
  const recent = new RecentEntries(readEntry);
  const all: Proposal[] = Array.from({ length: 1_500 }, (_, at) => ({
    round: at + 1,
    number: { counter: at < 700 ? 1 : 2, node: 'a', life: 'A1' },
    entry: entryOf(`x${at}`, '.'.repeat(at === 900 ? 70_000 : at % 7)),
  }));
  const textOf = (proposal: Proposal | undefined): string =>
    `${proposal?.round} ${proposal?.number.counter} ${proposal?.entry.id.join()} ${proposal?.entry.bytes.join()}`;
  for (const proposal of all) recent.add(proposal);
  recent.shrink(Number.POSITIVE_INFINITY, 1_400);
  t.not(recent.get(1), all[0], 'it is packed');
  t.is(recent.get(1_401), all[1_400]);
  t.is(all.map(({ round }) => textOf(recent.get(round))).join(), all.map(textOf).join());
  t.is(recent.after(300).map(textOf).join(), all.slice(300).map(textOf).join());
  recent.shrink(0, 600);
  t.is(recent.first, 513);
  t.is(recent.get(512), undefined);
  const bytes = all.slice(512).reduce((sum, { entry }) => sum + entry.bytes.length + proposalBytes, 0);
  t.is(recent.bytes, bytes);
  recent.shrink(0, 1_500);
  t.deepEqual([recent.first, recent.bytes], [undefined, 0]);
});
