// Goal: replayed frames, address changes, absent peers, stalls and slow networks can delay a cluster, but cause no other harm
// (H7, H18, H35, H58, H60, H64). Method: whole nodes on a virtual clock, and a transport that records the frames.
import test from 'ava';
import { isPaxakosError, never, type Transport } from '../../../src/index.ts';
import { startedCluster, TestCluster } from '../../node/test-cluster.ts';
import { agree, load } from '../../node/test-load.ts';
import { add } from '../../node/test-state.ts';

/** Records every frame that each node has received, and can deliver the frames of a node to this node again. */
class Recorder {
  readonly frames = new Map<string, Uint8Array[]>();
  /** The number of bytes sent to each receiver. */
  readonly sent = new Map<string, number>();
  readonly #deliver = new Map<string, (frame: Uint8Array) => void>();

  wrap(id: string, transport: Transport): Transport {
    const kept = this.frames.get(id) ?? [];
    this.frames.set(id, kept);
    return {
      get frameBytesMax() {
        return transport.frameBytesMax;
      },
      open: (self, deliver, cluster) => {
        this.#deliver.set(id, deliver);
        const record = (frame: Uint8Array): void => {
          kept.push(frame.slice());
          deliver(frame);
        };
        return transport.open(self, record, cluster);
      },
      send: (receivers, frame) => {
        for (const receiver of receivers) this.sent.set(receiver.id, (this.sent.get(receiver.id) ?? 0) + frame.length);
        transport.send(receivers, frame);
      },
      close: () => transport.close(),
    };
  }

  /** Delivers all recorded frames to the node again, in the original or in reverse order. */
  replay(id: string, isReversed = false): number {
    const frames = [...(this.frames.get(id) ?? [])];
    if (isReversed) frames.reverse();
    for (const frame of frames) this.#deliver.get(id)?.(frame.slice());
    return frames.length;
  }
}

async function recordedCluster(options: ConstructorParameters<typeof TestCluster>[0] = {}): Promise<{
  cluster: TestCluster;
  recorder: Recorder;
  start: (id: string, as?: 'founder' | 'recover') => Promise<void>;
}> {
  const cluster = new TestCluster(options);
  const recorder = new Recorder();
  const start = async (id: string, as: 'founder' | 'recover' = 'founder'): Promise<void> => {
    await cluster.start(id, { transport: recorder.wrap(id, cluster.network.transport(id)), starting: { as } });
  };
  await Promise.all(cluster.ids.map((id) => start(id)));
  await cluster.clock.until(() => cluster.nodes.every(({ participation }) => participation.type === 'active'));
  return { cluster, recorder, start };
}

test('H7: a node that has lost its data does not vote, even if frames from its former life arrive again', async (t) => {
  const { cluster, recorder, start } = await recordedCluster({ window: 8 });
  for (const id of ['a', 'b', 'c', 'a']) await cluster.append(id, add());
  await cluster.level();
  cluster.kill('c');
  // Node c can communicate only with node a. If c voted, the two would be a majority.
  cluster.network.cut('b');
  await start('c', 'recover');
  const { committed } = cluster.node('a');
  const appended = cluster.node('a').append(add(), { retry: never });
  appended.catch(() => {});
  for (const isReversed of [false, true]) {
    t.true(recorder.replay('c', isReversed) > 10);
    t.true(recorder.replay('a', isReversed) > 10);
    await cluster.clock.pass(500);
  }
  t.deepEqual(cluster.node('c').participation, { type: 'passive' });
  t.true(isPaxakosError(await cluster.clock.failure(appended), 'PAXAKOS_NO_QUORUM'));
  t.is(cluster.node('a').committed, committed);
  cluster.network.heal();
  await cluster.clock.until(() => cluster.node('c').participation.type === 'active');
  recorder.replay('c');
  await cluster.append('c', add());
  await cluster.level();
  agree(cluster);
  await cluster.stopAll();
});

test('H7: replayed frames have no effect on nodes that restart with their disks intact', async (t) => {
  const { cluster, recorder, start } = await recordedCluster({ disks: true });
  const working = load(cluster, ['a'], 2);
  for (const id of ['c', 'b', 'c']) {
    await cluster.clock.pass(100);
    cluster.kill(id);
    await start(id);
    for (const other of cluster.ids) recorder.replay(other, id === 'b');
  }
  await cluster.clock.pass(100);
  await working.stop();
  for (const id of cluster.ids) recorder.replay(id);
  await cluster.append('c', add());
  await cluster.level();
  const log = agree(cluster);
  t.is(new Set(log).size, log.length);
  t.deepEqual(
    working.acknowledged.filter((id) => !log.includes(id)),
    [],
  );
  t.true(working.acknowledged.length > 20);
  await cluster.stopAll();
});

test('H35: a member whose address changes keeps its incarnation and its vote', async (t) => {
  const cluster = await startedCluster({ window: 2 });
  const incarnations = cluster.nodes.map(({ incarnation }) => incarnation);
  for (let count = 0; count < 6; count += 1) {
    const id = cluster.ids[count % 3] ?? 'a';
    await cluster.clock.run(cluster.node(id).members.setAddress('a', `a:${count}`));
    await cluster.level();
    t.true(cluster.nodes.every(({ participation }) => participation.type === 'active'));
    t.is(cluster.node('c').members.all[0]?.address, `a:${count}`);
  }
  t.deepEqual(
    cluster.nodes.map(({ incarnation }) => incarnation),
    incarnations,
  );
  cluster.network.cut('a');
  t.is(await cluster.append('b', add()), 1, 'b and c are still a majority');
  await cluster.stopAll();
});

