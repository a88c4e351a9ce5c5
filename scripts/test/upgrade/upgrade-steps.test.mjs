// Goal: a running cluster of the previous release follows each upgrade step that this release demands, one member at a time. Method: this release
// first refuses the old settings of a member. While that member is down, the other two must commit, so each pair of settings has to connect.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePort } from '@paxakos/servers';
import { dataFolder, livenessMs, until } from '@paxakos/testing';
import test from 'ava';
import * as present from 'paxakos';
import { importPrevious, previousFormatMax } from '../../releases/releases.mjs';

const scratch = mkdtempSync(join(tmpdir(), 'paxakos-steps-'));
const former = await importPrevious(scratch);
test.after.always('clean up', () => rmSync(scratch, { recursive: true, force: true }));

const ids = ['a', 'b', 'c'];
const common = { maps: { steps: true }, logger: false };

/** Founds a cluster of the previous release. `settingsOf` returns the options of a member, for its id and its port. */
async function formerCluster(t, settingsOf) {
  const [folder, nodes, ports] = [dataFolder(t), new Map(), new Map()];
  for (const id of ids) ports.set(id, await freePort());
  const members = ids.map((id) => ({ id, address: `tcp://127.0.0.1:${ports.get(id)}` }));
  const start = async (id, { startNode }, nextSettingsOf) => {
    const usual = { id, members, transport: `tcp://127.0.0.1:${ports.get(id)}`, storage: join(folder, id) };
    const settings = nextSettingsOf(id, ports.get(id));
    const node = await startNode({ ...common, ...usual, formatVersionMax: previousFormatMax, ...settings });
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
  /** Restarts each member with a release and new settings, and then calls `check`. With `refusal`, the release must first refuse the old settings. */
  const roll = async (release, nextSettingsOf, refusal, check) => {
    for (const id of ids) {
      await nodes.get(id).stop();
      nodes.delete(id);
      if (refusal !== undefined) await t.throwsAsync(start(id, release, settingsOf), { message: refusal });
      await writeOnEach();
      await start(id, release, nextSettingsOf);
      await writeOnEach();
      await check?.();
    }
  };
  return { nodes, roll };
}

test.serial(
  'H41: a cluster with formatVersionMax 9 raises it as it rolls, and no member counts as too old',
  async (t) => {
    const { nodes, roll } = await formerCluster(t, () => ({ formatVersionMax: 9 }));
    const bytes = new Uint8Array(3_000).fill(7);
    const settingsOf = () => ({});
    await roll(present, settingsOf, /formatVersionMax is 9.*10 keeps the way back/, async () => {
      for (const [id, node] of nodes) {
        await node.maps.steps.set(id, bytes, { ttlMs: 3_600_000 });
        t.false((await node.health()).details.some(({ code }) => code === 'memberTooOld'));
      }
      for (const node of nodes.values())
        for (const id of ids) t.deepEqual((await node.maps.steps.get(id)).value, bytes);
    });
    await roll(former, settingsOf);
  },
);
