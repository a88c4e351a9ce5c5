// Goal: comparing large states does not get in the way of other work (H82). Method: a codec that encodes each state in many parts, and
// advances a virtual clock for each of them.
import { jsonCodec } from '@paxakos/core';
import test from 'ava';
import { startedCluster, type TestCluster } from './test-cluster.ts';
import { add } from './test-state.ts';

const partsCount = 20;
const filling = new Uint8Array(70_000);

interface LargeCluster {
  readonly cluster: TestCluster;
  /** The node that encoded each part, in order. */
  readonly encoded: string[];
}

/** Starts a cluster in which each part of a state takes `partMs` to encode. */
async function largeStates(partMs: number, verify: object): Promise<LargeCluster> {
  const encoded: string[] = [];
  let stall = (_ms: number): void => {};
  const codecOf = (id: string) => ({
    ...jsonCodec,
    *encodeParts(value: unknown) {
      yield jsonCodec.encode(value);
      for (let part = 1; part < partsCount; part += 1) {
        encoded.push(id);
        stall(partMs);
        yield filling;
      }
    },
  });
  const cluster = await startedCluster({ codecOf, verify });
  stall = (ms) => cluster.clock.stall(ms);
  return { cluster, encoded };
}

const isConfirmed = (cluster: TestCluster, round: number) => () =>
  cluster.nodes.every(({ verify }) => verify.lastConfirmed === round);

test('H82: verify: nodes take turns to encode a large state, and apply entries in the meantime', async (t) => {
  const { cluster, encoded } = await largeStates(1, { everyRounds: 100, intervalMs: 1e6 });
  await cluster.appendTo('a', 100);
  await cluster.clock.until(isConfirmed(cluster, 100));
  await cluster.clock.pass(60_000);
  await cluster.appendTo('a', 200);
  await cluster.level();
  // Each node has encoded its first parts immediately, to find out whether there are more.
  encoded.length = 0;
  let meanwhile = 0;
  while (!isConfirmed(cluster, 200)()) {
    await cluster.clock.pass(2);
    await cluster.append('a', add(0));
    meanwhile += 1;
  }
  t.true(meanwhile > 5, `${meanwhile} entries were applied`);
  const turns = encoded.filter((id, index) => id !== encoded[index - 1]);
  t.deepEqual(turns, ['a', 'b', 'c'], 'no two nodes encode their states at the same time');
  await cluster.stopAll();
});

test('H82: verify: compares large states less often if the digests take more than 2 % of the time', async (t) => {
  const { cluster, encoded } = await largeStates(2, { everyRounds: 2, intervalMs: 1_000 });
  const startedAt = cluster.clock.now;
  for (let round = cluster.node('a').round; round < 1_500; round += 1) {
    await cluster.append('a', add());
    await cluster.clock.pass(20);
  }
  const workMs = encoded.filter((id) => id === 'b').length * 2;
  const share = workMs / (cluster.clock.now - startedAt);
  t.true(share < 0.04, `${share}`);
  const [slowed] = cluster.checks('b', 'slowed');
  t.true((slowed?.workMs ?? 0) >= 2 * (partsCount - 3));
  t.true((cluster.node('b').verify.lastConfirmed ?? 0) > 500);
  await cluster.stopAll();
});

test("verify: ejects a large state that differs from the majority's", async (t) => {
  const { cluster } = await largeStates(1, { everyRounds: 10, intervalMs: 1e6 });
  await cluster.appendTo('a', 12);
  await cluster.clock.until(isConfirmed(cluster, 10));
  cluster.state('c').sum += 1;
  await cluster.appendTo('a', 20);
  await cluster.clock.until(() => cluster.node('c').status === 'disoriented');
  const [{ error } = { error: undefined }] = cluster.checks('c', 'diverged');
  t.like(error, { from: 11, to: 20 });
  t.is(cluster.node('a').status, 'leading');
  await cluster.stopAll();
});

test('H82: verify: a lagging node skips the checkpoints of a large state, and compares again once it has caught up', async (t) => {
  const { cluster, encoded } = await largeStates(0, { everyRounds: 100, intervalMs: 1e6 });
  // Each node has encoded its first state.
  encoded.length = 0;
  cluster.network.cut('c');
  await cluster.appendTo('a', 290);
  cluster.network.heal();
  cluster.network.setAll({ delayMs: 20 });
  await cluster.append('a', add());
  await cluster.level();
  await cluster.clock.pass(1_000);
  // At each checkpoint, a node encodes its first parts, to find out whether the state is large.
  t.true(encoded.filter((id) => id === 'c').length < partsCount / 2);
  await cluster.appendTo('a', 300);
  await cluster.clock.until(isConfirmed(cluster, 300));
  await cluster.stopAll();
});
