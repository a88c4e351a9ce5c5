// Goal: appends overlap, in their order, while a member is down and the others have restarted (H123).
// Method: nodes on a virtual clock, whose storages count their syncs and have only the required methods.
import { createNode, defineDecoration, overTransport, type Storage, type Transport } from '@paxakos/core';
import type { Message } from '@paxakos/core/contracts';
import { seeded, TestDisk } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { defineMember } from '../../src/index.ts';
import { member, note, parts, upTo } from '../journal.ts';
import { MemberCluster } from '../member-cluster.ts';

interface Caller {
  append(entry: object): Promise<unknown>;
  query(name: 'of', by: string): Promise<number[]>;
}

const count = 300;
/** Appends that go one by one take a sync each. */
const sharedSyncsMax = count / 10;

const isAboutFormats = (message: Message): boolean => message.type === 'channel' && message.channel === 'formats';

class CountingCluster extends MemberCluster {
  hasNotes = false;
  readonly disks = new Map<string, TestDisk>();
  /** The times at which node a has written. Writes at the same time share a sync. */
  readonly #syncs = new Set<number>();
  /** True if a node has stored an entry whose ticket names a predecessor. */
  hasStoredOrder = false;
  readonly #kills = new Map<string, () => Promise<void>>();
  #bursts = 0;

  storageOf(id: string): Storage {
    const disk = this.disks.get(id) ?? new TestDisk();
    this.disks.set(id, disk);
    const storage = disk.storage();
    const append: Storage['append'] = (records) => {
      if (id === 'a') this.#syncs.add(this.clock.now);
      // Each part after the first one is an entry, which begins with its version.
      this.hasStoredOrder ||= records.some((record) => record.parts.slice(1).some((entry) => entry[0] === 2));
      return storage.append(records);
    };
    return {
      retainedFrom: 1,
      open: () => storage.open(),
      append,
      saveSnapshot: (snapshot) => storage.saveSnapshot(snapshot),
      openSnapshot: () => storage.openSnapshot(),
      read: (rounds) => storage.read(rounds),
      close: () => storage.close(),
      ...(this.hasNotes && {
        writeNote: async (name, bytes) => storage.writeNote?.(name, bytes),
        readNote: async (name) => storage.readNote?.(name),
      }),
    };
  }

