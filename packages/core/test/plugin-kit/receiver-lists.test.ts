import test from 'ava';
import * as fc from 'fast-check';
import { ReceiverLists, readMulticast } from '../../src/plugin-kit/receiver-lists.ts';

const id = fc.string({ unit: 'grapheme', minLength: 1, maxLength: 20 });

test('readMulticast: returns the frame only if the list of receivers contains the node', async (t) => {
  const lists = new ReceiverLists();
  const property = fc.property(
    fc.uniqueArray(id, { minLength: 1, maxLength: 8 }),
    id,
    fc.uint8Array(),
    (ids, other, frame) => {
      const list = lists.of(ids);
      if (list === undefined) return;
      const message = Buffer.concat([list, frame]);
      for (const each of ids) t.deepEqual(readMulticast(message, Buffer.from(each)), Buffer.from(frame));
      if (!ids.includes(other)) t.is(readMulticast(message, Buffer.from(other)), 'others');
    },
  );
  await t.notThrowsAsync(() => fc.assert(property));
});

test('readMulticast: neither throws nor reads beyond the end of any message, even an invalid one', async (t) => {
  const property = fc.property(fc.uint8Array({ maxLength: 64 }), fc.boolean(), (bytes, isVersioned) => {
    const message = isVersioned ? Uint8Array.of(1, ...bytes) : bytes;
    const read = readMulticast(message, Buffer.from('a'));
    t.true(typeof read === 'string' || read.length <= bytes.length);
  });
  await t.notThrowsAsync(() => fc.assert(property, { numRuns: 1_000 }));
});

test('ReceiverLists: returns different lists for different nodes, although it caches them', (t) => {
  const lists = new ReceiverLists();
  t.notDeepEqual(lists.of(['a\0b', 'c']), lists.of(['a', 'b\0c']));
  for (let times = 0; times < 200; times += 1) lists.of([`n${times}`, 'b']);
  t.deepEqual(Buffer.from(lists.of(['n0', 'b']) ?? []).toString('latin1'), '\x01\x02\x02n0\x01b');
});

test('ReceiverLists: returns undefined if an id or the list is too long', (t) => {
  const lists = new ReceiverLists();
  t.is(lists.of(['a', 'b'.repeat(256)]), undefined);
  t.is(lists.of(Array.from({ length: 256 }, String)), undefined);
  t.is(lists.of(Array.from({ length: 4 }, (_, index) => String(index).repeat(255)))?.length, undefined);
});