test('H58: nodes send only a bounded number of bytes to a peer that is unreachable for minutes', async (t) => {
  const { cluster, recorder } = await recordedCluster();
  await cluster.append('a', add());
  await cluster.level();
  cluster.network.cut('c');
  const bytes = new Uint8Array(1 << 20).fill(1);
  const sentTo = (id: string): number => recorder.sent.get(id) ?? 0;
  const before = { b: sentTo('b'), c: sentTo('c') };
  for (let count = 0; count < 12; count += 1) {
    await cluster.append('a', { id: `large-${count}`, type: 'bytes', bytes });
    await cluster.clock.pass(10_000);
  }
  const entries = sentTo('b') - before.b;
  t.true(entries >= 12 * bytes.length);
  t.true(sentTo('c') - before.c <= 3 * entries, `${sentTo('c') - before.c} bytes sent to c, ${entries} to b`);
  const quiet = sentTo('c');
  await cluster.clock.pass(600_000);
  t.true(sentTo('c') - quiet <= 2 * bytes.length, `${sentTo('c') - quiet} bytes sent to c in ten idle minutes`);
  cluster.network.heal();
  await cluster.append('a', add());
  await cluster.level();
  agree(cluster);
  await cluster.stopAll();
});

test('H60: a leader whose apply() blocks for 3 s still leads afterwards, and no linearizable read is stale', async (t) => {
  const cluster = await startedCluster({ disks: true });
  await cluster.append('a', add());
  await cluster.level();
  const changes: string[] = [];
  for (const node of cluster.nodes) node.on('statusChange', ({ to }) => changes.push(`${node.id} ${to}`));
  // While node a is blocked, it has open proposals. Its timers and the answers to its messages become overdue.
  cluster.network.setAll({ delayMs: 5 });
  const later = cluster.clock.view();
  let applied = 0;
  cluster.ledger('a').onApply = () => {
    applied += 1;
    if (applied % 10 !== 5) return;
    // In Node.js, due timers run before data that waits in sockets. So the node receives nothing until its timers have run.
    cluster.network.pause('a');
    cluster.clock.stall(3_000);
    later.after(1, () => cluster.network.resume('a'));
  };
  const appends: Promise<unknown>[] = [];
  for (let count = 0; count < 50; count += 1) {
    appends.push(cluster.node('a').append(add()));
    await cluster.clock.pass(2);
  }
  await cluster.clock.run(Promise.all(appends));
  t.true(cluster.clock.now > 12_000, 'apply() has blocked several times');
  t.deepEqual(changes, []);
  t.is(cluster.node('a').status, 'leading');
  // Node b takes over the leadership in order to read. The read sees every acknowledged entry.
  const append = cluster.node('a').append(add());
  const read = cluster.node('b').read((state) => state.sum, { consistency: 'linearizable' });
  const commit = await cluster.clock.run(append);
  t.true((await cluster.clock.run(read)) >= 51);
  const late = cluster.node('c').read((state) => state.sum, { consistency: 'linearizable' });
  t.is(await cluster.clock.run(late), 52);
  await cluster.clock.run(commit.applied());
  await cluster.level();
  agree(cluster);
  await cluster.stopAll();
});

test('H64: a stall is not followed by a burst of elections', async (t) => {
  const cluster = await startedCluster({ disks: true });
  const bids = new Map<string, number>();
  for (const node of cluster.nodes)
    node.on('directive', ({ kind, leader, number }) => {
      if (kind === 'prepare') bids.set(`${leader} ${number.counter}`, (bids.get(leader) ?? 0) + 1);
    });
  await cluster.append('a', add());
  await cluster.level();
  bids.clear();
  const quiet = load(cluster, ['a'], 2);
  for (let stall = 0; stall < 10; stall += 1) {
    await cluster.clock.pass(50);
    await cluster.clock.jump(600_000);
  }
  await quiet.stop();
  t.true(bids.size <= 10, `${bids.size} bids in ten stalls while one node appends`);
  bids.clear();
  const contested = load(cluster, ['a', 'b', 'c'], 1);
  await cluster.clock.pass(500);
  const usual = bids.size;
  bids.clear();
  for (let stall = 0; stall < 10; stall += 1) {
    await cluster.clock.pass(50);
    await cluster.clock.jump(600_000);
  }
  await contested.stop();
  t.true(bids.size <= 2 * usual + 30, `${bids.size} bids in 500 ms with ten stalls, ${usual} in 500 ms without`);
  await cluster.level();
  agree(cluster);
  await cluster.stopAll();
});

test('H18: two nodes that append continuously do not depose each other forever, however slow the network is', async (t) => {
  const cluster = await startedCluster();
  cluster.kill('c');
  cluster.network.setAll({ delayMs: 500, jitterMs: 300 });
  let acknowledged = 0;
  const count = (): void => {
    acknowledged += 1;
  };
  for (let ms = 0; ms < 20_000; ms += 50) {
    for (const id of ['a', 'b']) {
      const appended = cluster.node(id).append(add());
      appended.then(count, () => {});
    }
    await cluster.clock.pass(50);
  }
  t.true(acknowledged > 200, `${acknowledged} of 800 appends were acknowledged`);
});