  override start(id: string, _?: unknown, more: object = {}): ReturnType<MemberCluster['start']> {
    const [clock, transport] = [this.clock.view(), this.network.transport(id)];
    this.#kills.set(id, () => {
      clock.kill();
      this.disks.get(id)?.crash();
      return transport.close();
    });
    return super.start(id, member, { storage: this.storageOf(id), clock, transport, ...more });
  }

  async found(): Promise<this> {
    this.network.setAll({ delayMs: 1 });
    await this.startAll(member);
    await this.clock.pass(1_000);
    return this;
  }

  /** Ends these nodes together, so that none of them can tell another what it has known, and starts them again. */
  async restartAll(ids: readonly string[], ending: 'stop' | 'kill' = 'stop'): Promise<void> {
    await this.clock.run(
      Promise.all(ids.map(async (id) => (ending === 'kill' ? this.#kills.get(id)?.() : this.node(id).stop()))),
    );
    for (const id of ids) await this.start(id);
  }

  /** Makes appends that overlap, and checks their order. Resolves to the number of their syncs. */
  async burst(t: ExecutionContext, size: number, caller = this.node('a') as Caller): Promise<number> {
    const [by, before] = [`burst ${++this.#bursts}`, this.#syncs.size];
    this.hasStoredOrder = false;
    await this.clock.run(Promise.all(upTo(size).map((n) => caller.append(note(by, n)))));
    t.deepEqual(await this.clock.run(caller.query('of', by)), upTo(size));
    return this.#syncs.size - before;
  }

  async assertShared(t: ExecutionContext, caller?: Caller): Promise<void> {
    const syncs = await this.burst(t, count, caller);
    t.true(syncs <= sharedSyncsMax, `${count} appends take ${syncs} syncs`);
    t.true(this.hasStoredOrder, 'the tickets name their predecessors');
  }
}

for (const ending of ['stop', 'kill'] as const)
  for (const [past, hasOverlapped] of Object.entries({ 'have overlapped': true, 'have never overlapped': false }))
    test(`H123: without notes and a member, appends that ${past} share their syncs after a ${ending}`, async (t) => {
      const cluster = await new CountingCluster().found();
      if (hasOverlapped) await cluster.assertShared(t);
      await cluster.stop('c');
      for (const _ of upTo(2)) await cluster.restartAll(['a', 'b'], ending);
      await cluster.assertShared(t);
    });

test('H123: without notes and a member, the appends of a client share their syncs after a restart', async (t) => {
  const cluster = await new CountingCluster().found();
  await cluster.stop('c');
  await cluster.restartAll(['a', 'b']);
  await cluster.assertShared(t, (await cluster.connect(member)) as unknown as Caller);
});

test('H123: with notes and without a member, appends share their syncs from the start on', async (t) => {
  const cluster = await Object.assign(new CountingCluster(), { hasNotes: true }).found();
  await cluster.stop('c');
  await cluster.restartAll(['a', 'b']);
  await cluster.assertShared(t);
});

test('H123: without notes and a member, a node of createNode shares its syncs after a restart', async (t) => {
  const cluster = new CountingCluster();
  const { clock, network } = cluster;
  network.setAll({ delayMs: 1 });
  const order = defineDecoration()({
    name: 'order',
    install({ keepOrder }) {
      keepOrder();
      return {};
    },
  });
  let lives = 0;
  const start = (id: string) => {
    const own = { id, transport: network.transport(id), storage: cluster.storageOf(id), random: seeded(++lives) };
    return createNode({ ...own, members: ['a', 'b', 'c'], state: parts.state, clock: clock.view() })
      .with(order)
      .start();
  };
  const founders = await Promise.all(['a', 'b', 'c'].map(start));
  await clock.pass(3_000);
  await clock.run(Promise.all(founders.map((node) => node.stop())));
  const [node] = await Promise.all([start('a'), start('b')]);
  await cluster.assertShared(t, {
    append: (entry) => node.append(entry as never),
    query: (_, by) => node.read((state) => state.freeze()[by] ?? [], { consistency: 'linearizable' }),
  });
});

/** Returns a maker of transports that all receive each frame for `id`, as on a broker. `onFormats` can drop a frame that names formats. */
function sharedId(cluster: MemberCluster, id: string, onFormats: () => boolean): () => Transport {
  const inner = cluster.network.transport(id);
  const receivers: Parameters<Transport['open']>[1][] = [];
  const deliverToAll: (typeof receivers)[number] = (frame, sender) => {
    for (const receive of receivers) receive(frame.slice(), sender);
  };
  return () => ({
    frameBytesMax: inner.frameBytesMax,
    async open(self, deliver, name) {
      if (receivers.push(deliver) === 1) await inner.open(self, deliverToAll, name);
    },
    send(to, frame) {
      if (!Buffer.from(frame).includes('paxakos/tickets') || onFormats()) inner.send(to, frame);
    },
    close: async () => {},
  });
}

for (const ids of ['ab', 'abc'])
  test(`P15: the questions about formats end once one of two new processes with one id has failed, with ${ids.length} voters`, async (t) => {
    const cluster = await new MemberCluster(ids.split('')).startAll(member);
    await cluster.clock.run(cluster.node('a').members.add('n'));
    for (const id of ids)
      for (const link of [cluster.network.link(id, 'n'), cluster.network.link('n', id)]) link.set({ delayMs: 150 });
    let frames = 0;
    const transport = sharedId(cluster, 'n', () => ++frames > 0);
    const start = () => cluster.start('n', member, { storage: new TestDisk().storage(), transport: transport() });
    const twins = [await start(), await start()];
    await cluster.clock.until(() => twins.some(({ status }) => status === 'failed'));
    await cluster.clock.pass(20_000);
    frames = 0;
    await cluster.clock.pass(20_000);
    t.is(frames, 0);
    t.true(twins.some(({ participation, status }) => status === 'following' && participation.type === 'active'));
  });

test('H123: two processes with one id and different formats cause no endless exchange of formats', async (t) => {
  const cluster = await Object.assign(new CountingCluster(), { hasNotes: true }).found();
  const framesMax = 100;
  let frames = 0;
  // Ends a loop, so that the test fails instead of running out of memory.
  const transport = sharedId(cluster, 'c', () => ++frames <= framesMax);
  const state = { ...parts.state, formats: { journal: 2 } };
  await cluster.stop('c');
  await cluster.start('c', member, { member: defineMember({ ...parts, state }), transport: transport() });
  const { records, notes } = cluster.disks.get('c') as TestDisk;
  const storage = Object.assign(new TestDisk(), { records: [...records], notes: new Map(notes) }).storage();
  // The other messages of the second process are lost. Otherwise, the members would stop one of the two at once.
  const communicator = overTransport(transport(), { cluster: 'paxakos' });
  const send = communicator.send.bind(communicator);
  communicator.send = (to, message) => (isAboutFormats(message) ? send(to, message) : undefined);
  frames = 0;
  await cluster.start('c', member, { storage, communicator, transport: undefined });
  await cluster.clock.pass(500);
  t.true(frames > 0 && frames < framesMax, `the two processes name their formats in ${frames} frames`);
});

/** Returns the options of a node whose messages about its formats are all lost. */
function withoutFormats(cluster: MemberCluster, id: string): object {
  const inner = overTransport(cluster.network.transport(id), { cluster: 'paxakos' });
  const send = inner.send.bind(inner);
  inner.send = (to, message) => (isAboutFormats(message) ? undefined : send(to, message));
  return { transport: undefined, communicator: inner };
}

for (const hasOverlapped of [true, false])
  test(`H123: a member whose answers about its formats are lost costs no order, ${hasOverlapped ? 'after' : 'before'} the first overlap`, async (t) => {
    const cluster = await new MemberCluster().startAll(member);
    const { clock, network } = cluster;
    await clock.run(cluster.node('a').append(note('first', 0)));
    if (hasOverlapped) await clock.run(Promise.all(upTo(3).map((n) => cluster.node('a').append(note('warm', n)))));
    const client = await cluster.connect(member, 'client');
    await clock.pass(1_000);
    await cluster.restart('c', member, withoutFormats(cluster, 'c'));
    for (const id of ['a', 'b']) network.cut('client', id);
    for (const n of upTo(10)) {
      await clock.run(Promise.all([client.append(note('idle', n)), cluster.node('c').health()]));
      await clock.pass(1_000);
    }
    network.setAll({ delayMs: 2, jitterMs: 20 });
    for (const [by, caller] of Object.entries({ a: cluster.node('a'), b: cluster.node('b'), client }) as [
      string,
      Caller,
    ][]) {
      const all = [];
      for (const n of upTo(120)) {
        all.push(caller.append(note(by, n)));
        await clock.pass(1);
      }
      await clock.run(Promise.all(all));
      t.deepEqual(await clock.run(caller.query('of', by)), upTo(120), by);
    }
  });
