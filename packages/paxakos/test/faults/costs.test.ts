// Goal: no change makes an operation more expensive unnoticed, on whatever machine the tests run. Method: three nodes with the default
// features, a virtual clock and a fixed load. The test counts frames, syncs, encodings and allocated bytes, and measures no time.
// The bytes of values are counted on a sole member with a real disk and real sockets.
import { setFlagsFromString } from 'node:v8';
import type { LogEntry, State, Storage, Transport } from '@paxakos/core';
import { memoryNetwork, volatileStorage } from '@paxakos/core/memory';
import { dataFolder, seeded, TestClock } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { type ClusterMap, connect, startNode, startReplica } from '../../src/index.ts';
import { type Allocated, allocated, member } from '../allocations.ts';

// Optimised code allocates less, and the moment at which it arrives depends on the machine.
setFlagsFromString('--no-opt');
setFlagsFromString('--no-maglev');
// Otherwise, buffers are freed at some time after their collection, where no count sees them.
setFlagsFromString('--no-concurrent-array-buffer-sweeping');

type Add = LogEntry<'add', { value: number }, number>;

class Sum implements State<Add, number> {
  value = 0;
  apply = ({ value }: Add): number => (this.value += value);
  freeze = (): number => this.value;
}

const counts = { frames: 0, syncs: 0, encodings: 0 };
const { stringify } = JSON;
JSON.stringify = ((...given: Parameters<typeof stringify>) => {
  counts.encodings += 1;
  return stringify(...given);
}) as typeof stringify;

function countedTransport(inner: Transport): Transport {
  return {
    frameBytesMax: inner.frameBytesMax,
    open: (...given) => inner.open(...given),
    send(receivers, frame) {
      counts.frames += receivers.length;
      inner.send(receivers, frame);
    },
    close: () => inner.close(),
  };
}

/** A sync takes 1 ms. The appends of one moment share it, as they do on a real disk. */
function countedStorage(clock: TestClock): Storage {
  const [inner, timers] = [volatileStorage(), clock.view()];
  const append = inner.append.bind(inner);
  let syncedAt = -1;
  inner.append = (records) => {
    // The clock stands still while the nodes start, because they load modules.
    if (clock.now === 0) return append(records);
    if (syncedAt !== clock.now) counts.syncs += 1;
    syncedAt = clock.now;
    return Promise.all([append(records), new Promise<void>((resolve) => timers.after(1, resolve))]).then(() => {});
  };
  return inner;
}

async function startCluster() {
  const clock = new TestClock();
  const network = memoryNetwork({ clock: clock.view(), random: seeded(1) });
  network.setAll({ delayMs: 1 });
  const ids = ['a', 'b', 'c'];
  const start = (id: string, seed: number) =>
    startNode({
      id,
      members: ids.map((each) => ({ id: each })),
      state: { create: () => new Sum(), thaw: (value: number) => Object.assign(new Sum(), { value }) },
      locks: true,
      maps: { config: true },
      transport: countedTransport(network.transport(id)),
      storage: countedStorage(clock),
      clock: clock.view(),
      random: seeded(seed),
      logger: false,
    });
  const nodes = await Promise.all(ids.map(start));
  await clock.pass(5_000);
  const [leader, follower] = [true, false].map((leads) => nodes.find(({ status }) => (status === 'leading') === leads));
  if (leader === undefined || follower === undefined) throw new Error('no node leads');
  const connectClient = () =>
    connect({
      id: 'w',
      members: [{ id: follower.id }],
      maps: { config: true },
      transport: countedTransport(network.transport('w')),
      clock: clock.view(),
      random: seeded(9),
      logger: false,
    });
  return {
    clock,
    leader,
    follower,
    connectClient,
    stop: () => clock.run(Promise.all(nodes.map((node) => node.stop()))),
  };
}

type Node = Awaited<ReturnType<typeof startCluster>>['leader'];

const operations = {
  append: (node: Node, number: number) => node.append({ id: `entry-${number}`, type: 'add', value: 1 }),
  'maps.set': (node: Node, number: number) => node.maps.config.set(`key-${number % 500}`, number),
  'locks.using': (node: Node, number: number) => node.locks.using(`lock-${number}`, () => {}),
};

