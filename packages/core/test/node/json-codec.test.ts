// A value that the default codec encodes and decodes is equal to the original one. If the codec cannot encode a value, its error
// names the place of the problem in the value.

import { spawnSync } from 'node:child_process';
import { Readable } from 'node:stream';
import test from 'ava';
import * as fc from 'fast-check';
import { decodeUtf8, encodeUtf8 } from '../../src/bytes/utf8.ts';
import { jsonCodec } from '../../src/values/json-codec.ts';
import { StateMap } from '../../src/values/state-map.ts';

const again = (value: unknown): unknown => jsonCodec.decode(jsonCodec.encode(value));
const textOf = (value: unknown): string => decodeUtf8(jsonCodec.encode(value));

const key = fc.oneof(
  fc.string().filter((text) => text !== '__proto__'),
  fc.constantFrom('$bytes', '$$bytes', '$$$bytes', '$', 'constructor', 'toString', 'toJSON', '0'),
);
const { value } = fc.letrec<{ value: unknown }>((tie) => ({
  value: fc.oneof(
    { maxDepth: 5 },
    fc.oneof(fc.string(), fc.string({ unit: 'binary' }), fc.boolean(), fc.constant(null), fc.maxSafeInteger()),
    fc.double({ noNaN: true, noDefaultInfinity: true }),
    fc.constantFrom(-0, '{"$bytes":0}', { $bytes: 0 }),
    fc.uint8Array().map((array) => new Uint8Array(array)),
    fc.array(tie('value'), { maxLength: 4 }),
    fc.dictionary(key, tie('value'), { maxKeys: 4, noNullPrototype: true }),
  ),
}));

test('jsonCodec: plain data of any kind round-trips', async (t) => {
  await fc.assert(
    fc.property(value, (value) => t.deepEqual(again(value), value)),
    { numRuns: 1_000 },
  );
});

test('jsonCodec: encodes bytes in base64 under $bytes, and escapes application keys that look similar', (t) => {
  t.is(textOf({ a: Uint8Array.of(1, 2, 255) }), '{"a":{"$bytes":"AQL/"}}');
  t.is(textOf({ $bytes: 'AQL/' }), '{"$$bytes":"AQL/"}');
  for (const value of [
    { $bytes: 'AQL/' },
    { $$bytes: 'AQL/' },
    { $bytes: Uint8Array.of(1) },
    [{ $bytes: 1, x: 2 }],
    '{"$bytes":"AQ=="}',
  ]) {
    t.deepEqual(again(value), value);
  }
});

test('jsonCodec: bytes of every length round-trip, and a Buffer becomes a Uint8Array', (t) => {
  for (let length = 0; length < 70; length++) {
    const bytes = Uint8Array.from({ length }, (_, index) => (index * 37) & 255);
    t.is(textOf(bytes), `{"$bytes":"${Buffer.from(bytes).toString('base64')}"}`);
    t.deepEqual(again(Buffer.from(bytes)), bytes);
  }
});

test('jsonCodec: keeps the order of properties, as JSON.stringify does', (t) => {
  const value = { b: 1, a: [true, null, 'x'], 2: { c: 0.5 } };
  t.is(textOf(value), JSON.stringify(value));
  t.is(textOf({ b: 1, a: Uint8Array.of(0), c: 2 }), '{"b":1,"a":{"$bytes":"AA=="},"c":2}');
});

test('H63: jsonCodec: refuses values that would not round-trip, and reports their path', (t) => {
  const cases: readonly (readonly [unknown, RegExp])[] = [
    [undefined, /^value is undefined/],
    [{ a: { b: [1, undefined] } }, /^value\.a\.b\[1\] is undefined: use null/],
    [{ a: 1n }, /^value\.a is 1n: JSON has no such number; use a string/],
    [[Number.NaN], /^value\[0\] is NaN/],
    [{ x: Number.POSITIVE_INFINITY }, /^value\.x is Infinity/],
    [{ f: () => {} }, /^value\.f is .*only data/],
    [{ s: Symbol('s') }, /^value\.s is Symbol/],
    [{ d: new Date(0) }, /^value\.d is an object: only plain objects/],
    [{ m: new Map() }, /^value\.m is an object/],
    [{ w: new Uint16Array(1) }, /^value\.w is an object/],
    [Array.from({ length: 2 }), /^value\[0\] is undefined/],
    [JSON.parse('{"a":{"__proto__":1}}'), /^value\.a\.__proto__ is 1: this key is not safe/],
  ];
  for (const [value, message] of cases) t.throws(() => jsonCodec.encode(value), { code: 'PAXAKOS_INVALID', message });
});

