// Goal: while nothing is appended, nodes with the default features write nothing to disk and send few messages, but still replace a
// dead leader quickly. Method: run complete nodes on a virtual clock and an in-memory network, and count their writes and messages.
import type { Storage } from '@paxakos/core';
import { volatileStorage } from '@paxakos/core/memory';
import { add, DecoratedCluster, type DecoratedNode, TestDisk } from '@paxakos/testing';
import test from 'ava';
import { type Apis, decorate } from '../preset-features.ts';

const minuteMs = 60_000;

/** Wraps a storage, and calls `onWrite` for each write. */
function watched(inner: Storage, onWrite: () => void): Storage {
  return {
    get retainedFrom() {
      return inner.retainedFrom;
    },
    open: () => inner.open(),
    append(records) {
      onWrite();
      return inner.append(records);
    },
    saveSnapshot(snapshot) {
      onWrite();
      return inner.saveSnapshot(snapshot);
    },
    openSnapshot: () => inner.openSnapshot(),
    read: (rounds) => inner.read(rounds),
    close: () => inner.close(),
  };
}

const leaderOf = (nodes: DecoratedCluster<Apis>): DecoratedNode<Apis> | undefined =>
  nodes.nodes.find(({ status }) => status === 'leading');

for (const size of [2, 3, 5])
  test(`H88: ${size} idle nodes write nothing for ten minutes, and each broadcasts only once a second`, async (t) => {
    const ids = ['a', 'b', 'c', 'd', 'e'].slice(0, size);
    const nodes = new DecoratedCluster<Apis>({ ids, decorate });
    nodes.network.setAll({ delayMs: 1, jitterMs: 2 });
    const writes = new Map(ids.map((id) => [id, 0]));
    const onWrite = (id: string) => () => writes.set(id, (writes.get(id) as number) + 1);
    await Promise.all(ids.map((id) => nodes.start(id, { storage: watched(volatileStorage(), onWrite(id)) })));
    await nodes.append('a', add());
    // `verify` still compares the states once after this entry.
    await nodes.clock.pass(5 * minuteMs);
    const look = () =>
      nodes.nodes.map(({ id, ensureLeadership, heartbeats, round, status, trackLeadership, verify }) => ({
        state: [id, round, status, trackLeadership.strict.leader, verify.lastConfirmed, writes.get(id)],
        calm: [heartbeats.isCutOff, ensureLeadership.attempts],
      }));
    const before = look();
    const frames = new Map(nodes.frames);
    const broadcasts = new Map(nodes.broadcasts);
    await nodes.clock.pass(10 * minuteMs);
    t.deepEqual(look(), before);
    const { id: leader } = leaderOf(nodes) as DecoratedNode<Apis>;
    for (const id of ids) {
      const rounds = (nodes.broadcasts.get(id) ?? 0) - (broadcasts.get(id) ?? 0);
      const sent = (nodes.frames.get(id) as number) - (frames.get(id) as number);
      if (size > 2) t.true(rounds <= 601, `${id} has sent ${rounds} broadcasts`);
      // A node also answers the messages of other nodes. A follower answers the leader, and the leader answers everyone.
      const answers = id === leader ? size - 1 : 2;
      t.true(sent <= 601 * (1 + answers), `${id} has sent ${sent} frames`);
      t.true(sent > 1_000, `${id} has sent only ${sent} frames`);
    }
    await nodes.stopAll();
  });

test('H88: a node that restarts in an idle cluster learns who leads, without a new entry', async (t) => {
  const nodes = new DecoratedCluster<Apis>({ decorate });
  const disks = new Map(nodes.ids.map((id) => [id, new TestDisk()]));
  const start = (id: string) => nodes.start(id, { storage: (disks.get(id) as TestDisk).storage() });
  await Promise.all(nodes.ids.map(start));
  await nodes.append('a', add());
  await nodes.clock.pass(5 * minuteMs);
  const { round } = nodes.node('a');
  const { id: leader } = leaderOf(nodes) as DecoratedNode<Apis>;
  const follower = nodes.ids.find((id) => id !== leader) as string;
  nodes.kill(follower);
  disks.get(follower)?.crash();
  await nodes.clock.pass(minuteMs);
  const { trackLeadership } = await start(follower);
  await nodes.clock.until(() => trackLeadership.strict.leader === leader, 2_000);
  t.is(trackLeadership.lax.leader, leader);
  t.is(nodes.node(leader).round, round);
  await nodes.stopAll();
});

test('an idle cluster replaces a dead leader within 1 s, and within 600 ms on average', async (t) => {
  const times: number[] = [];
  for (let seed = 1; seed <= 40; seed += 1) {
    const nodes = new DecoratedCluster<Apis>({ decorate, seed });
    nodes.network.setAll({ delayMs: 1, jitterMs: 2 });
    await nodes.startAll();
    await nodes.append('a', add());
    await nodes.clock.pass(10_000 + nodes.random() * 2_000);
    const { id: leader } = leaderOf(nodes) as DecoratedNode<Apis>;
    const killedAt = nodes.clock.now;
    nodes.kill(leader);
    await nodes.clock.until(() => leaderOf(nodes) !== undefined, 2_000);
    times.push(nodes.clock.now - killedAt);
    await nodes.stopAll();
  }
  const mean = times.reduce((sum, ms) => sum + ms, 0) / times.length;
  t.true(Math.max(...times) < 1_000, `${Math.max(...times)} ms`);
  t.true(mean < 600, `${mean} ms on average`);
});
