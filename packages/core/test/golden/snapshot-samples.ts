import { encodeUtf8 } from '../../src/bytes/utf8.ts';
import type { SnapshotImage } from '../../src/protocol/index.ts';
import { hello, incarnation, number } from '../communicator/samples.ts';

/** A snapshot in which every optional field has a value, except `greatest`. */
export const snapshotSample: SnapshotImage = {
  cluster: 'test',
  node: 'a',
  incarnation,
  secret: 'ab'.repeat(16),
  round: 300,
  final: true,
  version: 2,
  founding: { members: [{ id: 'a' }], concurrency: 4, incarnations: [['a', incarnation]] },
  facts: {
    members: [
      { id: 'a', address: 'x' },
      { id: 'b', votes: false },
    ],
    concurrency: 1_024,
    nodes: [
      ['a', { since: 0, incarnation }],
      ['b', { since: 7, incarnation: undefined }],
    ],
    reach: Number.MAX_SAFE_INTEGER - 1,
    epochs: [{ from: 301, members: [{ id: 'a', address: 'x' }], incarnations: new Map([['a', incarnation]]) }],
  },
  participation: { type: 'partiallyActive', from: 310 },
  promised: number,
  greatest: undefined,
  accepted: [{ round: 301, number, entry: hello }],
  committed: [
    { round: 301, number, entry: hello },
    { round: 303, number, entry: hello },
  ],
};

/** The encoded state of the samples. */
export const stateSample: readonly Uint8Array[] = [encodeUtf8('{"value":7}'), encodeUtf8('[1,2]')];

/** Sample snapshots. They must never change, because golden.test.ts compares their bytes with those of earlier releases. */
export const snapshotSamples: Readonly<Record<string, SnapshotImage>> = {
  'partially active': snapshotSample,
  'migrated, in format version 2': { ...snapshotSample, isMigrated: true },
  active: { ...snapshotSample, final: false, participation: { type: 'active' }, greatest: number, committed: [] },
  passive: { ...snapshotSample, participation: { type: 'passive' }, promised: undefined, accepted: [] },
};
