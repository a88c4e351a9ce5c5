// Goal: a peer gets a snapshot even if many peers that are now dead have asked for one before. Method: a provider without a node.
// The test takes the role of peers that come and go.

import { SnapshotError, StoppedError, StorageError, type StoredSnapshot } from '@paxakos/core';
import type { InternalHost } from '@paxakos/core/internal';
import { flushMicrotasks, TestClock } from '@paxakos/testing';
import test from 'ava';
import type { CatchUpMessage, SnapshotName } from '../src/catch-up-message.ts';
import { SnapshotProvider } from '../src/snapshot-provider.ts';

/** Returns a stored snapshot of 10 bytes. */
function storedAt(round: number): StoredSnapshot {
  async function* read(): AsyncGenerator<Uint8Array> {
    yield new Uint8Array(10);
  }
  return { round, bytesLength: 10, read, close: async () => {} };
}

interface TestProvider {
  readonly provider: SnapshotProvider;
  readonly clock: TestClock;
  readonly node: { round: number };
  /** The number of snapshots that were opened, and the function that opens them. */
  readonly source: { opened: number; open(atLeast: number): Promise<StoredSnapshot> };
  /** The errors that were reported as `hookError` events. */
  readonly reported: readonly unknown[];
  /** Returns the messages that were sent since the last call. */
  readonly said: () => readonly CatchUpMessage[];
  readonly open: (id: string, atLeast: number, resume?: SnapshotName) => Promise<void>;
}

function testProvider(): TestProvider {
  const clock = new TestClock();
  const node = { status: 'following', round: 5, members: { all: [] } };
  const source = {
    opened: 0,
    open: async (_atLeast: number): Promise<StoredSnapshot> => {
      source.opened += 1;
      return storedAt(node.round);
    },
  };
  const openSnapshot = (atLeast: number): Promise<StoredSnapshot> => source.open(atLeast);
  const reported: unknown[] = [];
  const reportError = (_: string, error: unknown): void => void reported.push(error);
  const host = { clock: clock.view(), node, openSnapshot, signal: new AbortController().signal, reportError };
  const sent: CatchUpMessage[] = [];
  const provider = new SnapshotProvider({
    host: host as unknown as InternalHost,
    chunkBytes: 1_024,
    snapshotEveryMs: () => 5_000,
    holdMs: () => 60_000,
    send: (_, message) => sent.push(message),
  });
  const open = async (id: string, atLeast: number, resume?: SnapshotName): Promise<void> => {
    provider.open({ id }, { type: 'open', nonce: 1, atLeast, resume });
    await flushMicrotasks();
  };
  return { provider, clock, node, source, reported, said: () => sent.splice(0), open };
}

test('SnapshotProvider: takes a snapshot for a new peer even if dead peers have filled the waiting list', async (t) => {
  const { provider, clock, source, reported, said, open } = testProvider();
  // The first snapshot is not served, and the next one is not due yet.
  let verdict = false;
  provider.vets.push(() => verdict);
  await open('first', 5);
  t.deepEqual(
    said().map(({ type }) => type),
    ['pending', 'none'],
  );
  for (let peer = 0; peer < 32; peer += 1) await open(`gone ${peer}`, 5);
  t.is(source.opened, 1);
  verdict = true;
  await clock.pass(6_000);
  said();
  await open('late', 5);
  t.is(said()[0]?.type, 'none');
  await open('late', 5);
  t.is(said()[0]?.type, 'opened');
  t.is(source.opened, 2);
  t.deepEqual(reported, []);
  provider.dropAll();
});

test('SnapshotProvider: takes a new snapshot if the peer needs a later one than before', async (t) => {
  const { provider, clock, node, said, open } = testProvider();
  await open('b', 5);
  const [, first] = said();
  if (first?.type !== 'opened') return t.fail();
  await clock.pass(10_000);
  await open('b', 5, first.name);
  t.deepEqual(said(), [first], 'the peer can continue with the same snapshot');
  node.round = 9;
  await clock.pass(10_000);
  await open('b', 9, first.name);
  t.deepEqual(
    said().map((message) => (message.type === 'opened' ? message.name.round : message.type)),
    ['pending', 9],
  );
  provider.dropAll();
});

test('SnapshotProvider: reports every error that a check throws, but reports nothing if the state is behind the log', async (t) => {
  const { provider, clock, source, reported, open } = testProvider();
  const errors = [new Error('plain'), new StoppedError('the database'), new SnapshotError('the check broke')];
  provider.vets.push(() => {
    throw errors[source.opened - 1];
  });
  for (const _ of errors) {
    await open('b', 5);
    await clock.pass(6_000);
  }
  t.deepEqual(reported, errors);
  source.open = () => Promise.reject(new SnapshotError('the state is behind the log'));
  await open('b', 5);
  t.is(reported.length, errors.length);
  provider.dropAll();
});

test('SnapshotProvider: reports a damaged snapshot, and prepares a later one for the next request', async (t) => {
  const { provider, clock, source, reported, said, open } = testProvider();
  const damage = new Error('the checksum is wrong');
  const asked: number[] = [];
  let isDamaged = false;
  async function* read(): AsyncGenerator<Uint8Array> {
    if (isDamaged) throw damage;
    yield new Uint8Array(10);
  }
  source.open = async (atLeast) => {
    asked.push(atLeast);
    return { ...storedAt(5), read };
  };
  await open('b', 5);
  const opened = said().find((message) => message.type === 'opened');
  if (opened?.type !== 'opened') return t.fail();
  isDamaged = true;
  provider.want({ id: 'b' }, { type: 'want', name: opened.name, indexes: [0] });
  await flushMicrotasks();
  t.deepEqual(reported, [damage]);
  isDamaged = false;
  await clock.pass(6_000);
  await open('b', 5);
  t.deepEqual(asked, [5, 6]);
  return provider.dropAll();
});

test('H126 SnapshotProvider: reports no fault for a shortage of the storage, and serves the same snapshot afterwards', async (t) => {
  const { provider, clock, source, reported, said, open } = testProvider();
  const shortage = new StorageError('PAXAKOS_STORAGE_FAILED', 'EMFILE', { isTransient: true });
  let isShort = true;
  async function* read(): AsyncGenerator<Uint8Array> {
    if (isShort) throw shortage;
    yield new Uint8Array(10);
  }
  source.open = async () => ({ ...storedAt(5), read });
  await open('peer', 5);
  t.is(said().at(-1)?.type, 'none');
  isShort = false;
  await clock.pass(5_000);
  await open('peer', 5);
  const { name } = said().at(-1) as { readonly name: SnapshotName };
  const answers: string[][] = [];
  for (isShort of [true, false]) {
    provider.want({ id: 'peer' }, { type: 'want', name, indexes: [0] });
    await clock.pass(10);
    answers.push(said().map(({ type }) => type));
  }
  t.deepEqual(answers, [[], ['chunk']]);
  t.deepEqual(reported, []);
});
