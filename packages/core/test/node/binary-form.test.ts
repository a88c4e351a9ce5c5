// Goal: long byte arrays stay bytes in entries and snapshots (H41). Method: measures what
// nodes store, and round trips through the default codec.
import test from 'ava';
import { isBinaryForm } from '../../src/bytes/binary-form.ts';
import { EntryCodec } from '../../src/formats/entry-codec.ts';
import { FrozenState } from '../../src/formats/frozen-state.ts';
import { type Codec, jsonCodec, StateMap } from '../../src/index.ts';
import { binaryCodecOf, encodeWithin, textFormOf } from '../../src/internal/index.ts';
import { encodeJsonParts } from '../../src/values/json-parts.ts';
import { ValueCopy } from '../../src/values/value-copy.ts';
import { type StartOptions, TestCluster } from './test-cluster.ts';

const bytesOf = (length: number): Uint8Array => new Uint8Array(length).map((_, at) => at * 7 + (at >>> 8));
const binaryCodec: Codec = binaryCodecOf(jsonCodec);
const isInvalid = { code: 'PAXAKOS_INVALID' };

async function* streamOf(parts: Iterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  yield* parts;
}

const frozenOf = (value: unknown): FrozenState =>
  new FrozenState({ apply() {}, freeze: () => value }, { codec: jsonCodec });

const mixed = {
  z: [bytesOf(600), -0, bytesOf(3)],
  7: bytesOf(513),
  $bytes: 1,
  text: '{"$bytes":1}',
  map: new StateMap([['k', bytesOf(2_000)]]).freeze(),
};

test('binary form: decodes to the same value as JSON, in memory of its own', (t) => {
  const encoded = binaryCodec.encode(mixed);
  t.true(encoded.length < 3_113 + 200);
  t.deepEqual(textFormOf(encoded), jsonCodec.encode(mixed));
  const decoded = jsonCodec.decode(encoded);
  encoded.fill(0);
  t.deepEqual(jsonCodec.encode(decoded), jsonCodec.encode(mixed));
  t.deepEqual(binaryCodec.encode({ short: bytesOf(511) }), jsonCodec.encode({ short: bytesOf(511) }));
});

test('binary form: keeps the bytes of its first release', (t) => {
  const head = Buffer.from(binaryCodec.encode([bytesOf(512)]).subarray(0, 32));
  t.is(head.toString('latin1'), '\xc1pxbin\0\n\x0e\0\0\0[{"$bytes":1}]\0\x02\0\0\0\x07');
});

test('binary form: refuses bytes that are cut or extended, and a placeholder in JSON', (t) => {
  const encoded = binaryCodec.encode([bytesOf(512), bytesOf(512)]);
  for (let length = 8; length < encoded.length; length += 1)
    t.throws(() => jsonCodec.decode(encoded.subarray(0, length)), isInvalid);
  t.throws(() => jsonCodec.decode(Uint8Array.of(...encoded, 0)), isInvalid);
  t.throws(() => jsonCodec.decode(Buffer.from('{"$bytes":1}')), isInvalid);
});

test('H41: an entry in the binary form has version 10, which older releases refuse', (t) => {
  const versionOf = (length: number): number | undefined => {
    const entry = { id: 'a', type: 'put', bytes: bytesOf(length) };
    return new EntryCodec(jsonCodec, 10_000).encode(entry).bytes[0];
  };
  t.deepEqual([versionOf(512), versionOf(511)], [10, 1]);
});

test('snapshots: a long byte array is copied in steps, and encoded in short parts', async (t) => {
  const image = Buffer.alloc(20_000_001, 'an image');
  const copy = new ValueCopy(image);
  t.false(copy.advance(16_384));
  while (!copy.advance(16_384));
  t.true(image.equals(copy.value as Buffer) && Buffer.isBuffer(copy.value) && copy.value !== image);

  const parts = [...frozenOf({ image }).parts()];
  t.true(parts.every(({ length }) => length <= 65_536));
  t.true(Buffer.concat(parts).length < image.length * 1.001);
  t.true(image.equals(((await jsonCodec.decodeParts(streamOf(parts))) as { image: Uint8Array }).image));
});

