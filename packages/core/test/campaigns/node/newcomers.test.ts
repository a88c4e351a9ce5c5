// Goal: a process that joins a cluster gets the state only if it is entitled to it, and its calls wait until it has caught up. Method:
// complete nodes on a virtual clock.
import test from 'ava';
import { type Channel, createNode, defineDecoration, type Transport } from '../../../src/index.ts';
import { memoryNetwork } from '../../../src/memory/index.ts';
import { proving } from '../../node/proving-transport.ts';
import { bytesOf } from '../../node/snapshot-bytes.ts';
import { type StartOptions, startedCluster, TestCluster } from '../../node/test-cluster.ts';
import { add, ledgers } from '../../node/test-state.ts';

const reasonsOf = (cluster: TestCluster, id: string): string =>
  cluster
    .events(id, 'trouble')
    .map(({ trouble }) => trouble.reason)
    .join('\n');

/** Records what arrives on a channel of a decoration. */
function talking(heard: string[], channels = new Map<string, Channel>()): StartOptions {
  const talk = defineDecoration()({
    name: 'talk',
    install: ({ channel, node }) => {
      channels.set(node.id, channel('talk'));
      channel('talk').onMessage(({ id }) => heard.push(id));
      return {};
    },
  });
  return { build: (builder) => builder.with(talk) };
}

class ProvingCluster extends TestCluster {
  override optionsOf(id: string): ReturnType<TestCluster['optionsOf']> {
    const options = super.optionsOf(id);
    return { ...options, transport: proving(options.transport as Transport) };
  }
}

test('P14: if the bus proves ids, a stranger gets no entry until it is added as a learner', async (t) => {
  const cluster = new ProvingCluster();
  await cluster.startAll();
  await cluster.append('a', add());
  const worker = await cluster.start('w');
  await cluster.clock.pass(20_000);
  t.deepEqual([worker.round, cluster.ledger('w').log], [0, []]);
  t.regex(reasonsOf(cluster, 'a') + reasonsOf(cluster, 'b') + reasonsOf(cluster, 'c'), /is no member: .*votes: false/);
  t.like(await cluster.clock.run(worker.health()), { details: [{ code: 'notMember' }] });
  await cluster.clock.run(cluster.node('a').members.add({ id: 'w', votes: false }));
  await cluster.level();
  t.is(cluster.ledger('w').log.length, 1);
  await cluster.stopAll();
});

test('P14: if the bus proves ids, a member without a majority neither talks to a stranger nor learns from it', async (t) => {
  const cluster = new ProvingCluster({ disks: true });
  const [heard, channels] = [[] as string[], new Map<string, Channel>()];
  await cluster.startAll(talking(heard));
  await cluster.start('w', talking([], channels));
  await cluster.clock.pass(3_000);
  cluster.kill('b');
  cluster.kill('c');
  await cluster.restart('a', talking(heard));
  for (let second = 0; second < 20; second += 1) {
    channels.get('w')?.send([{ id: 'a' }], Uint8Array.of(1));
    await cluster.clock.pass(1_000);
  }
  t.deepEqual(heard, []);
  t.notRegex(reasonsOf(cluster, 'a'), /fetches the log from the unknown node/);
  await cluster.stopAll();
});

test('P14: if the bus proves ids, a removed member learns of its removal, and of nothing later', async (t) => {
  const cluster = new ProvingCluster({ disks: true, window: 4 });
  await cluster.startAll();
  cluster.kill('c');
  await cluster.clock.run(cluster.node('a').members.remove('c'));
  await cluster.start('c');
  await cluster.append('a', add());
  await cluster.clock.pass(20_000);
  t.deepEqual([cluster.node('c').members.all.length, cluster.ledger('c').log], [2, []]);
  t.like(await cluster.clock.run(cluster.node('c').health()), { details: [{ code: 'notMember' }] });
  await cluster.stopAll();
});

test('a removed member that no peer remembers is told that the log does not list it', async (t) => {
  const cluster = new ProvingCluster({ disks: true, window: 4 });
  await cluster.startAll();
  cluster.kill('c');
  await cluster.clock.run(cluster.node('a').members.remove('c'));
  const members = [{ id: 'a' }, { id: 'b' }];
  for (const id of ['a', 'b']) {
    await cluster.stop(id);
    await cluster.start(id, { members });
  }
  await cluster.start('c');
  await cluster.clock.pass(5_000);
  t.regex(reasonsOf(cluster, 'c'), /does not list this node/);
  const { details } = await cluster.clock.run(cluster.node('c').health());
  t.like(details, [{ code: 'notMember' }]);
  for (const { message, remedy } of details)
    t.regex(`${message}: ${remedy}`, /was removed from the cluster.*: stop it/);
  await cluster.clock.run(cluster.node('a').members.add({ id: 'c' }));
  await cluster.clock.pass(20_000);
  t.deepEqual((await cluster.clock.run(cluster.node('c').health())).problems, []);
  await cluster.stopAll();
});

