// An entry is stored in one block of bytes. The block is created once, and is read without being copied.
import test from 'ava';
import * as fc from 'fast-check';
import { encodeUtf8 } from '../../src/bytes/utf8.ts';
import { applicationEntry, entryFrom, makeEntry, payloadOf, typeOf, withTicket } from '../../src/formats/entry.ts';
import { noopEntry } from '../../src/formats/system-entries.ts';
import { entry } from './arbitraries.ts';

test('entryFrom: returns an entry that uses the given bytes without copying them', async (t) => {
  await fc.assert(
    fc.property(entry, (entry) => {
      const read = entryFrom(entry.bytes);
      t.deepEqual(read, entry);
      return read?.id.buffer === entry.bytes.buffer && payloadOf(entry).buffer === entry.bytes.buffer;
    }),
  );
  const long = new Uint8Array(255).fill(0x61);
  const longest = makeEntry('application', long, Uint8Array.of(9, 8), long);
  t.deepEqual(payloadOf(longest), Uint8Array.of(9, 8));
  t.is(typeOf(longest), 'a'.repeat(255));
});

test('typeOf: reads the type from the header, and returns an empty string for a system entry', (t) => {
  const entry = makeEntry('application', encodeUtf8('id'), encodeUtf8('payload'), encodeUtf8('é'));
  t.is(typeOf(entry), 'é');
  t.is(typeOf(noopEntry), '');
});

test('H67: entryFrom: refuses malformed bytes and unknown versions', (t) => {
  const refused = [
    [],
    [1],
    [1, 0, 0],
    [2, 0, 0, 0],
    [1, 4, 0, 0],
    [1, 0, 1, 0],
    [1, 0, 0, 1],
    [1, 0, 2, 1, 7, 7],
    [1, 0, 0xff, 0xff],
  ];
  for (const bytes of refused) t.is(entryFrom(Uint8Array.from(bytes)), undefined, String(bytes));
  const nothing = new Uint8Array(0);
  t.throws(() => makeEntry('application', nothing, nothing, new Uint8Array(256)), { instanceOf: RangeError });
  t.throws(() => makeEntry('application', new Uint8Array(256), new Uint8Array(0)), { instanceOf: RangeError });
});

test('withTicket: returns the entry that has had this ticket from the start, and leaves the original as it is', async (t) => {
  const ticket = fc
    .record({ since: fc.maxSafeNat(), number: fc.integer({ min: 1 }) })
    .map((numbers) => ({ ...numbers, session: 'ab'.repeat(16), settled: 0, keepsOutcome: false }));
  // The sizes lie on both sides of the limit for entries that share memory.
  const payload = fc.uint8Array({ maxLength: 4_000, size: 'max' });
  await fc.assert(
    fc.property(payload, fc.option(ticket, { nil: undefined }), ticket, (payload, before, after) => {
      const original = applicationEntry('id', 'type', payload, before);
      const copy = withTicket(original, after);
      const expected = [after, before].map((each) => applicationEntry('id', 'type', payload, each));
      t.deepEqual([copy, original], expected);
    }),
  );
});
