// Goal: a fetcher works correctly even if its node catches up while the fetcher gets a snapshot. Method: a real fetcher. The test
// takes the roles of its node and of a peer.

import type { NodeInfo, RoundNum, SnapshotSource } from '@paxakos/core';
import { SnapshotError } from '@paxakos/core';
import type { InternalHost } from '@paxakos/core/internal';
import test from 'ava';
import type { CatchUpMessage, SnapshotName } from '../src/catch-up-message.ts';
import { KnownPeers } from '../src/known-peers.ts';
import { Mailbox } from '../src/mailbox.ts';
import { SnapshotFetcher } from '../src/snapshot-fetcher.ts';

const peer: NodeInfo = { id: 'a' };
const name: SnapshotName = { round: 473, length: 3_000, high: 1, low: 2 };

/** A node that lags, and a peer that serves the snapshot `name`. `onWant` is called for each requested chunk. */
function fetcherOf(onWant: (index: number) => void, install: (snapshot: SnapshotSource) => Promise<void>) {
  const node = {
    id: 'b',
    round: 400,
    status: 'lagging',
    leader: 'a',
    members: { all: [peer] },
    installSnapshot: install,
  };
  const clock = { now: () => 0, after: () => () => {} };
  const errors: unknown[] = [];
  const { signal } = new AbortController();
  const mailbox = new Mailbox(clock, signal);
  const host = {
    node,
    clock,
    signal,
    random: () => 0.5,
    reportError: (_: string, error: unknown) => errors.push(error),
  };
  const needed: { round: RoundNum | undefined } = { round: 450 };
  const answer = (message: CatchUpMessage): void => mailbox.put({ sender: peer, message });
  const send = (_: readonly NodeInfo[], message: CatchUpMessage): void => {
    if (message.type === 'find') answer({ type: 'have', nonce: message.nonce, round: 473, held: undefined });
    if (message.type === 'open') answer({ type: 'opened', nonce: message.nonce, name, chunkBytes: 1_024 });
    if (message.type !== 'want') return;
    for (const index of message.indexes) {
      onWant(index);
      answer({ type: 'chunk', name, index, bytes: new Uint8Array(Math.min(1_024, 3_000 - index * 1_024)) });
    }
  };
  const fetcher = new SnapshotFetcher({
    host: host as unknown as InternalHost,
    mailbox,
    knownPeers: new KnownPeers(node as never),
    chunksInFlightMax: 2,
    answerMs: () => 100,
    neededRound: () => needed.round,
    send,
    onProgress: () => {},
  });
  return { fetcher, node, needed, errors };
}

test('SnapshotFetcher: installs a snapshot that is ahead of the node', async (t) => {
  let installed = 0;
  const { fetcher, errors } = fetcherOf(
    () => {},
    async (snapshot) => {
      for await (const chunk of snapshot as AsyncIterable<Uint8Array>) installed += chunk.length;
    },
  );
  t.true(await fetcher.attempt());
  t.deepEqual([installed, errors], [3_000, []]);
});

test('SnapshotFetcher: drops a snapshot, without an error, if the node gets ahead of it during the transfer', async (t) => {
  const { fetcher, node, needed, errors } = fetcherOf(
    (index) => {
      if (index < 2) return;
      node.round = 483;
      needed.round = 490;
    },
    async (snapshot) => {
      for await (const _ of snapshot as AsyncIterable<Uint8Array>);
      t.fail('the snapshot is useless');
    },
  );
  t.false(await fetcher.attempt());
  t.deepEqual(errors, []);
});

test('SnapshotFetcher: reports no error if the node gets ahead of the snapshot during the installation', async (t) => {
  const { fetcher, node, needed, errors } = fetcherOf(
    () => {},
    async () => {
      node.round = 483;
      needed.round = 490;
      throw new SnapshotError('the snapshot is at round 473, but this node is already at round 483');
    },
  );
  t.false(await fetcher.attempt());
  t.deepEqual(errors, []);
});

test('SnapshotFetcher: reports a snapshot that cannot be installed', async (t) => {
  const { fetcher, errors } = fetcherOf(
    () => {},
    async () => {
      throw new SnapshotError('it is damaged');
    },
  );
  t.false(await fetcher.attempt());
  t.like(errors, [{ code: 'PAXAKOS_SNAPSHOT' }]);
});
