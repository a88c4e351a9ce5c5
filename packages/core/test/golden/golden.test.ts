// Goal: a new release can read the entries, messages, frames, records and snapshots of earlier releases (H41). Method: a file for
// each version of the formats contains the expected bytes of some samples. These tests fail if a format has changed.
// PAXAKOS_GOLDEN=update adds new samples to the file, and never changes one. A changed format needs a new version and a new file.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import test from 'ava';
import { ByteReader } from '../../src/bytes/byte-reader.ts';
import { ByteWriter } from '../../src/bytes/byte-writer.ts';
import type { Message } from '../../src/contracts/index.ts';
import type { Entry } from '../../src/contracts/message.ts';
import { entryFrom } from '../../src/formats/entry.ts';
import { decodeMessage, encodeMessage } from '../../src/formats/message.ts';
import { decodeRecord, encodeRecord } from '../../src/formats/record.ts';
import { decodeImage, encodeSnapshot } from '../../src/formats/snapshot.ts';
import type { DurableRecord, SnapshotImage } from '../../src/protocol/index.ts';
import { a, b, openPeer } from '../communicator/fixture.ts';
import { incarnation, number, samples } from '../communicator/samples.ts';
import { entrySamples } from './entry-samples.ts';
import { recordSamples } from './record-samples.ts';
import { snapshotSamples, stateSample } from './snapshot-samples.ts';

// The compiled test runs in build/test/golden, so the path is relative to that folder.
const file = new URL('../../../test/golden/version-1.json', import.meta.url);
const isUpdating = process.env.PAXAKOS_GOLDEN === 'update';

type Golden = Record<string, Record<string, string>>;
const golden = (existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {}) as Golden;

/** Returns the expected bytes of a sample from the file. If PAXAKOS_GOLDEN=update is set, a new sample gets its current bytes. */
function pinned(format: string, name: string, bytes: Uint8Array): string {
  if (isUpdating) golden[format] = { [name]: hexOf(bytes), ...golden[format] };
  return golden[format]?.[name] ?? 'not in the file yet: set PAXAKOS_GOLDEN=update';
}

const hexOf = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');
const bytesOf = (hex: string): Uint8Array => new Uint8Array(Buffer.from(hex, 'hex'));

/** Adds a test for each sample of a format. */
function pin<Value>(
  format: string,
  values: Readonly<Record<string, Value>>,
  encode: (value: Value) => Uint8Array,
  decode: (bytes: Uint8Array) => unknown,
): void {
  for (const [name, value] of Object.entries(values)) {
    test(`H41: the bytes of format version 1 never change: ${format}, ${name}`, (t) => {
      const hex = pinned(format, name, encode(value));
      t.is(hexOf(encode(value)), hex);
      t.deepEqual(decode(bytesOf(hex)), value);
    });
  }
}

const vote = { incarnation, life: 'f0'.repeat(16), number };
const messages: Readonly<Record<string, Message>> = {
  ...samples,
  'repeated proposal': { ...samples.propose, repeated: true },
  'progress with a vote': { ...samples.progress, seen: vote },
  'partial progress with an accepted round': { ...samples.progress, partial: true, seen: { ...vote, accepted: 300 } },
  'commit without a vote': { type: 'commit', number, from: 1, ids: [entrySamples.application?.id as Uint8Array] },
  'founded with an incarnation': { ...samples.founded, receiver: { since: 0, incarnation } },
};

pin<Entry>('entries', entrySamples, ({ bytes }) => bytes, entryFrom);
pin<Message>(
  'messages',
  messages,
  (message) => {
    const writer = new ByteWriter();
    encodeMessage(writer, message);
    return writer.copy();
  },
  (bytes) => decodeMessage(new ByteReader(bytes)),
);
pin<DurableRecord>('records', recordSamples, (record) => Buffer.concat(encodeRecord(record).parts), decodeRecord);
pin<SnapshotImage>(
  'snapshots',
  snapshotSamples,
  (image) => Buffer.concat([...encodeSnapshot(image, stateSample)]),
  decodeImage,
);

for (const [name, cluster] of [
  ['before the founding', undefined],
  ['of a cluster', 'c1'.repeat(16)],
] as const)
  test(`H41: the bytes of format version 1 never change: frame ${name}`, async (t) => {
    const [sender, receiver] = [await openPeer(a), await openPeer(b)];
    if (cluster !== undefined) sender.communicator.setCluster(cluster);
    const [frame] = await sender.framesOf(samples.inquire, samples.fetch);
    const hex = pinned('frames', name, frame as Uint8Array);
    t.is(hexOf(frame as Uint8Array), hex);
    receiver.wire.deliver(bytesOf(hex));
    t.deepEqual(
      receiver.received.map(([, message]) => message),
      [samples.inquire, samples.fetch],
    );
    t.is(receiver.received[0]?.[0].cluster, cluster);
  });

test('H41: the bytes of format version 1 never change: chunks of a long message', async (t) => {
  const [sender, receiver] = [await openPeer(a, {}, 200), await openPeer(b, {}, 200)];
  const long: Message = { type: 'channel', channel: 'long', bytes: new Uint8Array(150).fill(1) };
  const frames = await sender.framesOf(long);
  t.true(frames.length > 1);
  for (const [index, frame] of frames.entries()) {
    const hex = pinned('frames', `chunk ${index + 1}`, frame);
    t.is(hexOf(frame), hex);
    receiver.wire.deliver(bytesOf(hex));
  }
  t.deepEqual(
    receiver.received.map(([, message]) => message),
    [long],
  );
});

/** Returns the properties of an object, sorted by name. */
function sorted<Value>(object: Readonly<Record<string, Value>>): readonly (readonly [string, Value])[] {
  return Object.entries(object).sort(([x], [y]) => (x < y ? -1 : 1));
}

test.after('PAXAKOS_GOLDEN=update: adds the new samples to the file of expected bytes', () => {
  if (!isUpdating) return;
  const formats = sorted(golden).map(([format, names]) => [format, Object.fromEntries(sorted(names))] as const);
  writeFileSync(file, `${JSON.stringify(Object.fromEntries(formats), undefined, 2)}\n`);
});