test('jsonCodec: keeps the sign of -0, and changes no other value for it', (t) => {
  t.is(textOf([-0, 0, { a: -0 }]), '[-0,0,{"a":-0}]');
  for (const value of [-0, [-0, '{"$bytes":0}', { $bytes: 0 }, { $bytes: -0 }, { '{"$bytes': 0 }, Uint8Array.of(0)]])
    t.deepEqual(again(value), value);
});

test('jsonCodec: refuses symbol keys and extra properties of arrays, in small and in large values', (t) => {
  for (const length of [1, 20_000]) {
    const items = () => Array.from({ length }, (_, index) => index);
    const cases: readonly (readonly [unknown, RegExp])[] = [
      [{ a: { items: items(), [Symbol('s')]: 1 } }, /^value\.a\.Symbol\(s\) is 1: JSON has no symbol keys/],
      [{ a: Object.assign(items(), { [Symbol('s')]: 1 }) }, /^value\.a\.Symbol\(s\) is 1: /],
      [{ a: Object.assign(items(), { total: 2 }) }, /^value\.a\.total is 2: JSON keeps only the items of an array/],
    ];
    for (const [value, message] of cases) {
      t.throws(() => jsonCodec.encode(value), { code: 'PAXAKOS_INVALID', message });
      t.throws(() => [...jsonCodec.encodeParts(value)], { code: 'PAXAKOS_INVALID', message });
    }
  }
  t.is(textOf(Object.defineProperty({}, Symbol('hidden'), { value: 1 })), '{}');
});

test('jsonCodec: refuses cycles and values that are nested too deeply', (t) => {
  const cycle: { self?: unknown } = {};
  cycle.self = cycle;
  t.throws(() => jsonCodec.encode(cycle), { code: 'PAXAKOS_INVALID' });
  const deep = `${'['.repeat(5_000)}"$bytes"${']'.repeat(5_000)}`;
  t.throws(() => jsonCodec.decode(encodeUtf8(deep)), { code: 'PAXAKOS_INVALID' });
});

test('H67: jsonCodec: drops a __proto__ key in external JSON, however it is escaped', (t) => {
  for (const text of [
    '{"a":{"__proto__":{"x":1},"b":2}}',
    '{"a":{"\\u005f_proto__":{"x":1},"b":2}}',
    '{"a":{"__pr\\u006fto__":{"x":1},"b":2}}',
  ]) {
    const decoded = jsonCodec.decode(encodeUtf8(text)) as { a: object };
    t.deepEqual(decoded, { a: { b: 2 } });
    t.is(Object.getPrototypeOf(decoded.a), Object.prototype);
    t.is((Object.assign({}, decoded.a) as { x?: unknown }).x, undefined);
  }
});

test('H67: jsonCodec: throws on bytes that are not JSON, not UTF-8 or malformed base64', (t) => {
  for (const text of [
    '',
    '{',
    '{"$bytes":1}',
    '{"$bytes":"A"}',
    '{"$bytes":"AB=="}',
    '{"$bytes":"A==="}',
    '{"$bytes":"=AAA"}',
    '{"$bytes":"A=AA"}',
    '{"$bytes":"AA\\n="}',
    '{"$bytes":"A A=="}',
    '{"$bytes":"AAAA    "}',
    '{"$bytes":"ŁAAA"}',
    '{"$bytes":"AA==","x":1}',
  ]) {
    t.throws(() => jsonCodec.decode(encodeUtf8(text)), undefined, text);
  }
  t.throws(() => jsonCodec.decode(Uint8Array.of(0x22, 0xff, 0x22)));
});

test('jsonCodec: decodes byte arrays of each length into memory of their own, and refuses flawed base64 of each length', (t) => {
  const arrays = Array.from({ length: 100 }, (_, length) => new Uint8Array(length).fill(length));
  t.deepEqual(jsonCodec.decode(jsonCodec.encode(arrays)), arrays);
  for (let groups = 0; groups < 30; groups += 1)
    for (const end of ['QQ', 'QR==', 'QQ==QQ==', 'QUJD    ', 'QUJ-']) {
      const json = JSON.stringify({ $bytes: 'QUJD'.repeat(groups) + end });
      t.throws(() => jsonCodec.decode(new TextEncoder().encode(json)), { code: 'PAXAKOS_INVALID' }, json);
    }
});

test('jsonCodec: encodes a property that a getter sets, also after a byte array', (t) => {
  const value = {
    bytes: Uint8Array.of(1),
    cache: 0,
    get total(): number {
      this.cache = 5;
      return 5;
    },
  };
  t.is(new TextDecoder().decode(jsonCodec.encode(value)), '{"bytes":{"$bytes":"AQ=="},"cache":5,"total":5}');
});

