// Goal: a node with a large state can do other work while it stores, sends or installs a snapshot. The snapshot is correct even
// if the state changes in the meantime. Method: a codec that counts how many bytes a node encodes or decodes at once.
import test from 'ava';
import {
  applyWith,
  type Clock,
  type Codec,
  createNode,
  jsonCodec,
  type LogEntry,
  type PaxakosNode,
  type State,
  StateMap,
} from '../../../src/index.ts';
import { type MemoryNetwork, memoryNetwork } from '../../../src/memory/index.ts';
import { seeded, TestClock } from '../../node/test-clock.ts';
import { TestDisk } from '../../node/test-disk.ts';

type Op = LogEntry<'fill', { count: number; text: string }> | LogEntry<'put', { key: string; text: string }>;

interface Frozen {
  readonly items: StateMap<string>;
}

class Items implements State<Op, Frozen> {
  readonly items: StateMap<string>;

  constructor(items?: StateMap<string>) {
    this.items = new StateMap(items);
  }

  readonly apply = applyWith<Op>({
    fill: ({ count, text }) => {
      for (let index = 0; index < count; index += 1) this.items.set(`${index}`, text);
    },
    put: ({ key, text }) => void this.items.set(key, text),
  });

  freeze(): Frozen {
    return { items: this.items.freeze() };
  }
}

/**
 * Counts the bytes that a node encodes and decodes at once, that is, between two of its timers. `most` is the greatest number so
 * far.
 */
class Meter {
  #bytes = 0;
  most = 0;

  codec(): Codec {
    const count = (part: Uint8Array): Uint8Array => {
      this.#bytes += part.length;
      this.most = Math.max(this.most, this.#bytes);
      return part;
    };
    return {
      ...jsonCodec,
      *encodeParts(value) {
        for (const part of jsonCodec.encodeParts(value)) yield count(part);
      },
      decodeParts: (parts) => jsonCodec.decodeParts(counted(parts, count)),
    };
  }

  clock(clock: Clock): Clock {
    const after = (delayMs: number, callback: () => void): (() => void) =>
      clock.after(delayMs, () => {
        this.#bytes = 0;
        callback();
      });
    return { ...clock, now: () => clock.now(), after };
  }
}

async function* counted(
  parts: AsyncIterable<Uint8Array>,
  count: (part: Uint8Array) => Uint8Array,
): AsyncGenerator<Uint8Array> {
  for await (const part of parts) yield count(part);
}

const ids = ['a', 'b', 'c'];

/** Three nodes with disks. */
class LargeCluster {
  readonly clock = new TestClock();
  readonly network: MemoryNetwork;
  readonly random = seeded(5);
  readonly disks = new Map(ids.map((id) => [id, new TestDisk()]));
  readonly meters = new Map(ids.map((id) => [id, new Meter()]));
  readonly nodes = new Map<string, PaxakosNode<Op, Items>>();
  readonly #views = new Map<string, ReturnType<TestClock['view']>>();
  #appended = 0;

  constructor() {
    this.network = memoryNetwork({ clock: this.clock.view(), random: this.random });
  }

  async start(id: string): Promise<PaxakosNode<Op, Items>> {
    const meter = this.meters.get(id) as Meter;
    const view = this.clock.view();
    this.#views.set(id, view);
    const node = await this.clock.run(
      createNode<Items>({
        id,
        members: ids.map((member) => ({ id: member })),
        state: { create: () => new Items(), thaw: ({ items }) => new Items(items) },
        transport: this.network.transport(id),
        storage: (this.disks.get(id) as TestDisk).storage(),
        clock: meter.clock(view),
        random: this.random,
        codec: meter.codec(),
        snapshotEveryBytes: 20_000,
      }).start(),
    );
    this.nodes.set(id, node);
    return node;
  }

  /** Ends a node as `kill -9` does. */
  kill(id: string): void {
    this.#views.get(id)?.kill();
    this.disks.get(id)?.crash();
    this.network.cut(id);
  }

  async append(entry: Op): Promise<void> {
    this.#appended += 1;
    const commit = await this.clock.run((this.nodes.get('a') as PaxakosNode<Op, Items>).append(entry));
    await this.clock.run(commit.applied());
    // Let some time pass after each append, so that a node can store a snapshot in the meantime.
    await this.clock.pass(1);
  }

  put(key: string, text: string): Promise<void> {
    return this.append({ id: `put ${this.#appended}`, type: 'put', key, text });
  }

