// Goal: no entrance listens beyond loopback without protection, and the refusal stores nothing (H127). Method: real sockets and directories.
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePort } from '@paxakos/servers';
import { dataFolder } from '@paxakos/testing';
import test from 'ava';
import { connect, connectTransport, createNode, fsStorage, startNode, startReplica } from '../../src/index.ts';

const refusal = { code: 'PAXAKOS_INVALID', message: /^transport would listen at tcp:\/\/0\.0\.0\.0:\d+ without/ };
const common = { id: 'a', members: ['a'], maps: { config: true }, logger: false } as const;
const newState = () => ({ apply() {}, freeze: () => 0 });

const filesIn = (folder: string): readonly string[] =>
  readdirSync(folder, { recursive: true, withFileTypes: true }).flatMap((each) => (each.isFile() ? each.name : []));

for (const scheme of ['tcp', 'zmq+tcp'])
  test(`H127 ${scheme}: each entrance refuses an open bus, and writes no file`, async (t) => {
    const [transport, storage] = [`${scheme}://a@0.0.0.0:${await freePort()}`, dataFolder(t)];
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
      () => connect({ ...common, id: 'worker', transport: `${transport},worker@0.0.0.0:0` }),
    ]) {
      await t.throwsAsync(async () => (await start()).stop(), refusal, String(start));
      t.deepEqual(filesIn(storage), [], String(start));
    }
  });

test('H127 startReplica: a standby with an open bus is refused, although another process hosts the member', async (t) => {
  const [transport, storage] = [`tcp://a@0.0.0.0:${await freePort()}`, dataFolder(t)];
  const keyFile = join(dataFolder(t), 'bus.key');
  writeFileSync(keyFile, 'k'.repeat(32));
  await using host = await startReplica({ ...common, transport: `${transport}?keyFile=${keyFile}`, storage });
  await t.throwsAsync(async () => (await startReplica({ ...common, transport, storage })).stop(), refusal);
  t.is((await host.maps.config.set('key', 1)).version, 1);
});

test('connectTransport: names the equivalents of tls://', async (t) => {
  await t.throwsAsync(connectTransport('tls://me:secret@127.0.0.1:4222'), {
    message: /^address has the scheme "tls", which names no bus: for NATS, write nats\+tls:\/\/;/,
  });
});
