// The format of the file `outcomes` in a node's directory. Each line has a checksum and a JSON value. The first line is the header, and
// each further line is a list of outcomes or a sample.
import { crc32 } from 'node:zlib';
import type { RoundNum } from '@paxakos/core';
import type { StoredEntry } from './state-copies.ts';

export const journalName = 'outcomes';

export interface JournalHead {
  readonly version: 1;
  /** The digest of the code that has written the file. */
  readonly code: string;
  /** The field names of the initial state. Messages may print them, whereas other keys may be application data. */
  readonly fields: readonly string[];
  /** The kind of the initial state, such as `a number`. */
  readonly kind: string;
  /** The encoded initial state of each version, in base64, if they are small. Absent if release 0.11 or an older one has written the file. */
  readonly initials?: string | undefined;
  /** The file has the outcomes of the application's entries after this round, without a gap. */
  readonly after: RoundNum;
}

/** An entry with the frozen states before and after it. It records the behaviour of the code, even after the log is compacted. */
export interface Sample extends StoredEntry {
  readonly outcome: number;
  readonly before: Uint8Array;
  readonly after: Uint8Array;
}

/** A list of outcomes is a flat array with this many numbers per entry: the round, the digest of the entry's id, and the digest of its outcome. */
export const outcomeWidth = 3;

export interface JournalContent {
  readonly head: JournalHead;
  readonly outcomes: readonly number[];
  readonly samples: readonly Sample[];
}

const binaryFields = ['payload', 'before', 'after'] as const;

export function lineOf(value: object): string {
  const json = JSON.stringify(value);
  return `${crc32(json)} ${json}\n`;
}

/** Encodes `outcomes[from..to)` as one line. It uses little-endian doubles in base64, which is faster than decimal digits. */
export function outcomesLine(outcomes: readonly number[], from = 0, to: number = outcomes.length): string {
  const bytes = Buffer.allocUnsafe((to - from) * 8);
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  for (let at = from; at < to; at += 1) view.setFloat64((at - from) * 8, outcomes[at] as number, true);
  const json = `"${bytes.toString('base64')}"`;
  return `${crc32(json)} ${json}\n`;
}

export function sampleLine(sample: Sample): string {
  const texts = binaryFields.map((name) => [name, Buffer.from(sample[name]).toString('base64')]);
  return lineOf({ ...sample, ...Object.fromEntries(texts) });
}

/** Yields the value of each line. Stops at the first line that a power cut has damaged, because the outcomes must have no gap. */
function* valuesIn(text: string): Generator<object | string> {
  for (const line of text.split('\n')) {
    const json = line.slice(line.indexOf(' ') + 1);
    if (json === '' || !line.startsWith(`${crc32(json)} `)) return;
    yield JSON.parse(json) as object;
  }
}

/** Parses the text of a journal file. Returns `undefined` if its first line is not a header of version 1. */
export function parseJournal(text: string): JournalContent | undefined {
  const values = valuesIn(text);
  const head = values.next().value as JournalHead | undefined;
  if (head?.version !== 1) return undefined;
  const outcomes: number[] = [];
  const samples: Sample[] = [];
  for (const value of values) {
    if (typeof value === 'string') {
      const bytes = Buffer.from(value, 'base64');
      if (bytes.length === 0) continue;
      // A restarted node applies its last rounds again, so the newer outcomes replace the older ones.
      while ((outcomes.at(-outcomeWidth) ?? 0) >= bytes.readDoubleLE(0)) outcomes.length -= outcomeWidth;
      for (let at = 0; at < bytes.length; at += 8) outcomes.push(bytes.readDoubleLE(at));
    } else {
      const bytes = binaryFields.map((name) => [name, Buffer.from(Reflect.get(value, name), 'base64')]);
      samples.push({ ...value, ...Object.fromEntries(bytes) });
    }
  }
  return { head, outcomes, samples };
}
