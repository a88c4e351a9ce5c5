// Goal: if a client of the previous release reaches its cluster with some options, an upgraded client does too. Method: the recorded
// member and both clients get the same names, as files and environment variables leave them.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePort, natsServer, redisServer } from '@paxakos/servers';
import test from 'ava';
import { connect, connectTransport } from 'paxakos';
import { importPrevious } from '../../releases/releases.mjs';

const scratch = mkdtempSync(join(tmpdir(), 'paxakos-names-'));
const old = await importPrevious(scratch);
test.after.always('clean up', () => rmSync(scratch, { recursive: true, force: true }));

const spellings = [
  ['prod\n', 'a'],
  [' prod\r\n', 'a'],
  ['"prod"', 'a'],
  ['prod', ' a'],
  ["'prod'", 'a\r'],
];

async function urlOf(t, starting) {
  const server = await starting;
  t.teardown(() => server[Symbol.asyncDispose]());
  return server.url;
}

const buses = {
  memory: () => `memory:${crypto.randomUUID()}`,
  tcp: async () => `tcp://a@127.0.0.1:${await freePort()}`,
  zmq: async () =>
    `zmq+tcp://${(await Promise.all(['a', 'old', 'new'].map(async (id) => `${id}@127.0.0.1:${await freePort()}`))).join()}`,
  nats: (t) => urlOf(t, natsServer()),
  redis: (t) => urlOf(t, redisServer()),
};

for (const [bus, addressOf] of Object.entries(buses))
  for (const [cluster, id] of bus === 'memory' ? spellings : spellings.slice(0, 1))
    test(`${bus}: a client reaches a member of the previous release with the names ${JSON.stringify([cluster, id])}`, async (t) => {
      const address = await addressOf(t);
      const begin = async (start, options) => {
        const transport = await connectTransport(address);
        const process = await start({ cluster, members: [{ id }], maps: { config: true }, transport, ...options });
        t.teardown(() => process.stop());
        return process.maps.config;
      };
      await begin(old.startNode, { id, storage: mkdtempSync(join(scratch, 'node-')) });
      await (await begin(old.connect, { id: 'old' })).set('k', 1);
      t.like(await (await begin(connect, { id: 'new', logger: false })).get('k'), { value: 1 });
    });
