import type { KeyRange } from './key-selection.ts';

/** The keys from `from` up to, but not including, `to`. Without `to`, there is no upper bound. */
export interface KeySpan {
  readonly from: string;
  readonly to: string | undefined;
}

/** Returns the least text that is greater than all texts with this prefix, if there is one. */
function endOf(prefix: string): string | undefined {
  let length = prefix.length;
  while (length > 0 && prefix.charCodeAt(length - 1) === 0xffff) length -= 1;
  return length === 0
    ? undefined
    : prefix.slice(0, length - 1) + String.fromCharCode(prefix.charCodeAt(length - 1) + 1);
}

/** Returns the part of a span whose keys begin with `prefix`. */
export function within(prefix: string, { from, to }: KeySpan): KeySpan {
  const end = endOf(prefix);
  return { from: from < prefix ? prefix : from, to: to === undefined || (end !== undefined && end < to) ? end : to };
}

/** Returns the span of a range. `after` is exclusive, and the least key above it is `after` followed by a zero character. */
export const spanOf = ({ prefix, after, before }: KeyRange): KeySpan =>
  within(prefix, { from: `${after}\0`, to: before });

export const isInSpan = (key: string, { from, to }: KeySpan): boolean => key >= from && (to === undefined || key < to);

/** Returns the span of keys on which the result of a range depends. If the result has reached its limit, the span ends with its last key. */
export function spanRead(range: KeyRange, items: readonly { readonly key: string }[]): KeySpan {
  const span = spanOf(range);
  const last = items[range.limit - 1]?.key;
  if (last === undefined) return span;
  return range.reverse ? { ...span, from: last } : { ...span, to: `${last}\0` };
}

/** Returns the items that a range selects, in its order. */
export function selectRange<Item extends { readonly key: string }>(items: Iterable<Item>, range: KeyRange): Item[] {
  const [span, sign] = [spanOf(range), range.reverse ? -1 : 1];
  const selected = [...items].filter(({ key }) => isInSpan(key, span));
  return selected.sort((one, other) => (one.key < other.key ? -sign : sign)).slice(0, range.limit);
}

/** Returns the part of a range that follows a key in its order. */
export const beyond = <Range extends KeyRange>(range: Range, key: string): Range =>
  range.reverse ? { ...range, before: key } : { ...range, after: key };

/** Merges overlapping spans, and returns them in ascending order. */
export function joined(spans: readonly KeySpan[]): readonly KeySpan[] {
  const all: KeySpan[] = [];
  for (const span of [...spans].sort((one, other) => Number(one.from > other.from) - Number(one.from < other.from))) {
    const last = all.at(-1);
    if (last === undefined || (last.to !== undefined && last.to < span.from)) all.push(span);
    else if (last.to !== undefined && (span.to === undefined || span.to > last.to))
      all[all.length - 1] = { from: last.from, to: span.to };
  }
  return all;
}
