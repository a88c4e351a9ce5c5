// Goal: the default codec encodes a large value in many small parts, which decode to an equal value.
import test from 'ava';
import * as fc from 'fast-check';
import { BytesMap, jsonCodec, StateMap } from '../../../src/index.ts';

const bytes = (length: number) => Uint8Array.from({ length }, (_, index) => (index * 7) & 255);
const text = 'x'.repeat(1_000);

async function* each(parts: readonly Uint8Array[]): AsyncGenerator<Uint8Array> {
  yield* parts;
}

const again = (parts: readonly Uint8Array[]): Promise<unknown> => jsonCodec.decodeParts(each(parts));

const special = { $bytes: 'AQ==', $$map: [], $map: 1, $bytesMap: [], a: bytes(3) };

const cases: readonly (readonly [string, unknown])[] = [
  ['an array', Array.from({ length: 2_000 }, (_, index) => ({ index, text }))],
  ['an object', Object.fromEntries(Array.from({ length: 2_000 }, (_, index) => [`key ${index}`, [index, text]]))],
  [
    'an object with nested collections',
    { a: [[Array.from({ length: 500 }, () => text)], { b: Array.from({ length: 200 }, () => text) }], c: 1 },
  ],
  [
    'an object with special keys',
    { $bytes: Array.from({ length: 500 }, () => special), $map: Array.from({ length: 99 }, () => text) },
  ],
  ['an array of long strings and bytes', [text.repeat(100), bytes(200_000), { a: text.repeat(50) }, null, true, 1.5]],
  ['an array that contains -0', Array.from({ length: 9_000 }, (_, index) => (index % 2 === 0 ? -0 : { a: -0 }))],
  ['a list that is 300 levels deep', deepList(300)],
];

function deepList(depth: number): unknown {
  let list: unknown = null;
  for (let level = 0; level < depth; level += 1) list = { text, rest: list };
  return list;
}

for (const [what, value] of cases) {
  test(`encodeParts: ${what} round-trips in several parts`, async (t) => {
    const parts = [...jsonCodec.encodeParts(value)];
    t.true(parts.length > 2);
    t.deepEqual(await again(parts), value);
  });
}

test('H82: encodeParts: splits a large collection of small items into parts of at most 80 KB', (t) => {
  const items = Array.from(
    { length: 3_000 },
    (_, index) => [`${index}`, { index, text: 'ab'.repeat(index % 700) }] as const,
  );
  for (const value of [items, Object.fromEntries(items), { a: { b: new StateMap(items).freeze() } }])
    for (const part of jsonCodec.encodeParts(value)) t.true(part.length < 80_000, `${part.length}`);
});

test('encodeParts: a small value of any kind is encoded as one part, and round-trips', async (t) => {
  // The codec refuses the key __proto__.
  const value = fc.jsonValue().filter((json) => !JSON.stringify(json).includes('__proto__'));
  await fc.assert(
    fc.property(value, async (value) => {
      const parts = [...jsonCodec.encodeParts(value)];
      t.is(parts.length, 1);
      t.deepEqual(await again(parts), jsonCodec.decode(jsonCodec.encode(value)));
    }),
  );
});

test('jsonCodec: a frozen StateMap round-trips, and a StateMap that is not frozen is refused', async (t) => {
  for (const count of [0, 3, 5_000]) {
    const map = new StateMap(
      Array.from({ length: count }, (_, index) => [`${index}`, { index, a: bytes(1) }] as const),
    );
    const value = { map: map.freeze(), list: [map.freeze()] };
    for (const copy of [jsonCodec.decode(jsonCodec.encode(value)), await again([...jsonCodec.encodeParts(value)])]) {
      const { map: decoded, list } = copy as typeof value;
      t.deepEqual([...decoded], [...map]);
      t.deepEqual([...(list[0] ?? [])], [...map]);
      t.is(new StateMap(decoded).set('x', { index: 0, a: bytes(0) }).size, count + 1);
    }
    const refused = { code: 'PAXAKOS_INVALID', message: /^value\.map .*pass map\.freeze\(\)/ };
    t.throws(() => jsonCodec.encode({ map }), refused);
    t.throws(() => [...jsonCodec.encodeParts({ map })], refused);
  }
});

