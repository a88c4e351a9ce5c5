// Goal: a running cluster of 0.10.2 with an open bus follows the upgrade step one member at a time, and arrives at a key (H127). Method: members of
// both releases listen on all interfaces. While each member is down, the other two must commit, so each pair of settings has to connect.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { freePort } from '@paxakos/servers';
import { dataFolder, livenessMs, until } from '@paxakos/testing';
import test from 'ava';
import * as present from 'paxakos';
import { installRelease, releasesFolder } from '../../releases/releases.mjs';

const scratch = mkdtempSync(join(tmpdir(), 'paxakos-open-'));
installRelease(join(releasesFolder, '79ab11fd', 'packages.tar.br'), scratch);
writeFileSync(join(scratch, 'former.mjs'), "export * from 'paxakos';");
const former = await import(pathToFileURL(join(scratch, 'former.mjs')).href);
const keyFile = join(scratch, 'bus.key');
writeFileSync(keyFile, `${'k'.repeat(32)}\n`);
test.after.always('clean up', () => rmSync(scratch, { recursive: true, force: true }));

const ids = ['a', 'b', 'c'];
const common = { maps: { steps: true }, logger: false };

/** Founds an open cluster of 0.10.2. `roll` restarts each member with a release and the parameters of its bus address. */
async function openCluster(t) {
  const [folder, nodes, ports] = [dataFolder(t), new Map(), new Map()];
  for (const id of ids) ports.set(id, await freePort());
  const members = ids.map((id) => ({ id, address: `tcp://127.0.0.1:${ports.get(id)}` }));
  const start = async (id, { startNode }, query) => {
    const transport = `tcp://0.0.0.0:${ports.get(id)}${query}`;
    const storage = join(folder, id);
    nodes.set(id, await startNode({ ...common, id, members, transport, storage, formatVersionMax: 9 }));
  };
  let count = 0;
  const writeOnEach = async () => {
    for (const node of nodes.values()) {
      count += 1;
      t.is(await node.maps.steps.increment('count', 1, { signal: AbortSignal.timeout(livenessMs) }), count);
    }
  };
  t.teardown(() => Promise.all([...nodes.values()].map((node) => node.stop())));
  for (const id of ids) await start(id, former, '');
  await writeOnEach();
  const roll = async (release, query) => {
    for (const id of ids) {
      await nodes.get(id).stop();
      nodes.delete(id);
      await writeOnEach();
      await start(id, release, query);
      await writeOnEach();
    }
  };
  return { members, roll };
}

test.serial('H127: an open cluster of 0.10.2 rolls to a key, and back', async (t) => {
  const { members, roll } = await openCluster(t);
  const list = `tcp://${members.map(({ id, address }) => `${id}@${address.slice('tcp://'.length)}`).join()}`;
  const client = await former.connect({ ...common, members, transport: list });
  t.teardown(() => client.stop());
  await roll(present, `?keyFile=${keyFile}&insecure`);
  await client.maps.steps.set('old client', true);
  await client.stop();
  await roll(present, `?keyFile=${keyFile}`);

  const stranger = await present.connectTransport(list);
  t.teardown(() => stranger.close());
  const refusals = new Set();
  stranger.onTrouble(({ peer, reason = '' }) => reason.includes('different keys') && refusals.add(peer));
  await stranger.open({ id: 'stranger' }, () => t.fail('the stranger has received a frame'), 'paxakos');
  stranger.send(members, Uint8Array.of(1));
  await until('each member refuses the stranger', () => refusals.size === ids.length);

  await roll(present, `?keyFile=${keyFile}&insecure`);
  await roll(former, '');
});

test.serial('H127: an open cluster of 0.10.2 rolls to insecure, and back', async (t) => {
  const { roll } = await openCluster(t);
  await roll(present, '?insecure');
  await roll(former, '');
});
