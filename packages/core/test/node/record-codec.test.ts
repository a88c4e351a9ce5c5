// A decoded record equals the original one. Invalid bytes are refused, and the error explains why.
import test from 'ava';
import * as fc from 'fast-check';
import type { LogRecord } from '../../src/contracts/index.ts';
import { decodeRecord, encodeRecord, recordCodecVersion } from '../../src/formats/record.ts';
import type { DurableRecord } from '../../src/protocol/index.ts';
import { entry, founding, incarnation, nodeId, number, proposals, round } from '../communicator/arbitraries.ts';
import { hello, number as pinnedNumber } from '../communicator/samples.ts';
import { recordSamples } from '../golden/record-samples.ts';

const last = Number.MAX_SAFE_INTEGER;

const records: {
  readonly [Type in DurableRecord['type']]: fc.Arbitrary<Extract<DurableRecord, { readonly type: Type }>>;
} = {
  identity: fc.record({
    type: fc.constant('identity'),
    cluster: fc.string({ maxLength: 60 }),
    node: nodeId,
    incarnation,
    secret: incarnation,
  }),
  founding: fc.record({ type: fc.constant('founding'), founding }),
  promise: fc.record({ type: fc.constant('promise'), number }),
  bind: fc.record({ type: fc.constant('bind'), founding }),
  late: fc.record({ type: fc.constant('late'), cluster: incarnation }),
  accept: fc
    .record({ number, from: round, entries: fc.array(entry, { minLength: 1, maxLength: 5 }) })
    .map(({ number, from, entries }) => ({
      type: 'accept' as const,
      number,
      from: Math.min(from, last - entries.length + 1),
      entries,
    })),
  commit: fc
    .tuple(number, round, round)
    .map(([number, x, y]) => ({ type: 'commit' as const, number, from: Math.min(x, y), to: Math.max(x, y) })),
  entries: fc.record({ type: fc.constant('entries'), entries: proposals }),
};

/** Joins the parts of a record. A storage takes a record in parts, and returns it as one block of bytes. */
function joined({ parts }: LogRecord): Uint8Array {
  return new Uint8Array(Buffer.concat(parts));
}

for (const type of Object.keys(records) as DurableRecord['type'][]) {
  test(`a record of type ${type} round-trips`, async (t) => {
    await fc.assert(
      fc.property(records[type] as fc.Arbitrary<DurableRecord>, (record) =>
        t.deepEqual(decodeRecord(joined(encodeRecord(record))), record),
      ),
    );
  });
}

const samples = Object.values(recordSamples);

for (const record of samples) {
  test(`a truncated or overlong record of type ${record.type} is reported as corrupt`, (t) => {
    const bytes = joined(encodeRecord(record));
    const isCorrupt = { code: 'PAXAKOS_STORAGE_CORRUPT' };
    for (let length = 0; length < bytes.length; length++)
      t.throws(() => decodeRecord(bytes.slice(0, length)), isCorrupt);
    t.throws(() => decodeRecord(Uint8Array.of(...bytes, 0)), isCorrupt);
  });
}

test('H41: decodeRecord: reports a record with a different version instead of misreading it', (t) => {
  t.throws(() => decodeRecord(Uint8Array.of(recordCodecVersion + 1, 3)), {
    code: 'PAXAKOS_STORAGE_VERSION',
    message: /version 2.*reads version 1/,
  });
  t.throws(() => decodeRecord(Uint8Array.of(1, 99)), { code: 'PAXAKOS_STORAGE_CORRUPT' });
});

test('decodeRecord: decodes random bytes into a record, or reports them as corrupt', async (t) => {
  await fc.assert(
    fc.property(fc.nat({ max: 8 }), fc.uint8Array({ maxLength: 100 }), (type, bytes) => {
      try {
        decodeRecord(Uint8Array.of(1, type, ...bytes));
      } catch (error) {
        return (error as { code?: string }).code === 'PAXAKOS_STORAGE_CORRUPT';
      }
      return true;
    }),
    { numRuns: 3_000 },
  );
  t.pass();
});

test('the entries of a record are not copied when it is encoded or decoded', (t) => {
  const record = encodeRecord({ type: 'accept', number: pinnedNumber, from: 1, entries: [hello, hello] });
  t.is(record.parts[1], hello.bytes);
  const bytes = joined(record);
  const decoded = decodeRecord(bytes);
  t.true(decoded.type === 'accept' && decoded.entries.every((entry) => entry.bytes.buffer === bytes.buffer));
});

test('H62: an encoded record keeps its header when the next one is encoded', (t) => {
  const encoded = samples.map((record) => encodeRecord(record));
  encodeRecord({
    type: 'identity',
    cluster: 'another',
    node: 'another',
    incarnation: 'f'.repeat(32),
    secret: 'f'.repeat(32),
  });
  t.deepEqual(
    encoded.map((record) => decodeRecord(joined(record))),
    samples,
  );
});

test('encodeRecord: reports which rounds the record refers to', (t) => {
  const roundsOf = (record: DurableRecord) => encodeRecord(record).rounds;
  t.deepEqual(roundsOf({ type: 'accept', number: pinnedNumber, from: 7, entries: [hello, hello] }), { from: 7, to: 8 });
  const entries = [5, 3].map((round) => ({ round, number: pinnedNumber, entry: hello }));
  t.deepEqual(roundsOf({ type: 'commit', number: pinnedNumber, from: 7, to: 9 }), { from: 7, to: 9 });
  t.deepEqual(roundsOf({ type: 'entries', entries }), { from: 3, to: 5 });
  t.is(roundsOf({ type: 'promise', number: pinnedNumber }), undefined);
});
