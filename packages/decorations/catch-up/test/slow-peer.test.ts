// Goal: a node leaves a peer that is much slower than another one, and only then. Method: a real fetcher on a virtual clock. Each peer
// sends one chunk after another, at its own pace.

import type { NodeInfo } from '@paxakos/core';
import type { InternalHost } from '@paxakos/core/internal';
import { TestClock } from '@paxakos/testing';
import test from 'ava';
import type { CatchUpMessage } from '../src/catch-up-message.ts';
import { KnownPeers } from '../src/known-peers.ts';
import { Mailbox } from '../src/mailbox.ts';
import { SnapshotFetcher } from '../src/snapshot-fetcher.ts';

const chunks = 1_000;

/** Peer `a` has the later round, so it is asked first. Resolves to the peers whose snapshots were begun, and the number of chunks sent. */
async function fetchFrom(chunkMsOf: (peer: string, sent: number, serving: string | undefined) => number, thawMs = 0) {
  const time = new TestClock();
  const clock = time.view();
  const { signal } = new AbortController();
  const mailbox = new Mailbox(clock, signal);
  const peers: string[] = [];
  const [sent, busyUntil] = [
    { a: 0, b: 0 },
    { a: 0, b: 0 },
  ];
  const serve = (id: 'a' | 'b', message: CatchUpMessage): void => {
    const name = { round: id === 'a' ? 9 : 8, length: chunks * 1_024, high: 1, low: 2 };
    const answer = (reply: CatchUpMessage, ms = 1) =>
      clock.after(ms, () => mailbox.put({ sender: { id }, message: reply }));
    if (message.type === 'find') answer({ type: 'have', nonce: message.nonce, round: name.round, held: undefined });
    if (message.type === 'open') answer({ type: 'opened', nonce: message.nonce, name, chunkBytes: 1_024 });
    for (const index of message.type === 'want' ? message.indexes : []) {
      busyUntil[id] = Math.max(busyUntil[id], clock.now()) + chunkMsOf(id, sent[id]++, peers.at(-1));
      answer({ type: 'chunk', name, index, bytes: new Uint8Array(1_024) }, busyUntil[id] - clock.now());
    }
  };
  const node = {
    id: 'c',
    round: 0,
    members: { all: [{ id: 'a' }, { id: 'b' }] },
    async installSnapshot(snapshot: AsyncIterable<Uint8Array>) {
      for await (const _ of snapshot)
        if (thawMs > 0) await new Promise<void>((resolve) => clock.after(thawMs, resolve));
    },
  };
  const fetcher = new SnapshotFetcher({
    host: { node, clock, signal, random: () => 0.5 } as unknown as InternalHost,
    mailbox,
    knownPeers: new KnownPeers(node as never),
    chunksInFlightMax: 16,
    answerMs: () => 1_000,
    neededRound: () => 1,
    send(to: readonly NodeInfo[], message) {
      for (const { id } of to) serve(id as 'a', message);
    },
    onProgress: (progress) => progress && progress.peer !== peers.at(-1) && peers.push(progress.peer),
  });
  return { isInstalled: await time.run(fetcher.attempt(), 3_600_000), peers, sent };
}

test('a node leaves a peer that is much slower than another one, or has become so', async (t) => {
  for (const slowFrom of [0, 500]) {
    const result = await fetchFrom((peer, sent) => (peer === 'a' && sent >= slowFrom ? 800 : 1));
    t.like(result, { isInstalled: true, peers: ['a', 'b'] });
    t.true(result.sent.a < slowFrom + 50, `${result.sent.a}`);
  }
});

test('a node keeps its progress if the other peer is little faster, or if its own thaw is slow', async (t) => {
  for (const { isInstalled, peers, sent } of [
    await fetchFrom(() => 800),
    await fetchFrom((_, sent) => (sent === 100 ? 1_500 : 800)),
    await fetchFrom((peer) => (peer === 'a' ? 100 : 50)),
    await fetchFrom((peer, sent) => (peer === 'a' && sent > 900 ? 200 : 20)),
    await fetchFrom(() => 1, 100),
  ]) {
    t.deepEqual([isInstalled, peers], [true, ['a']]);
    t.true(sent.a + sent.b < chunks * 1.25, JSON.stringify(sent));
  }
});

test('a transfer ends even if the peer that serves it is always the slow one', async (t) => {
  const { isInstalled, peers } = await fetchFrom((peer, _, serving) => (peer === serving ? 50 : 1));
  t.true(isInstalled);
  t.true(peers.length <= 5, peers.join());
});

test('a quick transfer asks no other peer for a chunk', async (t) => {
  t.deepEqual((await fetchFrom(() => 10)).sent, { a: chunks, b: 0 });
});