/** Returns the costs of one operation, summed over all processes. */
async function costsOf(name: keyof typeof operations, at: 'leader' | 'follower' | 'client', inFlight: number) {
  const cluster = await startCluster();
  const client = at === 'client' ? await cluster.clock.run(cluster.connectClient()) : undefined;
  const caller = at === 'client' ? (client as never) : cluster[at];
  let last = 0;
  const run = async (count: number): Promise<void> => {
    const end = last + count;
    const work = async (): Promise<void> => {
      while (last < end) await operations[name](caller, ++last);
    };
    await cluster.clock.run(Promise.all(Array.from({ length: inFlight }, work)));
  };
  const count = Math.max(inFlight * 4, 100);
  await run(count);
  Object.assign(counts, { frames: 0, syncs: 0, encodings: 0 });
  const before = allocated();
  await run(count);
  const bytes = allocated().onHeap - before.onHeap;
  const costs = Object.entries({ ...counts, bytes }).map(([kind, total]) => [kind, total / count] as const);
  if (client !== undefined) await cluster.clock.run(client.stop());
  await cluster.stop();
  return costs;
}

// The limits for bytes leave a third of room for other versions of Node.js. Lower a limit whenever a change allows it.
for (const [name, at, inFlight, limits] of [
  ['append', 'leader', 1, { frames: 6, syncs: 3, encodings: 1, bytes: 230_000 }],
  ['append', 'leader', 1_024, { frames: 6 / 1_024, syncs: 3 / 1_024, encodings: 1, bytes: 15_000 }],
  ['append', 'follower', 1_024, { frames: 8 / 1_024, syncs: 3 / 1_024, encodings: 1, bytes: 30_000 }],
  // One encoding is that of the entry. Each node encodes the outcome that it keeps, and the member the one that it sends.
  ['append', 'client', 64, { frames: 10 / 64, syncs: 3 / 64, encodings: 5, bytes: 75_000 }],
  ['maps.set', 'follower', 64, { frames: 8 / 64, syncs: 3 / 64, encodings: 9, bytes: 70_000 }],
  ['locks.using', 'follower', 64, { frames: 16 / 64, syncs: 6 / 64, encodings: 1.1, bytes: 36_000 }],
] as const)
  test.serial(`costs: ${name} at the ${at}, with ${inFlight} in flight`, async (t) => {
    for (const [kind, cost] of await costsOf(name, at, inFlight)) {
      const limit = limits[kind as keyof typeof limits];
      t.log(`${kind}: ${cost.toPrecision(3)}`);
      t.true(cost > 0 && cost <= limit, `${cost} ${kind} for each operation; the limit is ${limit}`);
    }
  });

type Entrance = 'startNode' | 'startReplica' | 'connect';

interface Caller {
  readonly maps: { readonly data: ClusterMap };
  query(name: 'ofOwnThread'): Promise<Allocated>;
  stop(): Promise<unknown>;
}

/** Starts a sole member that stores no snapshot before it stops. */
async function enter(t: ExecutionContext, entrance: Entrance): Promise<Caller> {
  const storage = dataFolder(t);
  const common = { storage, snapshotEveryBytes: 2 ** 30, logger: false } as const;
  const transport = `tcp+unix://${storage}`;
  const started: Caller[] = [];
  t.teardown(async () => {
    for (const each of started) await each.stop();
  });
  const first =
    entrance === 'startReplica'
      ? await startReplica({ ...common, member: new URL('../allocations.js', import.meta.url) })
      : await startNode({ ...common, id: 'a', members: ['a'], transport, member });
  started.unshift(first as unknown as Caller);
  if (entrance === 'connect')
    started.unshift((await connect({ members: ['a'], transport, member, logger: false })) as unknown as Caller);
  return started[0] as Caller;
}

const rounds = 5;

/**
 * Returns the bytes that one call allocates in all threads. Timers and repeated requests add bytes on a busy machine, and the first round fills caches
 * and buffers. So the cheapest round counts.
 */
