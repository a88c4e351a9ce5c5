// Tests of `ByteWriter` and `ByteReader`. They encode the basic values in frames, records and snapshots.
import { crc32 as zlibCrc32 } from 'node:zlib';
import test from 'ava';
import * as fc from 'fast-check';
import { ByteReader, MalformedError } from '../../src/bytes/byte-reader.ts';
import { ByteWriter, itemsMax } from '../../src/bytes/byte-writer.ts';
import { crc32 } from '../../src/bytes/crc32.ts';
import { decodeUtf8, encodeUtf8, isText } from '../../src/bytes/utf8.ts';
import { node, number } from '../communicator/arbitraries.ts';

function written(write: (writer: ByteWriter) => void): ByteReader {
  const writer = new ByteWriter(1);
  write(writer);
  return new ByteReader(writer.copy());
}

test('H63: integers up to 2^53 - 1 round-trip, and each has only one encoding', (t) => {
  const powers = Array.from({ length: 54 }, (_, exponent) => 2 ** exponent);
  const edges = powers
    .flatMap((power) => [power - 1, power, power + 1])
    .filter((value) => value <= Number.MAX_SAFE_INTEGER);
  for (const value of [0, ...edges, 2 ** 53 - 2]) {
    const reader = written((writer) => writer.varint(value));
    t.is(reader.remaining, Math.max(1, Math.ceil(value.toString(2).length / 7)));
    t.is(reader.varint(), value);
    t.is(reader.remaining, 0);
  }
  for (const bytes of [
    [0x80, 0],
    [0x80, 0x80, 0],
    [255, 255, 255, 255, 255, 255, 255, 0x10],
    [255, 255, 255, 255, 255, 255, 255, 255, 1],
    [0x80],
  ]) {
    t.throws(() => new ByteReader(Uint8Array.from(bytes)).varint(), { instanceOf: MalformedError });
  }
  for (const value of [-1, 0.5, 2 ** 53, Number.NaN, Number.POSITIVE_INFINITY]) {
    t.throws(() => new ByteWriter().varint(value), { instanceOf: RangeError });
  }
});

test('strings in any script round-trip through UTF-8', async (t) => {
  const unit = fc.constantFrom('binary' as const, 'grapheme' as const);
  await fc.assert(
    fc.property(
      unit.chain((unit) => fc.string({ unit, maxLength: 200 })),
      (text) =>
        decodeUtf8(encodeUtf8(text)) === text && written((writer) => writer.text(text, 1_000)).text(1_000) === text,
    ),
  );
  t.is(decodeUtf8(encodeUtf8('\ufeffbom')), '\ufeffbom');
});

test('H67: a string that is too long, truncated or not UTF-8 is refused', (t) => {
  for (const bytes of [
    [3, 97, 97, 97],
    [2, 97],
    [1, 0xff],
    [2, 0xc3, 0x28],
  ]) {
    t.throws(() => new ByteReader(Uint8Array.from(bytes)).text(2), { instanceOf: MalformedError });
  }
  t.throws(() => new ByteWriter().text('abc', 2), { instanceOf: RangeError });
  t.throws(() => new ByteWriter().text('éé', 3), { instanceOf: RangeError });
});

test('isText: returns false for a string with a lone surrogate', (t) => {
  t.true(isText('a😀é', 100));
  t.false(isText('a\ud83d', 100));
});

test('decodeUtf8: decodes only the given range of a short or a long array, whatever it has decoded before', (t) => {
  for (let length = 70; length >= 4; length -= 1) {
    const text = `<é${String(length % 10).repeat(length - 4)}>`;
    const bytes = new TextEncoder().encode(text);
    t.is(decodeUtf8(bytes), text);
    t.is(decodeUtf8(bytes, 1, length - 1), text.slice(1, -1));
    t.throws(() => decodeUtf8(bytes.subarray(0, 2)), { instanceOf: TypeError });
  }
});

test('nodes and coordination numbers round-trip', async (t) => {
  await fc.assert(
    fc.property(node, (node) => t.deepEqual(written((writer) => writer.nodeInfo(node)).nodeInfo(), { ...node })),
  );
  await fc.assert(
    fc.property(number, (number) => t.deepEqual(written((writer) => writer.number(number)).number(), { ...number })),
  );
});

test('H67: count: refuses a list that is longer than the remaining bytes or itemsMax', (t) => {
  t.throws(() => written((writer) => writer.varint(10)).count(1), { instanceOf: MalformedError });
  const reader = written((writer) => {
    writer.varint(itemsMax + 1);
    writer.raw(new Uint8Array(itemsMax + 1));
  });
  t.throws(() => reader.count(1), { instanceOf: MalformedError });
  t.throws(() => new ByteWriter().count(itemsMax + 1), { instanceOf: RangeError });
});

test('ByteWriter: bytes can be removed, truncated and reset, and a copy stays intact', (t) => {
  const writer = new ByteWriter(4);
  writer.raw(Uint8Array.of(1, 2, 3, 4, 5, 6));
  const first = writer.copy();
  writer.remove(1, 3);
  t.deepEqual(writer.copy(), Uint8Array.of(1, 4, 5, 6));
  writer.truncate(2);
  t.deepEqual(writer.copy(), Uint8Array.of(1, 4));
  writer.reset();
  writer.u32(0xfedcba98);
  t.is(new ByteReader(writer.copy()).u32(), 0xfedcba98);
  t.deepEqual(first, Uint8Array.of(1, 2, 3, 4, 5, 6));
});

test('crc32: returns the same checksum as zlib', async (t) => {
  t.is(crc32(encodeUtf8('123456789')), 0xcbf43926);
  t.is(crc32(new Uint8Array(0)), 0);
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 100 }), fc.nat({ max: 20 }), (bytes, from) => {
      return crc32(bytes, Math.min(from, bytes.length)) === zlibCrc32(bytes.subarray(from));
    }),
  );
});

test('crc32: continues a checksum across the tables and native code', (t) => {
  const bytes = new Uint8Array(5_000).map((_, at) => at * 7 + (at >>> 8));
  let inPieces = 0;
  for (let at = 3; at < 4_003; at += 100) inPieces = crc32(bytes, at, at + 100, inPieces);
  t.is(crc32(bytes, 3, 4_003), inPieces);
  t.is(crc32(bytes, 103, 4_003, crc32(bytes, 3, 103)), inPieces);
});