test('snapshots: a byte array with a missing or a repeated chunk is refused', async (t) => {
  const parts = [...encodeJsonParts(bytesOf(200_000), 'binary')];
  t.deepEqual(await jsonCodec.decodeParts(streamOf(parts)), bytesOf(200_000));
  for (const damaged of [parts.toSpliced(1, 1), parts.toSpliced(1, 0, parts[1] as Uint8Array)])
    await t.throwsAsync(jsonCodec.decodeParts(streamOf(damaged)), isInvalid);
});

test('H41: the parts that members compare are those of the text form', (t) => {
  const lengths = [600, 64_500, 64_501, 64_502, 64_503, 200_000];
  for (const value of [
    mixed,
    ...lengths.flatMap((length) => [bytesOf(length), { image: bytesOf(length), more: undefined }]),
  ]) {
    const joined = Array.from(frozenOf(value).comparableParts(), (part) => {
      const pieces = 'pieces' in part ? [...part.pieces] : [part];
      t.true(pieces.every(({ length }, at) => length < 90_000 && (length % 4 === 0 || at === pieces.length - 1)));
      t.is(Buffer.concat(pieces).length, part.length);
      return Buffer.concat(pieces).toString();
    });
    const texts = (parts: Iterable<Uint8Array>): string[] => Array.from(parts, (part) => Buffer.from(part).toString());
    t.deepEqual(joined, texts(jsonCodec.encodeParts(value)));
  }
});

test('binary form: a custom codec must not write its mark', (t) => {
  const bytes = binaryCodec.encode(bytesOf(512));
  const codec: Codec = { encode: () => bytes, decode: (given) => given };
  t.throws(() => encodeWithin(codec, 0, 10_000), isInvalid);
  t.throws(() => new EntryCodec(codec, 10_000).encode({ id: 'a', type: 'put' }), isInvalid);
});

const seen: Uint8Array[] = [];
const ownCodec: Codec = {
  encode: (value) => jsonCodec.encode(value),
  decode(bytes) {
    seen.push(bytes);
    return jsonCodec.decode(bytes);
  },
};

const members: Record<string, StartOptions> = {
  'runs this release': {},
  'has formatVersionMax 10': { formatVersionMax: 10 },
  'has a codec of its own': { codec: ownCodec },
};

for (const [condition, options] of Object.entries(members))
  test(`H41: entries and snapshots have raw bytes if a peer ${condition}`, async (t) => {
    const cluster = new TestCluster({ disks: true });
    const bytes = bytesOf(300_000);
    const { state } = cluster.optionsOf('a');
    const withImage = <S extends { freeze(): object }>(ledger: S): S => {
      const freeze = ledger.freeze.bind(ledger);
      return Object.assign(ledger, { freeze: () => ({ ...freeze(), bytes }) });
    };
    const ofA = { state: { ...state, create: () => withImage(state.create()) } };
    const nodes = await Promise.all([cluster.start('a', ofA), cluster.start('b'), cluster.start('c', options)]);
    await cluster.clock.until(() => nodes.every(({ participation }) => participation.type === 'active'));
    await cluster.clock.pass(100);
    await cluster.append('a', { id: 'long', type: 'bytes', bytes });
    await cluster.level();
    t.deepEqual(cluster.ledger('c').log, ['long']);

    const isRaw = (stored: Uint8Array): boolean => Buffer.from(stored).includes(Buffer.from(bytes.subarray(0, 999)));
    const chunks: Uint8Array[] = [];
    const read = async (): Promise<void> => {
      for await (const chunk of await cluster.node('a').takeSnapshot()) chunks.push(chunk);
    };
    await cluster.clock.run(read());
    t.true(isRaw(Buffer.concat(chunks)));
    const logged: Uint8Array[] = [];
    for await (const record of cluster.disks.get('b')?.storage().read({ from: 1, to: 99 }) ?? []) logged.push(record);
    t.true(logged.some(isRaw));
    t.false(seen.some(isBinaryForm));
    await cluster.stopAll();
  });
