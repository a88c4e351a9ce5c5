// The value of a job is one JSON object in two parts. Its *head* has each field but `data`, and ends with a line break, which JSON counts as white
// space. Its *body* is `,"data":…}`, or `}` for a job without data. So the head can be read and replaced without a look at the data.
//
// Release 0.11 reads such a value as it is. It writes no line break, and puts `data` anywhere among the fields. Such a value is split by a scan.
// From format 11 on, the state depends on these functions, so their results must never change, not even for bytes that are no JSON.
import { jobsMap, type MapOperation } from './map-entry.ts';

const encoder = new TextEncoder();
const decoder = new TextDecoder();
const lineBreak = 0x0a;
const quote = 0x22;
const comma = 0x2c;
const backslash = 0x5c;
/** Each job with a group begins with these bytes, so that other jobs need not be parsed. */
const groupedStart = encoder.encode('{"format":2,');
const dataStart = encoder.encode(',"data":');
export const emptyBody: Uint8Array = encoder.encode('}');

const hasAt = (value: Uint8Array, at: number, text: Uint8Array): boolean =>
  text.every((byte, offset) => value[at + offset] === byte);

export const isGrouped = (value: Uint8Array | undefined): boolean =>
  value !== undefined && hasAt(value, 0, groupedStart);

export const storesGroupedJob = ({ map, value }: MapOperation): boolean => map === jobsMap && isGrouped(value);

export const encodeHead = (head: object): Uint8Array => encoder.encode(`${JSON.stringify(head).slice(0, -1)}\n`);

export function joined(first: Uint8Array, second: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(first.length + second.length);
  bytes.set(first);
  bytes.set(second, first.length);
  return bytes;
}

/** Returns the JSON of a job without its data. */
export function headTextOf(value: Uint8Array): string {
  const end = value.indexOf(lineBreak);
  if (end >= 0) return `${decoder.decode(value.subarray(0, end))}}`;
  const { from, to } = dataSpanOf(value);
  return decoder.decode(value.subarray(0, from)) + decoder.decode(value.subarray(to));
}

/** Returns the fields of a head, or none if the text is no JSON. */
export function parseHead(text: string): Readonly<Record<string, unknown>> {
  try {
    return Object(JSON.parse(text));
  } catch {
    return {};
  }
}

/** Returns the body of a job. It may be a view of `value`. */
export function bodyOf(value: Uint8Array): Uint8Array {
  const end = value.indexOf(lineBreak);
  if (end >= 0) return value.subarray(end + 1);
  const { from, to } = dataSpanOf(value);
  return joined(value.subarray(from, to), emptyBody);
}

/** Returns where the field `data` is, with its leading comma, in a value without a line break. The span is empty if there is no such field. */
function dataSpanOf(value: Uint8Array): { readonly from: number; readonly to: number } {
  for (let from = endOfField(value, 1); value[from] === comma; from = endOfField(value, from + 1))
    if (hasAt(value, from, dataStart)) return { from, to: endOfField(value, from + 1) };
  return { from: value.length, to: value.length };
}

/** Returns the offset of the comma or the closing brace that ends the field which begins at `from`. */
function endOfField(value: Uint8Array, from: number): number {
  let depth = 0;
  for (let at = from; at < value.length; at += 1) {
    const byte = value[at];
    if (byte === quote) {
      for (at += 1; at < value.length && value[at] !== quote; at += 1) if (value[at] === backslash) at += 1;
    } else if (byte === 0x7b || byte === 0x5b) depth += 1;
    else if (byte === 0x7d || byte === 0x5d) depth -= 1;
    if (depth < 0 || (depth === 0 && byte === comma)) return at;
  }
  return value.length;
}