test('jsonCodec: ignores the toBase64 of a subclass', (t) => {
  class UrlSafe extends Uint8Array {
    override toBase64(): string {
      return super.toBase64({ alphabet: 'base64url' });
    }
  }
  for (const length of [3, 600]) t.deepEqual(again(new UrlSafe(length).fill(255)), new Uint8Array(length).fill(255));
});

test('jsonCodec: refuses to load on a runtime that could not decode bytes', (t) => {
  const program = `delete Uint8Array.fromBase64; await import('${import.meta.resolve('../../src/values/json-codec.js')}');`;
  const { stderr } = spawnSync(process.execPath, ['--input-type=module', '-e', program], { encoding: 'utf8' });
  t.regex(stderr, /Error: .*use Node\.js 26 or newer/);
});

test('jsonCodec: does not change the value that it encodes', (t) => {
  const value = { list: [Uint8Array.of(1), { $bytes: 'x' }] };
  const before = structuredClone(value);
  jsonCodec.encode(value);
  t.deepEqual(value, before);
});

test('jsonCodec: long bytes round-trip, and are refused in the same cases as short ones', (t) => {
  const all = Uint8Array.from({ length: 400 }, (_, index) => (index * 37) & 255);
  for (const bytes of [297, 298, 299].map((end) => all.subarray(3, end))) {
    t.is(textOf(bytes), `{"$bytes":"${Buffer.from(bytes).toString('base64')}"}`);
    t.deepEqual(again(bytes), bytes);
  }
  for (const end of ['AB==', 'A===', '=AAA', 'A=AA', 'AA\\n=', 'ŁAAA', 'AA-_', 'AA A'])
    t.throws(() => jsonCodec.decode(encodeUtf8(`{"$bytes":"${'A'.repeat(400)}${end}"}`)), undefined, end);
});

test('jsonCodec: puts each of several long byte arrays in its place, beside look-alikes and a getter that encodes', (t) => {
  const [one, two, three] = [511, 512, 40_000].map((length) => new Uint8Array(length).fill(length % 251));
  const json = (bytes?: Uint8Array): string => `{"$bytes":"${Buffer.from(bytes ?? []).toString('base64')}"}`;
  const encoding = {
    get length(): number {
      return textOf(new Uint8Array(600)).length;
    },
  };
  const value = { z: three, 1: [two, { $bytes: 1 }, -0, '{"$bytes":1}', encoding, one], y: two };
  t.is(
    textOf(value),
    `{"1":[${json(two)},{"$$bytes":1},-0,"{\\"$bytes\\":1}",{"length":813},${json(one)}],"z":${json(three)},"y":${json(two)}}`,
  );
  t.deepEqual(again(value), value);
});

test('jsonCodec: encode leaves out an undefined property, and decode makes none', (t) => {
  const value = { a: undefined, b: { $map: undefined, c: Uint8Array.of(0), d: undefined } };
  t.is(textOf(value), '{"b":{"c":{"$bytes":"AA=="}}}');
  t.deepEqual(jsonCodec.decode(encodeUtf8('{"a":1,"__proto__":[[0,"b"]]}')), { a: 1 });
  t.deepEqual(again({ $map: 1, $$map: undefined }), { $map: 1 });
});

test('H63: jsonCodec: a state in parts keeps each undefined property in its position', async (t) => {
  const row = (id: number) => ({ 7: undefined, first: undefined, id, $map: undefined, $bytes: 1, last: undefined });
  for (const length of [2, 5_000]) {
    const rows = Array.from({ length }, (_, id) => row(id));
    const byId = Object.fromEntries(rows.map(({ id }) => [`k${id}`, id % 2 ? id : undefined]));
    const state = { none: undefined, rows, byId, map: new StateMap([['a', row(0)]]).freeze() };
    const parts = [...jsonCodec.encodeParts(state)];
    const decoded = (await jsonCodec.decodeParts(Readable.from(parts))) as typeof state;
    const shapeOf = (each: typeof state) => [each, each.byId, ...each.rows, each.map.get('a') ?? {}].map(Object.keys);
    t.deepEqual(shapeOf(decoded), shapeOf(state));
    t.deepEqual([decoded.rows, decoded.byId], [rows, byId]);
    t.deepEqual([...jsonCodec.encodeParts(decoded)], parts);
  }
});

test('H41: jsonCodec: a release that ignores the key __proto__ reads a state without its undefined properties', (t) => {
  const parts = [...jsonCodec.encodeParts({ note: undefined, item: 'tea' })];
  t.deepEqual(
    parts.map((part) => decodeUtf8(part)),
    ['["=",{"item":"tea","__proto__":[[0,"note"]]}]'],
  );
});