test('jsonCodec: a frozen BytesMap round-trips, and a BytesMap that is not frozen is refused', async (t) => {
  for (const count of [0, 3, 2_000]) {
    const map = new BytesMap(Array.from({ length: count }, (_, index) => [`\0\ud800${index}`, bytes(index % 90)]));
    if (count > 3) map.set('long', bytes(70_000));
    const value = { map: map.freeze() };
    for (const copy of [jsonCodec.decode(jsonCodec.encode(value)), await again([...jsonCodec.encodeParts(value)])]) {
      const { map: decoded } = copy as typeof value;
      t.true(decoded instanceof BytesMap);
      t.is(Buffer.compare(jsonCodec.encode([...decoded]), jsonCodec.encode([...map])), 0);
    }
    const refused = { code: 'PAXAKOS_INVALID', message: /^value\.map .*pass map\.freeze\(\)/ };
    t.throws(() => jsonCodec.encode({ map }), refused);
    t.throws(() => [...jsonCodec.encodeParts({ map })], refused);
  }
});

test('H82: encodeParts: the parts of a BytesMap are small, and depend only on its entries', (t) => {
  const value = bytes(1_000);
  const entries = Array.from({ length: 1_000 }, (_, index) => [`${index}`, value] as const);
  const changed = new BytesMap(entries.toReversed().map(([key]) => [key, value.subarray(500)]));
  for (const [key] of entries) changed.set(key, value);
  const parts = [...jsonCodec.encodeParts(new BytesMap(entries).freeze())];
  const whole = Buffer.concat(parts);
  t.true(whole.equals(Buffer.concat([...jsonCodec.encodeParts(changed.freeze())])));
  t.true(whole.length < 1_020_000, `${whole.length} bytes`);
  t.true(parts.every(({ length }) => length < 40_000));
});

test('jsonCodec: decoded maps are frozen, so a restored state with nested maps can be encoded again', async (t) => {
  for (const length of [1, 100_000]) {
    const inner = [new BytesMap([['a', new Uint8Array(length)]]), new StateMap([['a', 'x'.repeat(length)]])];
    const parts = [...jsonCodec.encodeParts(new StateMap([['maps', inner.map((map) => map.freeze())]]).freeze())];
    t.true(Buffer.concat([...jsonCodec.encodeParts(await again(parts))]).equals(Buffer.concat(parts)));
  }
});

test('encodeParts: a large StateMap may have the key __proto__, like a small one', async (t) => {
  const map = new StateMap(Array.from({ length: 100 }, (_, index) => [`${index}`, text])).set('__proto__', 'a');
  const decoded = (await again([...jsonCodec.encodeParts(map.freeze())])) as typeof map;
  t.is(decoded.get('__proto__'), 'a');
});

test('H63: encodeParts: reports the path of a value that it refuses', (t) => {
  const value = {
    a: { items: Array.from({ length: 500 }, (_, index) => ({ text, x: index === 400 ? Number.NaN : 1 })) },
  };
  t.throws(() => [...jsonCodec.encodeParts(value)], { message: /^value\.a\.items\[400\]\.x is NaN/ });
  const unsafe = JSON.parse(`{"__proto__":1,"b":"${text.repeat(50)}"}`);
  t.throws(() => [...jsonCodec.encodeParts(unsafe)], { message: /^value\.__proto__ is 1/ });
  t.throws(() => [...jsonCodec.encodeParts(new Map([[1, text.repeat(99)]]))], { message: /only plain objects/ });
  const cycle: unknown[] = [text.repeat(99)];
  cycle.push(cycle);
  t.throws(() => [...jsonCodec.encodeParts(cycle)], { message: /nested deeper than 500 levels/ });
});

test('decodeParts: refuses missing, extra and malformed parts', async (t) => {
  const parts = [...jsonCodec.encodeParts({ a: Array.from({ length: 200 }, () => text), b: 1 })];
  const part = (step: unknown): Uint8Array => jsonCodec.encode(step);
  const wrong = [
    [],
    parts.slice(0, -1),
    parts.slice(1),
    [...parts, part(['=', 1])],
    ...[1, null, [], ['?'], ['+', [1]], ['end'], ['key', 'a']].map((step) => [part(step)]),
    [part(['object']), part(['+', [1]]), part(['end'])],
    [part(['object']), part(['=', 1]), part(['end'])],
    [part(['array']), part(['+', 1]), part(['end'])],
    [new Uint8Array(3)],
    [part(['bytesMap']), part(['+', [['a', 'not bytes']]]), part(['end'])],
    ...['[["a",2]]\0x', '[["a",0]]\0x', '[["a",2],["b",-1]]\0x', '[[1,1]]\0x', '{}\0', '[]'].map((binary) => [
      part(['bytesMap']),
      new TextEncoder().encode(`\0${binary}`),
      part(['end']),
    ]),
  ];
  for (const each of wrong) await t.throwsAsync(again(each));
  const safe = await again([part(['object']), part(['+', [['__proto__', { a: 1 }]]]), part(['end'])]);
  t.is((safe as { a?: number }).a, undefined);
});
