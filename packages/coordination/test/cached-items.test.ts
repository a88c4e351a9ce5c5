// Goal: the read cache never returns the value of another key (H125). Method: put keys into one slot on purpose.
import test from 'ava';
import { CachedItems } from '../src/maps/cache/cached-items.ts';
import { slotOf } from '../src/maps/wire/tracked-query.ts';

const slot = 7;
const itemOf = (version: number, value?: Uint8Array) => ({
  slot,
  askedAt: 3,
  isLinearizable: true,
  until: 5,
  wallUntil: 6,
  version,
  value,
});

test('H125 cached items: keys of one slot stay apart, even if their names join to the same text', (t) => {
  const items = new CachedItems();
  const cases = [
    [{ map: 'a', key: 'bc' }, itemOf(2 ** 53 - 1, Uint8Array.of(1))],
    [{ map: 'ab', key: 'c' }, itemOf(2, Uint8Array.of(2, 3, 4))],
    [{ map: 'a', key: 'bcd' }, itemOf(3, new Uint8Array(0))],
    [{ map: 'x', key: 'bc' }, itemOf(0)],
    [{ map: 'a', key: 'b\u0163' }, itemOf(5, Uint8Array.of(5))],
    [{ map: 'a', key: 'b\ud800' }, itemOf(6, Uint8Array.of(6))],
  ] as const;
  for (const [address, item] of cases) items.set(address, item);
  for (const [address, item] of cases) t.deepEqual(items.get(address, slot), item);
  for (const key of ['b', 'bd', 'b\ufffd']) t.is(items.get({ map: 'a', key }, slot), undefined);
});

test('H125 cached items: a newer item hides the older ones of its key, and a returned value never changes', (t) => {
  const [items, address] = [new CachedItems(), { map: 'm', key: 'k' }];
  items.set(address, itemOf(1, Uint8Array.of(1)));
  const first = items.get(address, slot);
  for (let version = 2; version <= 20_000; version += 1) items.set(address, itemOf(version, Uint8Array.of(2)));
  t.is(items.get(address, slot)?.version, 20_000);
  t.deepEqual(first?.value, Uint8Array.of(1));
});

test('H125 cached items: the slots are part of the wire, because a host and a replica of different releases must agree on them', (t) => {
  t.deepEqual([slotOf({ map: 'm', key: 'k' }), slotOf({ map: 'flags', key: 'größe/€' })], [9909, 18355]);
});
