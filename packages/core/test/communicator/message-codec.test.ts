// A decoded message equals the original one, and the decoder accepts only complete, valid messages.
import test from 'ava';
import * as fc from 'fast-check';
import { ByteReader, MalformedError } from '../../src/bytes/byte-reader.ts';
import { ByteWriter, itemsMax } from '../../src/bytes/byte-writer.ts';
import type { Message } from '../../src/contracts/index.ts';
import { members } from '../../src/formats/members.ts';
import { decodeMessage, encodeMessage } from '../../src/formats/message.ts';
import { entries, proposals } from '../../src/formats/proposals.ts';
import { message, messages } from './arbitraries.ts';
import { hello, incarnation, number, samples } from './samples.ts';

const reader = new ByteReader();

function encode(message: Message): Uint8Array {
  const writer = new ByteWriter();
  encodeMessage(writer, message);
  return writer.copy();
}

function decode(bytes: Uint8Array): Message | 'refused' {
  reader.open(bytes);
  try {
    return decodeMessage(reader);
  } catch (error) {
    if (error instanceof MalformedError) return 'refused';
    throw error;
  }
}

/** Returns true if the decoder refuses the bytes, or if the decoded message can be encoded again. Otherwise, throws. */
function isSound(bytes: Uint8Array): boolean {
  const decoded = decode(bytes);
  if (decoded !== 'refused') encode(decoded);
  return true;
}

const types = Object.keys(messages) as Message['type'][];

for (const type of types) {
  test(`a message of type ${type} round-trips`, async (t) => {
    await fc.assert(
      fc.property(
        messages[type] as fc.Arbitrary<Message>,
        (message) => t.deepEqual(decode(encode(message)), message) !== false,
      ),
    );
  });

  test(`H67: a truncated or overlong message of type ${type} is refused`, (t) => {
    const bytes = encode(samples[type]);
    for (let length = 0; length < bytes.length; length++) t.is(decode(bytes.slice(0, length)), 'refused');
    t.is(decode(Uint8Array.of(...bytes, 0)), 'refused');
  });
}

test('H67: a message with flipped bits is refused or decodes to a valid message', async (t) => {
  const flips = fc.array(fc.tuple(fc.nat(), fc.integer({ min: 1, max: 255 })), { minLength: 1, maxLength: 4 });
  await fc.assert(
    fc.property(message, flips, (message, flips) => {
      const bytes = encode(message);
      for (const [at, bits] of flips) bytes[at % bytes.length] = (bytes[at % bytes.length] as number) ^ bits;
      return isSound(bytes);
    }),
    { numRuns: 2_000 },
  );
  t.pass();
});

test('H67: random bytes are refused or decode to a valid message', async (t) => {
  const garbage = fc.tuple(fc.integer({ min: 0, max: 20 }), fc.uint8Array({ maxLength: 200 }));
  await fc.assert(
    fc.property(garbage, ([type, bytes]) => isSound(Uint8Array.of(type, ...bytes))),
    { numRuns: 5_000 },
  );
  t.pass();
});

test('H67: a length that exceeds the remaining bytes is refused before memory is allocated for it', (t) => {
  const huge = [0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0x0f];
  const head = encode({ type: 'commit', number, from: 1, ids: [hello.id] }).slice(0, -6);
  const before = process.memoryUsage();
  t.is(decode(Uint8Array.of(...head, ...huge)), 'refused');
  t.is(decode(Uint8Array.of(...head, 1, ...huge)), 'refused');
  t.is(decode(Uint8Array.of(15, ...huge)), 'refused');
  t.is(decode(Uint8Array.of(14, ...new Uint8Array(16), ...huge)), 'refused');
  t.is(decode(Uint8Array.of(10, ...huge)), 'refused');
  t.is(decode(Uint8Array.of(17, ...huge)), 'refused');
  const after = process.memoryUsage();
  t.true(after.rss + after.arrayBuffers - before.rss - before.arrayBuffers < 64 * 1_024 * 1_024);
});

test('H67: runs of proposals are refused if together they have too many entries', (t) => {
  const read = (...lengths: number[]) => {
    const writer = new ByteWriter();
    writer.count(lengths.length);
    for (const [at, length] of lengths.entries()) {
      writer.number(number);
      writer.round(1 + at * itemsMax);
      entries.write(writer, Array(length).fill(hello));
    }
    return proposals.read(new ByteReader(writer.view()));
  };
  t.is(read(itemsMax - 1, 1).length, itemsMax);
  t.throws(() => read(itemsMax - 1, 2), { instanceOf: MalformedError, message: /too long/ });
});

