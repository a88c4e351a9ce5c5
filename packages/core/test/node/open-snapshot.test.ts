// `openSnapshot` either decodes a whole snapshot correctly, or refuses it, because a node must never install a wrong state.
import test from 'ava';
import * as fc from 'fast-check';
import { encodeUtf8 } from '../../src/bytes/utf8.ts';
import type { Proposal } from '../../src/contracts/index.ts';
import { makeEntry } from '../../src/formats/entry.ts';
import { decodeImage, encodeSnapshot, openSnapshot } from '../../src/formats/snapshot.ts';
import { encodeSections, SectionReader, snapshotCodecVersion } from '../../src/formats/snapshot-sections.ts';
import type { SnapshotImage } from '../../src/protocol/index.ts';
import {
  bytes,
  committed,
  concurrency,
  fact,
  founding,
  incarnation,
  incarnations,
  members,
  node,
  nodeId,
  number,
  proposals,
  round,
} from '../communicator/arbitraries.ts';
import { number as pinnedNumber } from '../communicator/samples.ts';
import { stateSample as parts, snapshotSample as pinned } from '../golden/snapshot-samples.ts';

/** Returns the last proposal of each round, in order. */
function ordered(list: readonly Proposal[]): readonly Proposal[] {
  return [...new Map(list.map((proposal) => [proposal.round, proposal])).values()].sort((a, b) => a.round - b.round);
}

const facts: fc.Arbitrary<SnapshotImage> = fc.record({
  cluster: fc.string({ maxLength: 60 }),
  node: nodeId,
  incarnation,
  secret: incarnation,
  round: committed,
  founding,
  final: fc.boolean(),
  version: round,
  facts: fc.record({
    members,
    concurrency,
    nodes: fc.array(fc.tuple(nodeId, fact), { maxLength: 4 }),
    reach: committed,
    epochs: fc.array(
      fc.record({
        from: round,
        members: fc.array(node, { maxLength: 3 }),
        incarnations: incarnations.map((pairs) => new Map(pairs)),
      }),
      { maxLength: 3 },
    ),
  }),
  participation: fc.oneof(
    fc.constant({ type: 'passive' as const }),
    fc.constant({ type: 'active' as const }),
    round.map((from) => ({ type: 'partiallyActive' as const, from })),
  ),
  promised: fc.option(number, { nil: undefined }),
  greatest: fc.option(number, { nil: undefined }),
  accepted: proposals.map(ordered),
  committed: proposals,
});

/** Generates snapshots. Their committed entries are some of the accepted proposals, plus other entries. */
const image = facts.map((fields) => {
  const accepted = fields.accepted.filter(({ round }) => round % 2 === 0);
  return { ...fields, committed: ordered([...fields.committed, ...accepted]) };
});

function bytesOf(image: SnapshotImage, state: readonly Uint8Array[] = parts): Uint8Array {
  return new Uint8Array(Buffer.concat([...encodeSnapshot(image, state)]));
}

/** Reads a whole snapshot, which arrives in chunks of `chunkBytes` bytes. */
async function read(bytes: Uint8Array, chunkBytes = bytes.length): Promise<readonly [SnapshotImage, Uint8Array[]]> {
  const chunks: Uint8Array[] = [];
  for (let at = 0; at < bytes.length; at += chunkBytes) chunks.push(bytes.subarray(at, at + chunkBytes));
  const opened = await openSnapshot(chunks);
  const state: Uint8Array[] = [];
  for await (const part of opened.parts) state.push(part.slice());
  return [opened.image, state];
}

const isRefused = { code: 'PAXAKOS_SNAPSHOT' };

test('a snapshot round-trips in chunks of any size', async (t) => {
  const state = fc.array(bytes, { minLength: 1, maxLength: 4 });
  await fc.assert(
    fc.property(image, state, fc.integer({ min: 1, max: 200 }), async (image, state, chunkBytes) => {
      const encoded = bytesOf(image, state);
      t.deepEqual(await read(encoded, chunkBytes), [image, state]);
      t.deepEqual(decodeImage(encoded), image);
    }),
  );
});

