// Goal: no entrance uses a bus beyond loopback without protection, and the refusal stores nothing (H127). Method: real sockets, brokers and
// directories. 0.0.0.0 is no loopback address, but no packet to it leaves the machine.
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePort, natsServer, redisServer } from '@paxakos/servers';
import { dataFolder } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import {
  clusterFromEnvironment,
  connect,
  connectTransport,
  createNode,
  fsStorage,
  startNode,
  startReplica,
} from '../../src/index.ts';

const refusal = { code: 'PAXAKOS_INVALID', message: /^transport would .*0\.0\.0\.0\S* without.*keyFile.*insecure/ };
const common = { id: 'a', members: ['a'], maps: { config: true }, logger: false } as const;
const newState = () => ({ apply() {}, freeze: () => 0 });

const filesIn = (folder: string): readonly string[] =>
  readdirSync(folder, { recursive: true, withFileTypes: true }).flatMap((each) => (each.isFile() ? each.name : []));

const key = '0123456789abcdef'.repeat(4);
const brokers = {
  nats: (password?: string) =>
    natsServer({ config: password ? `authorization { user: default, password: ${password} }` : '' }),
  redis: (password?: string) => redisServer({ args: password ? ['--requirepass', password] : [] }),
};

async function openBus(t: ExecutionContext, scheme: string): Promise<string> {
  if (scheme !== 'nats' && scheme !== 'redis')
    return `${scheme}://a@0.0.0.0:${await freePort()},worker@0.0.0.0:${await freePort()}`;
  const server = await brokers[scheme]();
  t.teardown(() => server[Symbol.asyncDispose]());
  return `${scheme}://0.0.0.0:${server.port}`;
}

for (const scheme of ['tcp', 'zmq+tcp', 'nats', 'redis']) {
  test(`H127 ${scheme}: each entrance refuses an open bus, and writes no file`, async (t) => {
    const transport = await openBus(t, scheme);
    const storage = dataFolder(t);
    const builder = createNode({
      id: 'a',
      members: ['a'],
      state: { create: newState, thaw: newState },
      transport: await connectTransport(transport),
      storage: fsStorage({ directory: storage }),
    });
    for (const start of [
      () => builder.start(),
      () => startNode({ ...common, transport, storage }),
      () => startReplica({ ...common, transport, storage }),
      () => connect({ ...common, id: 'worker', transport }),
    ]) {
      await t.throwsAsync(async () => (await start()).stop(), refusal, String(start));
      t.deepEqual(filesIn(storage), [], String(start));
    }
  });

  test(`H127 ${scheme}: a key admits only those who have it, from a file or from a variable`, async (t) => {
    const bus = await openBus(t, scheme);
    const storage = dataFolder(t);
    const keyFile = join(dataFolder(t), 'bus.key');
    writeFileSync(keyFile, `${key}\n`);
    const variables = { PAXAKOS_ID: 'a', PAXAKOS_MEMBERS: 'a', PAXAKOS_BUS: bus, PAXAKOS_BUS_KEY: key };
    await using host = await startReplica({ ...common, storage, ...clusterFromEnvironment(variables) });
    await host.maps.config.set('session', 'private');
    const standby = async () => (await startReplica({ ...common, transport: bus, storage })).stop();
    await t.throwsAsync(standby, refusal, 'a standby is refused, although another process hosts the member');

    const asWorker = { ...common, id: 'worker' };
    for (const query of ['insecure', `sharedKey=${'f'.repeat(64)}`]) {
      const stranger = connect({ ...asWorker, transport: `${bus}?${query}`, signal: AbortSignal.timeout(1_500) });
      await t.throwsAsync(async () => (await stranger).stop(), undefined, query);
    }
    await using client = await connect({ ...asWorker, transport: `${bus}?keyFile=${keyFile}` });
    t.is((await client.maps.config.get('session'))?.value, 'private');
  });

  test(`${scheme}: the refusal of an empty key file names the file`, async (t) => {
    const keyFile = join(dataFolder(t), 'bus.key');
    writeFileSync(keyFile, '\n');
    const { message } = await t.throwsAsync(connectTransport(`${scheme}://0.0.0.0:1?keyFile=${keyFile}`));
    t.true(message.startsWith(`address: keyFile is "${keyFile}", which is empty`), message);
  });
}

for (const [scheme, start] of Object.entries(brokers))
  test(`${scheme}: a login, or insecure, allows a server beyond loopback, and localhost needs neither`, async (t) => {
    await using closed = await start('hush');
    await using open = await start();
    const addresses = [
      `default:hush@0.0.0.0:${closed.port}`,
      `0.0.0.0:${open.port}?insecure`,
      `localhost:${open.port}`,
    ];
    for (const address of addresses) {
      await using node = await startNode({ ...common, transport: `${scheme}://${address}`, storage: false });
      t.is((await node.maps.config.set('key', 1)).version, 1, address);
    }
  });

test('connectTransport: names the equivalents of tls://', async (t) => {
  await t.throwsAsync(connectTransport('tls://me:secret@127.0.0.1:4222'), {
    message: /^address has the scheme "tls", which names no bus: for NATS, write nats\+tls:\/\/;/,
  });
});