test('members: a list with the same member twice is refused', (t) => {
  const writer = new ByteWriter();
  members.write(writer, [{ id: 'a' }, { id: 'b' }, { id: 'a', votes: false }]);
  t.throws(() => members.read(new ByteReader(writer.view())), { instanceOf: MalformedError, message: /twice/ });
});

test('H63: the encoder and the decoder refuse a run that extends past the last possible round', (t) => {
  const last = Number.MAX_SAFE_INTEGER;
  const fits: Message = { type: 'propose', number, from: last - 1, entries: [hello, hello] };
  t.deepEqual(decode(encode(fits)), fits);
  t.throws(() => encode({ ...fits, from: last }), { instanceOf: MalformedError });
  const bytes = encode(fits);
  const shifted = encode({ ...fits, from: last, entries: [hello] });
  // Both messages encode their first round in the same number of bytes, so these bytes can be swapped.
  const from = shifted.slice(0, 1 + 2 + 2 + 16 + 8);
  t.is(decode(Uint8Array.of(...from, ...bytes.slice(from.length))), 'refused');
});

test('encodeMessage: throws if a field is invalid', (t) => {
  const bad: Message[] = [
    { type: 'prepare', number, from: 0 },
    { type: 'prepare', number, from: 1.5 },
    { type: 'prepare', number, from: 2 ** 53 },
    { type: 'prepare', number: { ...number, counter: -1 }, from: 1 },
    { type: 'prepare', number: { ...number, node: '' }, from: 1 },
    { type: 'prepare', number: { ...number, node: 'é'.repeat(128) }, from: 1 },
    { type: 'prepare', number: { ...number, life: incarnation.toUpperCase() }, from: 1 },
    { type: 'prepare', number: { ...number, life: incarnation.slice(1) }, from: 1 },
    { type: 'propose', number, from: 1, entries: [] },
    { type: 'commit', number, from: 1, ids: [] },
    { type: 'fetch', from: 2, to: 1 },
    { type: 'acceptance', number, incarnation, from: 2, to: 1, committed: 0, data: [] },
  ];
  for (const message of bad) t.throws(() => encode(message), undefined, JSON.stringify(message));
});

test('decodeMessage: refuses a promise or an acceptance with data about rounds that it does not cover', (t) => {
  const { promise, acceptance } = samples;
  t.is(decode(encode({ ...promise, from: 6 })), 'refused');
  t.is(decode(encode({ ...promise, through: 9 })), 'refused');
  t.is(decode(encode({ ...acceptance, to: 10 })), 'refused');
});

test('decodeMessage: refuses a message with an entry of an unknown version or kind', (t) => {
  const at = encode(samples.propose).indexOf(hello.bytes.length, 20) + 1;
  for (const [offset, value] of [
    [0, 2],
    [1, 4],
    [2, 200],
  ] as const) {
    const bytes = encode(samples.propose);
    bytes[at + offset] = value;
    t.is(decode(bytes), 'refused');
  }
});

test('H62: decoded entries share the bytes of their message', (t) => {
  const bytes = encode(samples.propose);
  const decoded = decode(bytes) as typeof samples.propose;
  t.true(decoded.entries.every((entry) => entry.bytes.buffer === bytes.buffer && entry.id.buffer === bytes.buffer));
});

test('P10: coordination numbers that differ only in their counter, node or life are decoded as different numbers', (t) => {
  const other = 'f'.repeat(32);
  for (const part of [{}, { life: other }, { node: 'b' }, { counter: 301 }, { counter: 300 + 64 }, {}]) {
    const message: Message = { type: 'inquire', number: { ...number, ...part }, round: 1 };
    t.deepEqual(decode(encode(message)), message);
  }
});

test('equal coordination numbers are decoded into the same object', (t) => {
  const first = decode(encode(samples.prepare)) as typeof samples.prepare;
  decode(encode(samples.converged));
  const second = decode(encode(samples.inquire)) as typeof samples.inquire;
  t.is(first.number, second.number);
});