async function allocatedBy(
  caller: Caller,
  count: number,
  call: (round: number) => Promise<unknown>,
): Promise<Allocated> {
  const total = async (): Promise<Allocated> => {
    const ofThread = await caller.query('ofOwnThread');
    const own = allocated();
    return { onHeap: own.onHeap + ofThread.onHeap, offHeap: own.offHeap + ofThread.offHeap };
  };
  const least = { onHeap: Number.POSITIVE_INFINITY, offHeap: Number.POSITIVE_INFINITY };
  for (let round = 0; round < rounds; round += 1) {
    const before = await total();
    await call(round);
    const after = await total();
    // The heap can also shrink between two collections, where no count sees it. Such a round has measured nothing.
    if (after.onHeap <= before.onHeap) continue;
    for (const kind of ['onHeap', 'offHeap'] as const)
      least[kind] = Math.min(least[kind], (after[kind] - before[kind]) / count);
  }
  return least;
}

/** Small calls share batches. A large call runs alone, so that its count does not depend on the size of batches. */
const shapes = {
  small: { bytes: 1_500, count: 64, inFlight: 64 },
  large: { bytes: 200_000, count: 4, inFlight: 1 },
};

// `copies` limits the bytes outside the heap, as a multiple of the value's size. It leaves room for less than one further copy. A `set` needs one copy
// at the call, and one for the log. A link adds the frame of the sender, the buffers of Node.js for the socket, and the frame of the receiver.
for (const [entrance, size, limits] of [
  ['startNode', 'small', { set: { copies: 2.5, onHeap: 15_000 }, get: { copies: 2.5, onHeap: 6_500 } }],
  ['startNode', 'large', { set: { copies: 2.5, onHeap: 115_000 }, get: { copies: 2.5, onHeap: 25_000 } }],
  ['startReplica', 'small', { set: { copies: 5.6, onHeap: 19_500 }, get: { copies: 9.8, onHeap: 8_500 } }],
  ['startReplica', 'large', { set: { copies: 5.6, onHeap: 210_000 }, get: { copies: 8.8, onHeap: 115_000 } }],
  ['connect', 'small', { set: { copies: 5.6, onHeap: 18_500 }, get: { copies: 8.8, onHeap: 8_000 } }],
  ['connect', 'large', { set: { copies: 6.6, onHeap: 1_700_000 }, get: { copies: 8.8, onHeap: 1_700_000 } }],
] as const)
  test.serial(`costs: the bytes of a ${size} set and get, through ${entrance}`, async (t) => {
    const caller = await enter(t, entrance);
    const { bytes, count, inFlight } = shapes[size];
    const value = new Uint8Array(bytes).fill(7);
    // Each round has keys of its own, so that no cache answers a `get`.
    const forKeys = (call: (key: string) => Promise<unknown>) => async (round: number) => {
      for (let at = 0; at < count; at += inFlight)
        await Promise.all(Array.from({ length: inFlight }, (_, next) => call(`${round}/${at + next}`)));
    };
    const calls = {
      set: forKeys((key) => caller.maps.data.set(key, value)),
      get: forKeys((key) => caller.maps.data.get(key)),
    };
    // The first two writes of a key also allocate its page.
    for (let round = 0; round < 2 * rounds; round += 1) await calls.set(round % rounds);
    for (const name of ['set', 'get'] as const) {
      const { onHeap, offHeap } = await allocatedBy(caller, count, calls[name]);
      const copies = offHeap / bytes;
      t.log(`${name}: ${copies.toFixed(2)} copies, and ${Math.round(onHeap)} bytes on the heap`);
      t.true(copies >= 1 && copies <= limits[name].copies, `${name}: ${copies} copies`);
      t.true(onHeap > 0 && onHeap <= limits[name].onHeap, `${name}: ${onHeap} bytes on the heap`);
    }
  });

test.serial('costs: a snapshot allocates much less than the size of its maps', async (t) => {
  const caller = await enter(t, 'startNode');
  const value = new Uint8Array(200_000);
  for (let at = 0; at < 100; at += 1) await caller.maps.data.set(`${at}`, value);
  const before = allocated();
  await caller.stop();
  const copies = (allocated().offHeap - before.offHeap) / (100 * value.length);
  t.log(`${copies.toFixed(2)} copies`);
  t.true(copies > 0.05 && copies < 0.5, `${copies} copies`);
});