/** A bus such as NATS, on which two processes with one id both receive its frames. */
function sharedBus(): (id: string) => Transport {
  const receivers = new Set<{ id: string; deliver: (frame: Uint8Array) => void }>();
  return (id) => {
    const own = { id, deliver: (_frame: Uint8Array) => {} };
    return {
      frameBytesMax: 1 << 20,
      open: async (_, deliver) => void receivers.add(Object.assign(own, { deliver })),
      send(to, frame) {
        for (const each of receivers)
          if (to.some((node) => node.id === each.id)) queueMicrotask(() => each.deliver(frame));
      },
      close: async () => void receivers.delete(own),
    };
  };
}

for (const isPinned of [false, true])
  test(`P15: a second set of processes gets no state while the first one answers${isPinned ? ', even with clusterId' : ''}`, async (t) => {
    const cluster = new TestCluster();
    const bus = sharedBus();
    const [heard, channels] = [[] as string[], new Map<string, Channel>()];
    for (const id of cluster.ids) await cluster.start(id, { transport: bus(id), ...talking(heard) });
    await cluster.append('a', add());
    const pin = isPinned && { clusterId: cluster.node('a').clusterId as string };
    for (const id of cluster.ids) {
      const twin = { id, transport: bus(id), ...pin, ...talking([], channels) };
      await cluster.start(`${id}2`, twin);
    }
    await cluster.clock.pass(1_000);
    t.regex(reasonsOf(cluster, 'a'), /two processes .* under the id "b"/);
    t.regex(reasonsOf(cluster, 'b2'), /another process is running under the id "b"/);
    for (let second = 0; second < 25; second += 1) {
      channels.get('b')?.send([{ id: 'a' }], Uint8Array.of(1));
      await cluster.append('a', add());
      await cluster.clock.pass(1_000);
    }
    t.deepEqual([cluster.ledger('b2').log, heard], [[], []]);
    t.like(await cluster.clock.run(cluster.node('b2').health()), { details: [{ code: 'occupied' }] });
    await cluster.clock.pass(15_000);
    t.like(cluster.node('b2').failure, { code: 'PAXAKOS_OCCUPIED' });
    await cluster.stopAll();
  });

test('P15: a newcomer takes the id over once its owner has ended', async (t) => {
  const cluster = new TestCluster({ window: 4 });
  const bus = sharedBus();
  for (const id of cluster.ids) await cluster.start(id, { transport: bus(id) });
  await cluster.append('a', add());
  const twin = await cluster.start('c2', { id: 'c', transport: bus('c') });
  await cluster.clock.pass(20_000);
  cluster.kill('c');
  await cluster.clock.until(() => twin.participation.type === 'active', 20_000);
  t.is(cluster.ledger('c2').log.length, 1);
  await cluster.stopAll();
});

test('a read and an append on a new member wait while it applies the log', async (t) => {
  const cluster = await startedCluster();
  await cluster.clock.run(Promise.all(Array.from({ length: 600 }, () => cluster.node('a').append(add()))));
  await cluster.clock.run(cluster.node('a').members.add({ id: 'd' }));
  // Each slice of the applier applies one entry, and the next one begins much later.
  const view = cluster.clock.view();
  let busyMs = 0;
  const clock = { now: () => view.now() + busyMs, after: (ms: number, call: () => void) => view.after(ms || 1, call) };
  const d = await cluster.start('d', { clock });
  d.on('apply', ({ round }) => {
    if (round < 500) busyMs += 4;
  });
  await cluster.clock.until(() => d.committed > 600);
  t.true(d.round < 500);
  const read = d.read(({ log }) => log.length, { consistency: 'linearizable' });
  const [length] = await cluster.clock.run(Promise.all([read, d.append(add())]));
  t.true(length >= 600);
  await cluster.stopAll();
});

test('founders restore a backup from before the first entry', async (t) => {
  const lost = await startedCluster();
  const snapshot = await lost.node('a').takeSnapshot({ consistency: 'stale' });
  t.is(snapshot.round, 0);
  const bytes = await lost.clock.run(bytesOf(snapshot));
  await lost.stopAll();
  const cluster = await startedCluster({ seed: 2 }, { starting: { as: 'founder', snapshot: bytes } });
  t.is(await cluster.append('b', add()), 1);
  await cluster.stopAll();
});

test('memoryNetwork: timers fire while callers append in a loop', async (t) => {
  const network = memoryNetwork();
  const members = [{ id: 'a' }, { id: 'b' }];
  const start = (id: string) => createNode({ id, members, state: ledgers(), transport: network.transport(id) }).start();
  const [a, b] = await Promise.all([start('a'), start('b')]);
  await a.append(add());
  let ticks = 0;
  const timer = setInterval(() => ticks++, 0);
  // Each append takes two deliveries, and the bus lets the event loop turn after 1,024 of them at the latest.
  for (let count = 0; count < 2_500; count += 1) await a.append(add());
  clearInterval(timer);
  t.true(ticks >= 3, `${ticks} ticks`);
  await Promise.all([a.stop(), b.stop()]);
});
