// Goal: `connect` reaches the nodes of `startNode` by a bus address, and explains what it cannot do.
import { freePort } from '@paxakos/servers';
import test from 'ava';
import { type ClientRequest, connect, ForbiddenError, startNode } from '../src/index.ts';

const members = [{ id: 'a' }];

test('connect: over tcp, a client needs no id and no address', async (t) => {
  const transport = `tcp://a@127.0.0.1:${await freePort()}`;
  await using node = await startNode({ id: 'a', members, transport, storage: false, maps: { config: true } });
  await using client = await connect({ members, transport, maps: { config: true } });
  await client.maps.config.set('limit', 10);
  t.is((await node.maps.config.get('limit'))?.value, 10);
  t.is(node.clients.count, 1);
});

test('startNode: over tcp, refuses a member that has no address, unlike a client', async (t) => {
  const options = {
    id: 'b',
    members: [...members, { id: 'b' }],
    transport: `tcp://a@127.0.0.1:${await freePort()}`,
    storage: false,
    locks: true,
  } as const;
  await t.throwsAsync(startNode(options), {
    code: 'PAXAKOS_INVALID',
    message: /node is "b": add this node, as id@host:port/,
  });
  await using node = await startNode({ ...options, address: `tcp://127.0.0.1:${await freePort()}` });
  t.is(node.id, 'b');
});

test('connect: over zmq+tcp, a client works if the address lists it', async (t) => {
  const transport = `zmq+tcp://a@127.0.0.1:${await freePort()},w@127.0.0.1:${await freePort()}`;
  await using node = await startNode({ id: 'a', members, transport, storage: false, maps: { config: true } });
  await using client = await connect({ id: 'w', members, transport, maps: { config: true } });
  await client.maps.config.set('limit', 10);
  t.is((await node.maps.config.get('limit'))?.value, 10);
  t.is(node.clients.count, 1);
});

test('connect: refuses a zmq+tcp address at once if the client has no id, and refuses invalid options', async (t) => {
  const code = 'PAXAKOS_INVALID';
  await t.throwsAsync(connect({ members, transport: 'zmq+tcp://0.0.0.0:7000' }), {
    code,
    message: /list the client there/,
  });
  await t.throwsAsync(connect({ members, transport: 'memory:', stopOnSignals: 1 as never }), {
    code,
    message: /stopOnSignals/,
  });
  await t.throwsAsync(connect(undefined as never), { code });
});

for (const bus of ['memory:', 'tcp://'])
  test(`connect: over ${bus}, refuses the second client with an id, and tells authorize of the first one`, async (t) => {
    const transport = bus === 'memory:' ? 'memory:twins' : `tcp://a@127.0.0.1:${await freePort()}`;
    const features = { clients: { authorize: ({ client, key }: ClientRequest) => client === 'w' && key === 'own' } };
    const common = { members, transport, maps: { config: true }, logger: false } as const;
    await using _node = await startNode({ id: 'a', ...common, storage: false, features });
    await using client = await connect({ id: 'w', ...common });
    await t.throwsAsync(connect({ id: 'w', ...common }), { code: 'PAXAKOS_OCCUPIED' });
    await client.maps.config.set('own', 1);
    await t.throwsAsync(client.maps.config.set('other', 1), { instanceOf: ForbiddenError });
  });
