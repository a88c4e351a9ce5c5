// Goal: a bus has one cluster of each name, and a process has one node of each id in it (H116). Method: real sockets, brokers and directories.
import { readdirSync } from 'node:fs';
import { freePort, natsServer, redisServer } from '@paxakos/servers';
import { dataFolder, until } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { connect, connectTransport, startNode, startReplica } from '../../src/index.ts';

const common = { maps: { config: true }, logger: false } as const;
const otherCluster = { code: 'PAXAKOS_INVALID', message: /^members .*another cluster named "paxakos".*option cluster/ };
const secondStart = { code: 'PAXAKOS_INVALID', message: /^cluster .*already runs the node "a"/ };

async function listing(scheme: string): Promise<string> {
  const ports = await Promise.all(['a', 'b', 'c'].map(async (id) => `${id}@127.0.0.1:${await freePort()}`));
  return `${scheme}://${ports.join()}`;
}

async function served(t: ExecutionContext, start: typeof natsServer | typeof redisServer): Promise<string> {
  const server = await start();
  t.teardown(() => server[Symbol.asyncDispose]());
  return server.url;
}

const buses: Record<string, (t: ExecutionContext) => Promise<string>> = {
  tcp: () => listing('tcp'),
  zmq: () => listing('zmq+tcp'),
  nats: (t) => served(t, natsServer),
  redis: (t) => served(t, redisServer),
  'redis with a key': async (t) => `${await served(t, redisServer)}?sharedKey=${'0'.repeat(64)}`,
};

async function startAlone(t: ExecutionContext, id: string, transport: string, more = {}) {
  const node = await startNode({ ...common, id, members: [id], transport, storage: false, ...more });
  t.teardown(() => node.stop().catch(() => {}));
  await until(`${id} has founded or failed`, () => node.clusterId !== undefined || node.status === 'failed');
  return node;
}

for (const [name, busOf] of Object.entries(buses)) {
  test.serial(
    `H116 ${name}: a founder that hears a running cluster of its name founds none, but may join it`,
    async (t) => {
      const transport = await busOf(t);
      const a = await startAlone(t, 'a', transport);
      await a.maps.config.set('key', 1);
      const b = await startAlone(t, 'b', transport);
      t.is(b.clusterId, undefined);
      t.regex((b.failure as Error).message, otherCluster.message);

      const c = { ...common, id: 'c', transport, storage: dataFolder(t) };
      await t.throwsAsync(async () => (await startReplica({ ...c, members: ['c'] })).stop(), otherCluster);
      await a.members.add({ id: 'c' });
      await using replica = await startReplica({ ...c, members: ['a', 'c'] });
      t.is((await replica.maps.config.get('key'))?.value, 1);
    },
  );

  test.serial(`H116 ${name}: of three sole founders that start together, at most one founds`, async (t) => {
    const transport = await busOf(t);
    const nodes = await Promise.all(['a', 'b', 'c'].map((id) => startAlone(t, id, transport)));
    t.true(nodes.filter(({ clusterId }) => clusterId !== undefined).length <= 1);
  });
}

for (const [name, start] of Object.entries({ nats: natsServer, redis: redisServer }))
  test.serial(
    `H116 ${name}: a founder hears one with its own id, but no client, no failed node, and no other name or prefix`,
    async (t) => {
      const bus = await served(t, start);
      const first = await startAlone(t, 'a', bus);
      // Another spelling of the address stands for another process.
      const twin = await startAlone(t, 'a', `${bus}/`);
      t.regex((twin.failure as Error).message, otherCluster.message);
      t.is((await startAlone(t, 'a', bus, { cluster: 'south' })).failure, undefined);
      t.is((await startAlone(t, 'a', `${bus}?prefix=staging`)).failure, undefined);
      await using _client = await connect({ ...common, members: ['a'], transport: bus });
      await first.stop();
      t.is((await startAlone(t, 'a', bus)).failure, undefined);
    },
  );

for (const [name, busOf] of Object.entries<(typeof buses)[string]>({ ...buses, memory: async () => 'memory:twice' }))
  test.serial(`H116 ${name}: a process cannot start a node twice, until the first one stops`, async (t) => {
    const options = { ...common, id: 'a', members: ['a'], transport: await busOf(t) };
    const storage = dataFolder(t);
    const first = await startNode({ ...options, storage: dataFolder(t) });
    t.teardown(() => first.stop());
    await t.throwsAsync(async () => (await startNode({ ...options, storage })).stop(), secondStart);
    await t.throwsAsync(async () => (await startReplica({ ...options, storage })).stop(), secondStart);
    t.deepEqual(readdirSync(storage), []);
    await first.stop();

    await using _replica = await startReplica({ ...options, storage });
    await using _sharing = await startReplica({ ...options, storage });
    await t.throwsAsync(async () => (await startReplica({ ...options, storage: dataFolder(t) })).stop(), secondStart);
  });

test.serial('H116 a process cannot start a node twice over transport objects, nor both at once', async (t) => {
  for (const bus of ['memory:objects', await served(t, natsServer), await buses['redis with a key']?.(t)]) {
    const start = async () =>
      await startNode({
        ...common,
        id: 'a',
        members: ['a', 'b'],
        transport: await connectTransport(`${bus}`),
        storage: false,
      });
    const results = await Promise.allSettled([start(), start()]);
    for (const result of results) if (result.status === 'fulfilled') await result.value.stop();
    const reasons = results.flatMap((result) => (result.status === 'rejected' ? result.reason : []));
    t.is(reasons.length, 1, bus);
    t.regex(reasons[0].message, secondStart.message);
  }
});

test.serial(
  'a process may repeat an id after a failed start, and for sole members on memory: or on any port',
  async (t) => {
    const options = { ...common, id: 'a', members: ['a'], storage: false } as const;
    await t.throwsAsync(startNode({ ...options, transport: 'memory:again', concurrency: -1 }), {
      message: /^concurrency/,
    });
    await using _again = await startNode({ ...options, transport: 'memory:again' });
    for (const transport of ['memory:', 'tcp://127.0.0.1:0']) {
      await using one = await startNode({ ...options, transport });
      await using other = await startNode({ ...options, transport });
      for (const node of [one, other]) t.is((await node.maps.config.set('key', 1)).version, 1);
    }
    const shard = { ...options, members: ['a', 'b'], transport: 'memory:' };
    await using _north = await startNode(shard);
    await t.throwsAsync(async () => (await startNode(shard)).stop(), secondStart);
  },
);
