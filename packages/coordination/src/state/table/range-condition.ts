// A transaction that has read a range commits only if the range still has the same number of keys, and the same greatest version. That detects
// every change. A key that has appeared or changed has a greater version than all earlier keys. If no key has, any deletion lowers the number of
// keys (H122).

import type { KeyRange } from '../entries/key-selection.ts';
import { isInSpan, joined, type KeySpan, within } from '../entries/key-span.ts';
import type { CallCondition, MapItem } from '../entries/map-entry.ts';
import type { MapItems } from '../items/map-items.ts';

/** The spans that a transaction has read under one prefix, at one moment. */
export class ReadSpans {
  readonly #map: string;
  readonly #prefix: string;
  readonly #spans: KeySpan[] = [];
  readonly #versions = new Map<string, number>();

  constructor({ map, prefix }: KeyRange) {
    this.#map = map;
    this.#prefix = prefix;
  }

  /** Records that the transaction has read this span. `items` must include every stored item of the span. */
  add(span: KeySpan, items: readonly MapItem[]): void {
    this.#spans.push(span);
    for (const { key, version } of items) if (isInSpan(key, span)) this.#versions.set(key, version);
  }

  /** Spans that overlap share a condition, so a function that reads a range in a loop costs each member one check. */
  get conditions(): readonly CallCondition[] {
    const keys = [...this.#versions.keys()].sort();
    let at = 0;
    return joined(this.#spans).map((span) => {
      let [count, version] = [0, 0];
      for (; at < keys.length && isInSpan(keys[at] as string, span); at += 1, count += 1)
        version = Math.max(version, this.#versions.get(keys[at] as string) as number);
      return { map: this.#map, key: this.#prefix, version, range: { ...span, count } };
    });
  }
}

export function isRangeAsRead(items: MapItems | undefined, { key: prefix, range, version }: CallCondition): boolean {
  const { count, ...span } = range as NonNullable<typeof range>;
  let found = 0;
  // Restrict the span to the prefix, because `authorize` has checked only the prefix.
  for (const [page, position] of items?.positions(within(prefix, span)) ?? [])
    if (++found > count || (page.versionMax > version && page.recordAt(position).version > version)) return false;
  return found === count;
}
