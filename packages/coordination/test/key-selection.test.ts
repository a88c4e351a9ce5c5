import test from 'ava';
import { isSelected, type KeySelection, SelectionIndex } from '../src/state/entries/key-selection.ts';

const keys = ['', 'a', 'ab', 'abc', 'b', 'ba', 'c'];

test('SelectionIndex: finds exactly the items that select a key, while items come and go', (t) => {
  const index = new SelectionIndex<KeySelection>();
  const open: { selection: KeySelection; remove: () => void }[] = [];
  for (let step = 0; step < 2_000; step += 1) {
    const mixed = Math.imul(step + 1, 0x9e3779b1) >>> 8;
    if (mixed % 100 < (step % 80 < 35 ? 75 : 20)) {
      const selection = { map: 'm', key: keys[mixed % keys.length] as string, isPrefix: mixed % 3 === 0 };
      open.push({ selection, remove: index.add(selection, selection) });
    } else {
      const [gone] = open.splice(mixed % Math.max(open.length, 1), 1);
      gone?.remove();
      gone?.remove();
    }
    for (const key of keys) {
      const found = new Set<KeySelection>();
      index.forEachOf({ map: 'm', key }, (item) => found.add(item));
      const expected = open.filter(({ selection }) => isSelected({ map: 'm', key }, selection));
      t.true(found.size === expected.length && expected.every(({ selection }) => found.has(selection)), `step ${step}`);
    }
  }
});

test.serial(
  'SelectionIndex: keeps the key of a short watch beside others, but not all keys that were ever watched',
  (t) => {
    const index = new SelectionIndex<number>();
    const add = (key: string): (() => void) => index.add({ map: 'm', key, isPrefix: false }, 0);
    for (let each = 0; each < 100; each += 1) add(`other/${each}`);
    const original = Reflect.get(Map.prototype, 'delete');
    let deleted = 0;
    Map.prototype.delete = function (key) {
      deleted += 1;
      return original.call(this, key);
    };
    t.teardown(() => {
      Map.prototype.delete = original;
    });
    for (let each = 0; each < 1_000; each += 1) add('same')();
    t.is(deleted, 0);
    for (let each = 0; each < 1_000; each += 1) add(`once/${each}`)();
    t.true(deleted >= 900, `${deleted} keys were deleted`);
  },
);
