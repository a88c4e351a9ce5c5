// Goal: nodes learn which formats the others read, and report versions that they cannot read. Method: decorations that declare formats,
// on a virtual network. A node that drops the messages of the exchange stands for a release without it.
import test from 'ava';
import {
  type Communicator,
  createNode,
  defineDecoration,
  type Format,
  type Message,
  overTransport,
} from '../../src/index.ts';
import { defineInternalDecoration } from '../../src/internal/index.ts';
import { SessionTable } from '../../src/node/apply/session-table.ts';
import { type StartOptions, TestCluster } from './test-cluster.ts';

const isOfExchange = (message: Message): boolean => message.type === 'channel' && message.channel === 'formats';

class FormatCluster extends TestCluster {
  readonly formats = new Map<string, Format>();

  reading(id: string, version: number): StartOptions {
    const notes = defineDecoration()({
      name: 'notes',
      install: ({ format }) => {
        this.formats.set(id, format('notes', version));
        return {};
      },
    });
    return { build: (builder) => builder.with(notes) };
  }

  readonly gates = new Map<string, () => boolean>();

  /** The options of a node whose state reads a format up to `version`. */
  storing(id: string, version: number): StartOptions {
    const gate = defineInternalDecoration()({
      name: 'gate',
      install: ({ allowsNextFormat }) => {
        this.gates.set(id, allowsNextFormat);
        return {};
      },
    });
    const state = { ...this.optionsOf(id).state, formats: { ledger: version } };
    return { state, build: (builder) => builder.with(gate) };
  }

  withoutExchange(id: string): StartOptions {
    const inner = overTransport(this.network.transport(id), { cluster: 'paxakos' });
    const communicator: Communicator = {
      isInMemory: true,
      open: (self, life, deliver) =>
        inner.open(self, life, (sender, message) => {
          if (!isOfExchange(message)) deliver(sender, message);
        }),
      setCluster: (cluster) => inner.setCluster(cluster),
      send: (to, message) => {
        if (!isOfExchange(message)) inner.send(to, message);
      },
      onTrouble: (listener) => inner.onTrouble(listener),
      onTransfer: (listener) => inner.onTransfer(listener),
      close: () => inner.close(),
    };
    return { transport: undefined as never, communicator };
  }

  async found(options: (id: string) => StartOptions): Promise<Format> {
    const nodes = await Promise.all(this.ids.map((id) => this.start(id, options(id))));
    await this.clock.until(() => nodes.every(({ participation }) => participation.type === 'active'));
    await this.clock.pass(100);
    return this.formats.get('a') as Format;
  }
}

test('formats: a node writes a version only once every member reads it, and stops if one goes back', async (t) => {
  const cluster = new FormatCluster({ disks: true });
  const format = await cluster.found((id) => cluster.reading(id, id === 'c' ? 2 : 3));
  t.deepEqual([format.readBy('b'), format.readBy('c'), format.readByAll], [3, 2, 2]);
  t.is(format.refusalOf(2, 'a note'), undefined);
  t.like(format.refusalOf(3, 'a note'), { code: 'PAXAKOS_UPGRADE', effect: 'none', isRetryable: false });
  t.regex(String(format.refusalOf(3, 'a note')), /a note needs version 3 of the format "notes" .* "c" reads version 2/);
  await cluster.restart('c', cluster.reading('c', 3));
  await cluster.clock.until(() => format.readByAll === 3);
  await cluster.restart('c', cluster.reading('c', 1));
  await cluster.clock.pass(100);
  t.is(format.readByAll, 1);
  await cluster.stopAll();
});

const standbysReading = (version: number): StartOptions => ({
  standbys: { all: [{ name: 'process 1', reads: () => version, handles: () => true }], onChange: () => () => {} },
});

const holdsBack: Record<string, (cluster: FormatCluster) => StartOptions> = {
  'runs the previous release': (cluster) => cluster.storing('c', 10),
  'has formatVersionMax: 10': (cluster) => ({ ...cluster.storing('c', 11), formatVersionMax: 10 }),
  'has a standby of the previous release': (cluster) => ({ ...cluster.storing('c', 11), ...standbysReading(10) }),
};

for (const [condition, optionsOf] of Object.entries(holdsBack))
  test(`H41: the gate of the next format is closed while a member ${condition}, also if it is down`, async (t) => {
    const cluster = new FormatCluster({ disks: true });
    const isOpen = (): boolean[] => ['a', 'b'].map((id) => cluster.gates.get(id)?.() as boolean);
    await cluster.found((id) => (id === 'c' ? optionsOf(cluster) : cluster.storing(id, 11)));
    t.deepEqual(isOpen(), [false, false]);
    cluster.kill('c');
    await cluster.restart('a', cluster.storing('a', 11));
    await cluster.clock.pass(5_000);
    t.deepEqual(isOpen(), [false, false]);
    await cluster.start('c', cluster.storing('c', 11));
    await cluster.clock.pass(5_000);
    t.deepEqual(isOpen(), [true, true]);
    await cluster.stopAll();
  });

const healthOf = async (cluster: TestCluster, id: string) => await cluster.clock.run(cluster.node(id).health());

