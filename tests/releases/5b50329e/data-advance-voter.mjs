// A part of `data-program.mjs`: writes and checks the directories x, y and z of a cluster whose third member is still joining.
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { fsStorage, startNode } from 'paxakos';

const linearizable = { consistency: 'linearizable' };

/** Starts a node of the cluster that x and y found. They retain no entry that a snapshot covers. */
const startGrowing = (id, more) =>
  startNode({
    id,
    members: [{ id: 'x' }, { id: 'y' }],
    transport: 'memory:growing',
    storage: fsStorage({ directory: id, segmentBytes: 16_384, retain: { entries: 0 } }),
    snapshotEveryBytes: 2_048,
    maps: { goods: true },
    ...more,
  });

const growingKeys = Array.from({ length: 400 }, (_, at) => `key ${at}`);

/** Resolves to the running nodes x, y and z. z has an advance vote, and has not caught up, because it fetches no snapshot. */
export async function writeAdvanceVoter() {
  const startFounders = () => Promise.all(['x', 'y'].map((id) => startGrowing(id)));
  const founders = await startFounders();
  for (const key of growingKeys) await founders[0].maps.goods.set(key, key.padEnd(200, 'é'));
  // A running node could still serve the first entries from its memory.
  await Promise.all(founders.map((each) => each.stop()));
  const [x, y] = await startFounders();
  await x.members.add({ id: 'z' });
  const z = await startGrowing('z', { features: { catchUp: false } });
  while (!(await z.health()).details.some(({ code }) => code === 'stranded')) await sleep(10);
  // A call for a member that runs waits for its advance vote, and then until the new voters govern.
  await x.members.add({ id: 'z' });
  await y.maps.goods.set('last', true);
  await x.maps.goods.get('last', linearizable);
  assert.equal(z.participation.type, 'passive');
  return [x, y, z];
}

/** Without y, nothing commits unless z already has its vote, and x could not grant that vote alone. */
export async function checkAdvanceVoter() {
  const [x, z] = await Promise.all(['x', 'z'].map((id) => startGrowing(id)));
  while (z.participation.type !== 'active') await sleep(10);
  await z.maps.goods.set('after', true);
  assert.deepEqual(
    new Map((await z.maps.goods.entries(linearizable)).map(({ key, value }) => [key, value])),
    new Map([...growingKeys.map((key) => [key, key.padEnd(200, 'é')]), ['last', true], ['after', true]]),
  );
  await Promise.all([x.stop(), z.stop()]);
}
