// `readHistory` reads old entries from a storage for a peer. It returns an entry only if the stored records show that the entry
// was committed.
import test from 'ava';
import { encodeUtf8 } from '../../src/bytes/utf8.ts';
import type { CoordNum, RoundRange, Storage } from '../../src/contracts/index.ts';
import type { Entry } from '../../src/contracts/message.ts';
import { makeEntry } from '../../src/formats/entry.ts';
import { encodeRecord } from '../../src/formats/record.ts';
import { readHistory } from '../../src/node/runtime/read-history.ts';
import type { DurableRecord } from '../../src/protocol/index.ts';
import { TestDisk } from './test-disk.ts';

const low: CoordNum = { counter: 1, node: 'a', life: '0'.repeat(32) };
const high: CoordNum = { counter: 2, node: 'b', life: '1'.repeat(32) };
const entryOf = (id: string, bytes = 1): Entry => makeEntry('application', encodeUtf8(id), new Uint8Array(bytes));

const clock = {
  after: (_delayMs: number, callback: () => void) => {
    setImmediate(callback);
    return () => {};
  },
};

async function historyOf(
  records: readonly DurableRecord[],
  from: number,
  to: number,
  bytesMax = 10_000,
): Promise<string> {
  const storage = new TestDisk().storage();
  await storage.open();
  await storage.append(records.map(encodeRecord));
  const history = await readHistory(storage, { from, to }, bytesMax, clock);
  return history
    .map(({ round, number, entry }) => `${round} ${number.node} ${new TextDecoder().decode(entry.id)}`)
    .join();
}

const accept = (number: CoordNum, from: number, ...ids: string[]): DurableRecord => ({
  type: 'accept',
  number,
  from,
  entries: ids.map((id) => entryOf(id)),
});

test('P8: readHistory: returns an accepted entry only if a commit names its round and number', async (t) => {
  const accepted = accept(low, 1, 'x', 'y', 'z');
  t.is(await historyOf([accepted], 1, 3), '');
  t.is(await historyOf([accepted, { type: 'commit', number: low, from: 1, to: 2 }], 1, 3), '1 a x,2 a y');
  t.is(await historyOf([accepted, { type: 'commit', number: high, from: 1, to: 2 }], 1, 3), '');
});

test('readHistory: returns the committed entry, not another one that was accepted earlier in the same round', async (t) => {
  const records = [
    accept(low, 1, 'x'),
    accept(high, 1, 'y'),
    { type: 'commit', number: high, from: 1, to: 1 },
  ] as const;
  t.is(await historyOf(records, 1, 1), '1 b y');
});

test('readHistory: returns consecutive entries, beginning with the first requested round', async (t) => {
  const learnt: DurableRecord = {
    type: 'entries',
    entries: [2, 3, 5].map((round) => ({ round, number: low, entry: entryOf(`e${round}`) })),
  };
  t.is(await historyOf([learnt], 2, 9), '2 a e2,3 a e3');
  t.is(await historyOf([learnt], 1, 9), '');
  t.is(await historyOf([learnt], 3, 3), '3 a e3');
});

test('readHistory: returns about bytesMax bytes, but at least one entry', async (t) => {
  const entries = Array.from({ length: 10 }, (_, index) => entryOf(`e${index + 1}`, 1_000));
  const records = [
    { type: 'accept', number: low, from: 1, entries },
    { type: 'commit', number: low, from: 1, to: 10 },
  ] as const;
  t.is(await historyOf(records, 1, 10, 2_500), '1 a e1,2 a e2');
  t.is(await historyOf(records, 4, 10, 10), '4 a e4');
});

test('H86: readHistory: reads no more of a long log than it returns, and lets other work run', async (t) => {
  const storage = new TestDisk().storage();
  await storage.open();
  const records = Array.from({ length: 1_000 }, (_, index): readonly DurableRecord[] => [
    accept(low, index + 1, `e${index + 1}`),
    { type: 'commit', number: low, from: index + 1, to: index + 1 },
  ]);
  await storage.append(records.flat().map(encodeRecord));
  let read = 0;
  const counted = {
    async *read(rounds: RoundRange): AsyncIterable<Uint8Array> {
      for await (const record of storage.read(rounds)) {
        read += 1;
        yield record;
      }
    },
  } as Storage;
  let turns = 0;
  const counting: typeof clock = {
    after: (delayMs, callback) => {
      turns += 1;
      return clock.after(delayMs, callback);
    },
  };
  const { length } = await readHistory(counted, { from: 1, to: 1_000 }, 7_000, counting);
  t.true(length > 64 && read <= 2 * length + 2, `${read} records for ${length} entries`);
  t.true(turns > 1);
});
