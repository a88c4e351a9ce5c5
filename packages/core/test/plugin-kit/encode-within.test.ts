// Goal: a value is refused exactly if its bytes exceed the limit, and the refusal reads no more of it than the limit holds.
import test from 'ava';
import { BytesMap, jsonCodec, StateMap } from '../../src/index.ts';
import { binaryCodecOf, encodeWithin, writingJson } from '../../src/internal/index.ts';
import { escapedWithin } from '../../src/values/encode-json.ts';

const codecs = [jsonCodec, binaryCodecOf(jsonCodec)];
const times = <Item>(length: number, item: (at: number) => Item): Item[] => Array.from({ length }, (_, at) => item(at));

test('encodeWithin: takes a value of exactly the limit, and refuses one more byte', (t) => {
  const values = [
    0,
    -0,
    '',
    'ä\n',
    true,
    false,
    null,
    [],
    {},
    [[], {}],
    [1, 2],
    { a: 1, b: '' },
    { $bytes: 1 },
    new Uint8Array(600),
    new StateMap([['a', 1]]).freeze(),
    new BytesMap([['a', Uint8Array.of(1)]]).freeze(),
    times(20_000, (at) => at / 7),
  ];
  for (const codec of codecs)
    for (const value of values) {
      const bytes = codec.encode(value);
      t.is(Buffer.compare(encodeWithin(codec, value, bytes.length) as Uint8Array, bytes), 0);
      t.is(encodeWithin(codec, value, bytes.length - 1), undefined);
    }
});

test('H114: encodeWithin: refuses each kind of huge value without encoding it', (t) => {
  let reads = 0;
  const row = {
    get text() {
      reads += 1;
      return 'x'.repeat(1_000);
    },
  };
  const pairs = times(2_000, (at) => [`${at}`, row] as const);
  const huge = {
    list: times(2_000, () => row),
    record: Object.fromEntries(pairs),
    map: new StateMap(pairs).freeze(),
    bytesMap: new BytesMap([['a', new Uint8Array(200_000)]]).freeze(),
    text: 'x'.repeat(200_000),
    key: { ['x'.repeat(200_000)]: 1 },
    buffer: Buffer.alloc(200_000),
    fractions: times(20_000, (at) => at / 7),
    repeated: times(60, () => 0).reduce<unknown>((half) => [half, half], row),
  };
  for (const [kind, value] of Object.entries(huge)) {
    reads = 0;
    t.is(encodeWithin({ ...jsonCodec, encode: writingJson(() => t.fail(kind)) }, { value }, 100_000), undefined);
    t.true(reads <= 100, `${kind}: ${reads} reads`);
    reads = 0;
    t.is(escapedWithin({ value }, 100_000), undefined, kind);
    t.true(reads <= 100, `${kind}: ${reads} reads`);
  }
});

test('encodeWithin: the codec names a cycle and a Map, and another codec may compress', (t) => {
  const circular: Record<string, unknown> = { text: 'x'.repeat(100) };
  Object.assign(circular, { self: circular });
  for (const codec of codecs)
    for (const limit of [200, 1_000, 1e6])
      t.throws(() => encodeWithin(codec, circular, limit), { message: /circular/ });
  t.throws(() => encodeWithin(jsonCodec, new Map(times(1_000, (at) => [at, at])), 100), { message: /no Map/ });
  t.deepEqual(encodeWithin({ ...jsonCodec, encode: () => Uint8Array.of(1) }, 'x'.repeat(100), 1), Uint8Array.of(1));
});
