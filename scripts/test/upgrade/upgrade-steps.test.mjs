// Goal: a running cluster of 0.10.2 follows each upgrade step that this release demands, one member at a time (H127). Method: this release first
// refuses the old settings of a member. While that member is down, the other two must commit, so each pair of settings has to connect.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { freePort, natsServer, redisServer } from '@paxakos/servers';
import { dataFolder, livenessMs, until } from '@paxakos/testing';
import test from 'ava';
import * as present from 'paxakos';
import { installRelease, releasesFolder } from '../../releases/releases.mjs';

const scratch = mkdtempSync(join(tmpdir(), 'paxakos-steps-'));
installRelease(join(releasesFolder, '79ab11fd', 'packages.tar.br'), scratch);
writeFileSync(join(scratch, 'former.mjs'), "export * from 'paxakos';");
const former = await import(pathToFileURL(join(scratch, 'former.mjs')).href);
const keyFile = join(scratch, 'bus.key');
writeFileSync(keyFile, `${'k'.repeat(32)}\n`);
test.after.always('clean up', () => rmSync(scratch, { recursive: true, force: true }));

const ids = ['a', 'b', 'c'];
const common = { maps: { steps: true }, logger: false };

/** Founds a cluster of 0.10.2. `settingsOf` returns the options of a member, for its id and its port. */
async function formerCluster(t, settingsOf, scheme = 'tcp') {
  const [folder, nodes, ports] = [dataFolder(t), new Map(), new Map()];
  for (const id of ids) ports.set(id, await freePort());
  const members = ids.map((id) => ({ id, address: `${scheme}://127.0.0.1:${ports.get(id)}` }));
  const start = async (id, { startNode }, nextSettingsOf) => {
    const usual = { id, members, transport: `tcp://127.0.0.1:${ports.get(id)}`, storage: join(folder, id) };
    const settings = nextSettingsOf(id, ports.get(id));
    const node = await startNode({ ...common, ...usual, formatVersionMax: 9, ...settings });
    nodes.set(id, node);
    await until(`${id} votes`, () => nodes.size < ids.length || node.participation.type === 'active');
  };
  let count = 0;
  const writeOnEach = async () => {
    for (const node of nodes.values()) {
      count += 1;
      t.is(await node.maps.steps.increment('count', 1, { signal: AbortSignal.timeout(livenessMs) }), count);
    }
  };
  t.teardown(() => Promise.all([...nodes.values()].map((node) => node.stop())));
  for (const id of ids) await start(id, former, settingsOf);
  await writeOnEach();
  /** Restarts each member with a release and new settings. With `refusal`, the release must first refuse the old settings. */
  const roll = async (release, nextSettingsOf, refusal) => {
    for (const id of ids) {
      await nodes.get(id).stop();
      nodes.delete(id);
      if (refusal !== undefined) await t.throwsAsync(start(id, release, settingsOf), { message: refusal });
      await writeOnEach();
      await start(id, release, nextSettingsOf);
      await writeOnEach();
    }
  };
  return { members, roll };
}

async function serverOf(t, starting) {
  const server = await starting;
  t.teardown(() => server[Symbol.asyncDispose]());
  return server;
}

const listening =
  (query, scheme = 'tcp') =>
  (_id, port) => ({ transport: `${scheme}://0.0.0.0:${port}${query}` });
const at = (transport) => () => ({ transport });

test.serial('H127: an open cluster of 0.10.2 rolls to a key, and back', async (t) => {
  const { members, roll } = await formerCluster(t, listening(''));
  const list = `tcp://${members.map(({ id, address }) => `${id}@${address.slice('tcp://'.length)}`).join()}`;
  const client = await former.connect({ ...common, members, transport: list });
  t.teardown(() => client.stop());
  await roll(present, listening(`?keyFile=${keyFile}&insecure`), /keyFile/);
  await client.maps.steps.set('old client', true);
  await client.stop();
  await roll(present, listening(`?keyFile=${keyFile}`));

  const stranger = await present.connectTransport(list);
  t.teardown(() => stranger.close());
  const refusals = new Set();
  stranger.onTrouble(({ peer, reason = '' }) => reason.includes('different keys') && refusals.add(peer));
  await stranger.open({ id: 'stranger' }, () => t.fail('the stranger has received a frame'), 'paxakos');
  stranger.send(members, Uint8Array.of(1));
  await until('each member refuses the stranger', () => refusals.size === ids.length);

  await roll(present, listening(`?keyFile=${keyFile}&insecure`));
  await roll(former, listening(''));
});

for (const scheme of ['tcp', 'zmq+tcp'])
  test.serial(`H127: an open cluster of 0.10.2 on ${scheme} rolls to insecure, and back`, async (t) => {
    const { roll } = await formerCluster(t, listening('', scheme), scheme);
    await roll(present, listening('?insecure', scheme), /insecure/);
    await roll(former, listening('', scheme));
  });

test.serial('a cluster of 0.10.2 drops the number of its Redis database', async (t) => {
  const { url } = await serverOf(t, redisServer());
  const { roll } = await formerCluster(t, at(`${url}/1`));
  await roll(present, at(url), /prefix/);
});

const passwordServers = {
  Redis: () => redisServer({ args: ['--requirepass', 'secret'] }),
  NATS: () => natsServer({ config: 'authorization { user: default, password: secret }' }),
};

for (const [name, startServer] of Object.entries(passwordServers))
  test.serial(`a cluster of 0.10.2 drops the quotes around its password for ${name}`, async (t) => {
    const { url } = await serverOf(t, startServer());
    const withPassword = (password) => at(url.replace('//', `//default:${password}@`));
    const { roll } = await formerCluster(t, withPassword('"secret"'));
    await roll(present, withPassword('secret'), /quotes/);
  });

const storages = { 'a directory': () => ({}), 'storage: false': () => ({ storage: false }) };

for (const [name, settingsOf] of Object.entries(storages))
  test.serial(`a cluster of 0.10.2 without storage rolls to ${name}`, async (t) => {
    const { roll } = await formerCluster(t, () => ({ storage: undefined }));
    await roll(present, settingsOf, /storage/);
  });

test.serial('a cluster of 0.10.2 raises its formatVersionMax, and then upgrades', async (t) => {
  const { roll } = await formerCluster(t, () => ({ formatVersionMax: 7 }));
  await roll(former, () => ({}));
  await roll(present, () => ({}), /formatVersionMax/);
});
