// Goal: the pages of a map reuse their memory, keep no more of a snapshot than they need, and never change a value that was given out.
import { jsonCodec } from '@paxakos/core';
import test from 'ava';
import { KeyLifetimes } from '../src/state/items/key-lifetimes.ts';
import { MapItems } from '../src/state/items/map-items.ts';

const keyOf = (at: number): string => (Math.imul(at, 2_654_435_761) >>> 0).toString(36);

function filled(count: number): MapItems {
  const items = new MapItems('m', new KeyLifetimes(0, undefined));
  for (let at = 0; at < count; at += 1) items.set(keyOf(at), at + 1, undefined, new Uint8Array(500).fill(at));
  return items;
}

test.serial('pages: most new keys allocate no memory', (t) => {
  const original = Uint8Array;
  let allocations = 0;
  globalThis.Uint8Array = new Proxy(original, {
    construct: (real, [length, ...rest]) => {
      if (length > 512) allocations += 1;
      return new real(length, ...(rest as []));
    },
  });
  try {
    filled(20_000);
  } finally {
    globalThis.Uint8Array = original;
  }
  t.true(allocations < 10_000, `${allocations} allocations`);
});

test.serial('pages: later changes reach neither a frozen page nor a value', (t) => {
  const items = filled(2_000);
  const early = Array.from({ length: 2_000 }, (_, at) => items.get(keyOf(at))?.value);
  const frozen = items.freeze();
  const given = [early, frozen, Array.from({ length: 2_000 }, (_, at) => items.get(keyOf(at))?.value)];
  const before = jsonCodec.encode(given);
  for (const length of [900, 10, 700])
    for (let at = 0; at < 4_000; at += 1) items.set(keyOf(at), 9_999, undefined, new Uint8Array(length).fill(7));
  t.true(Buffer.from(before).equals(jsonCodec.encode(given)));
});

test.serial('pages: one change frees the whole block in which they came from a snapshot', (t) => {
  const pages = filled(100).freeze();
  const block = Uint8Array.from(pages.flatMap((page) => [...page]));
  let end = 0;
  const views = pages.map(({ length }) => {
    end += length;
    return block.subarray(end - length, end);
  });
  const items = new MapItems('m', new KeyLifetimes(0, undefined), views);
  items.set(keyOf(50), 101, undefined, new Uint8Array(500).fill(50));
  t.false(items.freeze().some(({ buffer }) => buffer === block.buffer));
  for (let at = 0; at < 100; at += 1) t.deepEqual(items.get(keyOf(at))?.value, new Uint8Array(500).fill(at));
});