test('H39: openSnapshot: refuses a snapshot that is truncated, has a flipped bit, or lacks or repeats a part', async (t) => {
  const bytes = bytesOf(pinned);
  for (let length = 0; length < bytes.length; length++)
    await t.throwsAsync(read(bytes.slice(0, length), 50), isRefused);
  for (let bit = 0; bit < bytes.length * 8; bit++) {
    const flipped = bytes.slice();
    flipped[bit >> 3] = (flipped[bit >> 3] as number) ^ (1 << (bit & 7));
    await t.throwsAsync(read(flipped), isRefused);
  }
  await t.throwsAsync(read(Uint8Array.of(...bytes, 0)), isRefused);
  const chunks = [...encodeSnapshot(pinned, parts)];
  // Each part of a snapshot consists of two chunks: its header and its bytes. An end marker follows the last part.
  for (const wrong of [chunks.toSpliced(-5, 2), chunks.toSpliced(-3, 0, ...chunks.slice(-5, -3))])
    await t.throwsAsync(read(Buffer.concat(wrong)), isRefused);
});

test('H41: openSnapshot: reports a snapshot with a different version instead of misreading it', async (t) => {
  const bytes = bytesOf(pinned);
  bytes[4] = snapshotCodecVersion + 1;
  await t.throwsAsync(read(bytes), { ...isRefused, message: /version 3.*reads versions 1 to 2/ });
});

test('openSnapshot: refuses a snapshot with malformed content, even if its checksums are correct', async (t) => {
  const [start, , content] = [...encodeSnapshot({ ...pinned, participation: { type: 'active' } }, parts)];
  if (start === undefined || content === undefined) return t.fail();
  await fc.assert(
    fc.property(fc.nat({ max: content.length - 1 }), fc.integer({ min: 1, max: 255 }), async (at, bits) => {
      const changed = content.slice();
      changed[at] = (changed[at] as number) ^ bits;
      const sections = encodeSections([
        { type: 'image', bytes: changed },
        ...parts.map((part) => ({ type: 'state', bytes: part }) as const),
      ]);
      try {
        await read(Buffer.concat([...sections]));
      } catch (error) {
        return (error as { code?: string }).code === 'PAXAKOS_SNAPSHOT';
      }
      return true;
    }),
    { numRuns: 2_000 },
  );
  return t.pass();
});

test('openSnapshot: refuses a damaged length before it reads the state, and does not copy the state', async (t) => {
  const large = new Uint8Array(3_000_000).fill(7);
  const bytes = bytesOf(pinned, [large]);
  const opened = await openSnapshot(bytes);
  for await (const part of opened.parts) t.is(part.buffer, bytes.buffer);
  // Damage the length of the state. It is in the header of the state, before the state itself and the end marker.
  const at = bytes.length - large.length - 13 - 12 + 3;
  bytes[at] = (bytes[at] as number) ^ 0x40;
  let read = 0;
  const chunks = function* (): Generator<Uint8Array> {
    for (; read < bytes.length; read += 1_000) yield bytes.subarray(read, read + 1_000);
  };
  await t.throwsAsync(openSnapshot(chunks()), { ...isRefused, message: /damaged/ });
  t.true(read < 2_000, 'the snapshot is refused before its state arrives');
});

test('openSnapshot: closes its source if the caller refuses the snapshot', async (t) => {
  let ended = 0;
  const source = async function* (): AsyncGenerator<Uint8Array> {
    try {
      yield* encodeSnapshot(pinned, parts);
    } finally {
      ended += 1;
    }
  };
  const error = new Error('snapshot refused');
  const refuse = (): void => {
    throw error;
  };
  t.is(await t.throwsAsync(openSnapshot(source(), refuse)), error);
  t.is(ended, 1);
});

test('encodeSnapshot: distributes large entries over several sections', (t) => {
  const entry = makeEntry('application', encodeUtf8('id'), new Uint8Array(40_000));
  const proposals = [1, 2, 3, 4].map((at) => ({ round: 300 + at, number: pinnedNumber, entry }));
  const image = { ...pinned, accepted: proposals, committed: proposals.slice(1) };
  const chunks = [...encodeSnapshot(image, parts)];
  t.true(chunks.every(({ length }) => length < 70_000));
  t.deepEqual(decodeImage(new Uint8Array(Buffer.concat(chunks))), image);
});

test('decodeImage: refuses a snapshot that calls a round committed but lacks its entry', (t) => {
  const reader = new SectionReader();
  for (const chunk of encodeSnapshot({ ...pinned, committed: pinned.accepted }, parts)) reader.add(chunk);
  const sections = [];
  for (let section = reader.next(); section !== undefined; section = reader.next()) sections.push(section);
  const rest = sections.filter(({ type }) => type !== 'accepted' && type !== 'end');
  t.throws(() => decodeImage(Buffer.concat([...encodeSections(rest)])), { message: /a committed entry is missing/ });
});