test('formats: members below the floor cause one problem, which names the way to upgrade, until they are upgraded', async (t) => {
  const cluster = new FormatCluster({ disks: true, ids: ['a', 'b', 'c', 'd'] });
  const belowFloor: Record<string, StartOptions> = { b: standbysReading(8), c: cluster.withoutExchange('c') };
  await cluster.found((id) => belowFloor[id] ?? {});
  for (let checks = 0; checks < 10; checks += 1) {
    await healthOf(cluster, 'a');
    await cluster.clock.pass(1_000);
  }
  const { details, isHealthy } = await healthOf(cluster, 'a');
  t.like(details, [{ code: 'memberTooOld' }]);
  t.is(details.length, 1);
  t.regex(`${details[0]?.message}: ${details[0]?.remedy}`, /read by b, c, .*upgrade every process to 0\.11 first/);
  t.true(isHealthy);
  for (const id of ['b', 'c']) await cluster.restart(id);
  await cluster.clock.pass(1_000);
  t.deepEqual((await healthOf(cluster, 'a')).problems, []);
  await cluster.stopAll();
});

test('formats: a member that is down does not count as too old, whatever this node has stored about it', async (t) => {
  const cluster = new FormatCluster({ disks: true });
  await cluster.found((id) => ({ ...cluster.storing(id, 10), ...(id === 'c' && standbysReading(8)) }));
  cluster.kill('c');
  await cluster.restart('a', cluster.storing('a', 10));
  await cluster.clock.pass(5_000);
  t.false((await healthOf(cluster, 'a')).details.some(({ code }) => code === 'memberTooOld'));
  await cluster.stopAll();
});

test('formats: a member that cannot hear this node does not count as too old', async (t) => {
  const cluster = new FormatCluster({ disks: true });
  await cluster.found(() => ({}));
  cluster.network.link('a', 'c').set({ isCut: true });
  await cluster.restart('c');
  for (let checks = 0; checks < 10; checks += 1) {
    await healthOf(cluster, 'c');
    await cluster.clock.pass(1_000);
  }
  const { details } = await healthOf(cluster, 'a');
  t.false(details.some(({ code }) => code === 'memberTooOld'));
  await cluster.stopAll();
});

test('formatVersionMax: a value below 10 is invalid', (t) => {
  const options = new FormatCluster().optionsOf('a');
  const message = /formatVersionMax is 9: pass an integer, 10 or more/;
  t.throws(() => createNode({ ...options, formatVersionMax: 9 }), { code: 'PAXAKOS_INVALID', message });
  t.notThrows(() => createNode({ ...options, formatVersionMax: 10 }));
});

test('formats: a member that has been down since this node started counts as reading version 1', async (t) => {
  const cluster = new FormatCluster({ disks: true });
  await cluster.found((id) => cluster.reading(id, 2));
  cluster.kill('c');
  await cluster.restart('a', cluster.reading('a', 2));
  await cluster.clock.pass(5_000);
  const format = cluster.formats.get('a') as Format;
  t.deepEqual([format.readBy('b'), format.readByAll], [2, 1]);
  t.regex(String(format.refusalOf(2, 'a note')), /the version of "c" is not known/);
  await cluster.stopAll();
});

test('formats: the exchange survives lost messages', async (t) => {
  const cluster = new FormatCluster();
  cluster.network.setAll({ loss: 0.5 });
  const format = await cluster.found((id) => cluster.reading(id, 2));
  for (let tries = 0; tries < 300 && format.refusalOf(2, 'a note') !== undefined; tries += 1)
    await cluster.clock.pass(200);
  t.is(format.readByAll, 2);
  await cluster.stopAll();
});

test('formatVersionMax: one node keeps the whole cluster at an old version, and still reads the new one', async (t) => {
  const cluster = new FormatCluster();
  await cluster.found((id) => ({ ...cluster.reading(id, 11), ...(id === 'b' && { formatVersionMax: 10 }) }));
  t.deepEqual(
    [...cluster.formats.values()].map(({ readByAll }) => readByAll),
    [10, 10, 10],
  );
  t.true(cluster.formats.get('b')?.accepts('a', 11));
  await cluster.stopAll();
});

test('formats: an unknown version of a message, a frame or the session table is reported with both numbers', async (t) => {
  const cluster = new FormatCluster();
  const format = await cluster.found((id) => cluster.reading(id, 2));
  t.deepEqual([format.accepts('b', 2), format.accepts('b', 7)], [true, false]);
  const stranger = cluster.network.transport('x');
  await stranger.open({ id: 'x' }, () => {}, 'paxakos');
  stranger.send([{ id: 'a' }], Uint8Array.of(0x50, 9, 0, 0, 0, 0, 0, 0));
  await cluster.clock.pass(10);
  const [message, frame] = cluster.events('a', 'trouble').map(({ trouble }) => trouble);
  t.like(message, { type: 'refused', peer: 'b' });
  t.regex(String(message?.reason), /notes .* version 7, but this release reads versions 1 to 2/);
  t.regex(String(frame?.reason), /version 9, but this release reads only version 1/);
  t.throws(() => new SessionTable([Uint8Array.of(2)]), { message: /version 2, but this release reads only version 1/ });
  await cluster.stopAll();
});
