// An encoded entry has a header with its id and its type, which every node can read. The application's codec encodes the other
// fields.
import test from 'ava';
import * as fc from 'fast-check';
import { decodeUtf8 } from '../../src/bytes/utf8.ts';
import type { AnyLogEntry, Codec } from '../../src/contracts/index.ts';
import { payloadOf, typeOf } from '../../src/formats/entry.ts';
import { EntryCodec } from '../../src/formats/entry-codec.ts';
import { noopEntry } from '../../src/formats/system-entries.ts';
import { jsonCodec } from '../../src/values/json-codec.ts';

const entryCodec = (inner: Codec) => new EntryCodec(inner, 1_000_000);
const codec = entryCodec(jsonCodec);
const entry = { id: 'é-1', type: 'add', value: 3, data: Uint8Array.of(1, 2) };

test('entryCodec: an entry round-trips, with its id and its type in the header', async (t) => {
  const encoded = codec.encode(entry);
  t.is(decodeUtf8(encoded.id), 'é-1');
  t.is(typeOf(encoded), 'add');
  t.is(decodeUtf8(payloadOf(encoded)), '{"type":"add","value":3,"data":{"$bytes":"AQI="}}');
  t.deepEqual(codec.decode(encoded), entry as AnyLogEntry);
  const id = fc.oneof(
    fc.string({ minLength: 1, maxLength: 80 }),
    fc.string({ unit: 'grapheme', minLength: 1, maxLength: 8 }),
  );
  await fc.assert(
    fc.property(id, (id) => t.deepEqual(codec.decode(codec.encode({ id, type: 'x' })), { id, type: 'x' })),
  );
});

test('entryCodec: accepts ids of 1 to 255 bytes of UTF-8', (t) => {
  t.notThrows(() => codec.encode({ id: 'x'.repeat(255), type: 'add' }));
  for (const id of ['', 'x'.repeat(256), 'é'.repeat(128), 'a\ud83d', 7, undefined]) {
    t.throws(() => codec.encode({ id, type: 'add' } as never), { code: 'PAXAKOS_INVALID', message: /^entry\.id is/ });
  }
});

test('entryCodec: accepts types of 1 to 255 bytes of UTF-8', (t) => {
  t.notThrows(() => codec.encode({ id: 'x', type: 't'.repeat(255) }));
  for (const type of ['', 't'.repeat(256), 'é'.repeat(128), 'a\ud83d', 7, undefined])
    t.throws(() => codec.encode({ id: 'x', type } as never), { code: 'PAXAKOS_INVALID', message: /^entry\.type is/ });
});

test('entryCodec: refuses invalid entries when it encodes and decodes', (t) => {
  for (const value of [null, undefined, 'text', { id: 'x' }, { id: 'x', type: '' }, { id: 'x', type: 7 }]) {
    t.throws(() => codec.encode(value as never), { code: 'PAXAKOS_INVALID' });
  }
  t.throws(() => codec.decode(noopEntry), { code: 'PAXAKOS_INVALID' });
  const saying = (value: unknown): Codec => ({ encode: () => new Uint8Array(0), decode: () => value });
  for (const value of [null, 'text']) {
    const other = entryCodec(saying(value));
    t.throws(() => other.decode(other.encode(entry)), { code: 'PAXAKOS_INVALID' });
  }
  const text = entryCodec({ encode: () => 'text' as never, decode: () => null });
  t.throws(() => text.encode(entry), { code: 'PAXAKOS_INVALID', message: /^codec\.encode/ });
});

test('entryCodec: an id or a type in the payload does not replace the one in the header', (t) => {
  const other = entryCodec({ encode: () => new Uint8Array(0), decode: () => ({ id: 'forged', type: 'forged' }) });
  t.deepEqual(other.decode(other.encode(entry)), { id: 'é-1', type: 'add' });
});