  async stopAll(): Promise<void> {
    await this.clock.run(Promise.all([...this.nodes.values()].map((node) => node.stop())));
  }
}

/** Starts a cluster whose state contains `count` strings of 200 bytes each. */
async function largeCluster(count = 5_000): Promise<LargeCluster> {
  const cluster = new LargeCluster();
  await Promise.all(ids.map((id) => cluster.start(id)));
  await cluster.append({ id: 'fill', type: 'fill', count, text: 'x'.repeat(200) });
  return cluster;
}

const itemsOf = async (node: PaxakosNode<Op, Items>): Promise<readonly (readonly [string, string])[]> =>
  await node.read(({ items }) => [...items], { consistency: 'stale' });

test('H82: a node encodes and decodes a large state in slices when it stores, sends and installs snapshots', async (t) => {
  const cluster = await largeCluster();
  for (let count = 0; count < 200; count += 1) await cluster.put(`${count}`, 'y'.repeat(200));
  for (const [id, disk] of cluster.disks) t.true((disk.snapshot?.bytesLength ?? 0) > 1_000_000, id);
  const { clock, meters, nodes } = cluster;
  const [a, c] = [nodes.get('a'), nodes.get('c')];
  if (a === undefined || c === undefined) return t.fail();
  await clock.run(c.eject('to install a snapshot'));
  await clock.run(c.installSnapshot(await clock.run(a.takeSnapshot({ consistency: 'stale' }))));
  await clock.until(() => c.round === a.round);
  t.deepEqual(await itemsOf(c), await itemsOf(a));
  for (const [id, { most }] of meters)
    t.true(most > 50_000 && most < 400_000, `${id} has encoded ${most} bytes at once`);
  return await cluster.stopAll();
});

test('H37, H82: a snapshot captures a single point in time, even if entries are applied while it is being stored', async (t) => {
  const cluster = await largeCluster();
  const disk = cluster.disks.get('b') as TestDisk;
  const before = disk.snapshot;
  for (let round = 0; disk.snapshot === before || round < 100; round += 1)
    for (let key = 0; key < 5_000; key += 997) await cluster.put(`${key}`, `round ${round}`);
  await cluster.clock.until(() => cluster.nodes.get('b')?.round === cluster.nodes.get('a')?.round);
  cluster.kill('b');
  const restarted = await cluster.start('b');
  cluster.network.heal();
  await cluster.clock.until(() => restarted.round === cluster.nodes.get('a')?.round);
  const a = cluster.nodes.get('a');
  t.deepEqual(await itemsOf(restarted), a && (await itemsOf(a)));
});

test('H82: the nodes of a cluster do not all store a snapshot of the same round', async (t) => {
  const cluster = await largeCluster(10);
  const seen = new Set<string>();
  for (let count = 0; count < 600; count += 1) {
    await cluster.put(`${count % 7}`, 'y'.repeat(200));
    seen.add(ids.map((id) => cluster.disks.get(id)?.snapshot?.round ?? 0).join());
  }
  const rounds = [...seen].map((each) => each.split(','));
  t.true(rounds.length > 5);
  for (const [a, b, c] of rounds) t.false(a !== '0' && a === b && b === c, `all nodes store a snapshot of round ${a}`);
  await cluster.stopAll();
});

for (const [entries, behaviour, isPostponed] of [
  [400, 'stores no snapshot until it has caught up', true],
  [2_000, 'stores a snapshot if its log grows eight times as much as usual', false],
] as const) {
  test(`H82: a lagging node ${behaviour}`, async (t) => {
    const cluster = await largeCluster(10);
    cluster.network.cut('c');
    for (let count = 0; count < entries; count += 1) await cluster.put(`${count % 7}`, 'y'.repeat(100));
    const c = cluster.nodes.get('c') as PaxakosNode<Op, Items>;
    const disk = cluster.disks.get('c') as TestDisk;
    const before = disk.snapshot;
    cluster.network.heal();
    cluster.network.setAll({ delayMs: 80 });
    const { round } = await cluster.clock.run(
      (cluster.nodes.get('a') as PaxakosNode<Op, Items>).append({ id: 'last', type: 'put', key: '', text: '' }),
    );
    await cluster.clock.until(() => disk.snapshot !== before);
    t.is(disk.snapshot?.round === round, isPostponed, `the snapshot is at round ${disk.snapshot?.round} of ${round}`);
    await cluster.clock.until(() => c.round === round);
    await cluster.stopAll();
  });
}
