import { MalformedError } from '../bytes/byte-reader.ts';
import { itemsMax } from '../bytes/byte-writer.ts';
import { block, checked, type Layout, list, number, record, round, storedAs } from '../bytes/layout.ts';
import type { Proposal } from '../contracts/index.ts';
import type { Entry } from '../contracts/message.ts';
import { unknownVersionText } from '../internal/format-exchange.ts';
import { addToRuns, proposalsOf, type ReadonlyRun, type Run } from '../protocol/terms/run.ts';
import { entryFrom, entryVersion } from './entry.ts';

/** Throws a `MalformedError` if a run of `count` consecutive rounds from `from` on is empty, or goes beyond the last possible round. */
export function checkRun(from: number, count: number): void {
  const isRun = count > 0 && from > 0 && count - 1 <= Number.MAX_SAFE_INTEGER - from;
  if (!isRun) throw new MalformedError('a run is empty, or ends after the last possible round');
}

/** Wraps the layout of a value that covers `countOf(value)` consecutive rounds. Both writing and reading throw if these rounds fail `checkRun`. */
export function run<Value extends { readonly from: number }>(
  layout: Layout<Value>,
  countOf: (value: NoInfer<Value>) => number,
): Layout<Value> {
  const passed = (value: Value): Value => {
    checkRun(value.from, countOf(value));
    return value;
  };
  return storedAs(layout, passed, passed);
}

/** Reads an entry from its bytes. Throws a `MalformedError` if they are not an entry. */
export function readEntry(bytes: Uint8Array): Entry {
  const entry = entryFrom(bytes);
  if (entry !== undefined) return entry;
  const [version = 0] = bytes;
  const detail = version > entryVersion ? unknownVersionText('it', version, entryVersion) : undefined;
  throw new MalformedError('an entry is malformed, or its format version is unknown', detail);
}

export const entry: Layout<Entry> = storedAs(block(), ({ bytes }: Entry) => bytes, readEntry);

/** The layout of a list of entries. An entry takes at least five bytes: its length, version, kind, and the lengths of its id and its type. */
export const entries: Layout<readonly Entry[]> = list(entry, 5);

/** Groups proposals into runs (consecutive rounds with the same coordination number), so that the number is stored only once for each run. */
export function runsOf(all: readonly Proposal[]): readonly Run[] {
  const runs: Run[] = [];
  for (const each of all) addToRuns(runs, each.round, each.number, each.entry);
  return runs;
}

const storedRun = run(record<ReadonlyRun>({ number, from: round, entries }), (each) => each.entries.length);

/** A run takes at least 26 bytes: a coordination number of 19, its first round, its length and one entry. */
const runBytesMin = 26;

export const proposals: Layout<readonly Proposal[]> = {
  write(writer, all) {
    if (all.length > itemsMax) throw new RangeError(`a list has ${all.length} items; the limit is ${itemsMax}`);
    list(storedRun, runBytesMin).write(writer, runsOf(all));
  },
  read(reader) {
    let count = 0;
    // Check the total number of entries after each run. Each run obeys `itemsMax` by itself, but all runs together could
    // take too much memory (H67).
    const counted = checked(storedRun, (each) => {
      count += each.entries.length;
      if (count > itemsMax) throw new MalformedError('a list is too long');
    });
    return list(counted, runBytesMin).read(reader).flatMap(proposalsOf);
  },
};
