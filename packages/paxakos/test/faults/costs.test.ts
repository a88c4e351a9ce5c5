// Goal: no change makes an operation more expensive unnoticed, on whatever machine the tests run. Method: three nodes with the default
// features, a virtual clock and a fixed load. The test counts frames, syncs, encodings and allocated bytes, and measures no time.
import { GCProfiler, getHeapStatistics, setFlagsFromString } from 'node:v8';
import type { LogEntry, State, Storage, Transport } from '@paxakos/core';
import { memoryNetwork, volatileStorage } from '@paxakos/core/memory';
import { seeded, TestClock } from '@paxakos/testing';
import test from 'ava';
import { connect, startNode } from '../../src/index.ts';

// Optimised code allocates less, and the moment at which it arrives depends on the machine.
setFlagsFromString('--no-opt');
setFlagsFromString('--no-maglev');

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
  const profiler = new GCProfiler();
  profiler.start();
  let bytes = -getHeapStatistics().used_heap_size;
  await run(count);
  bytes += getHeapStatistics().used_heap_size;
  for (const { beforeGC, afterGC } of profiler.stop().statistics)
    bytes += beforeGC.heapStatistics.usedHeapSize - afterGC.heapStatistics.usedHeapSize;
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
