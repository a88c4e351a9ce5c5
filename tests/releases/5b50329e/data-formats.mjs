// A part of `data-program.mjs`: writes and checks two clusters with the same values. The cluster `capped` has kept the way back to the
// release before it open, and the cluster `newest` writes the newest formats.
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { fsStorage, startNode } from 'paxakos';

const linearizable = { consistency: 'linearizable' };
const ids = ['a', 'b', 'c'];
const clusters = { capped: { formatVersionMax: 9 }, newest: {} };

const start = (cluster, id, more) =>
  startNode({
    id,
    members: ids.map((each) => ({ id: each })),
    transport: `memory:${cluster}`,
    storage: fsStorage({ directory: `${cluster}-${id}`, segmentBytes: 16_384 }),
    // Only a stores snapshots while it runs, so that b replays the entries after a kill.
    ...(id === 'a' && { snapshotEveryBytes: 2_048 }),
    maps: { files: true },
    schedules: true,
    ...more,
  });

const bytesOf = (length) => Uint8Array.from({ length }, (_, at) => at % 251);
const values = {
  'long bytes': bytesOf(3_000),
  'long text': 'é'.repeat(3_000),
  nested: { list: [bytesOf(600), null, { short: bytesOf(2) }], text: 'é' },
};
const uploads = {
  'long text': 'é'.repeat(3_000),
  nested: { list: [1, null, { token: '"token":7' }] },
  none: undefined,
};

/** Resolves to the running nodes. */
export async function writeFormats() {
  const running = [];
  for (const [cluster, options] of Object.entries(clusters)) {
    const nodes = await Promise.all(ids.map((id) => start(cluster, id, options)));
    // The members learn each other's formats from their first messages.
    for (const node of nodes) await node.maps.files.set('first', true);
    await sleep(2_000);
    for (const [key, value] of Object.entries(values))
      await nodes[0].maps.files.set(key, value, { ttlMs: 50 * 365 * 86_400_000 });
    for (const [key, data] of Object.entries(uploads)) await nodes[1].schedules.plan('upload', key, { data });
    for (const node of nodes) await node.maps.files.get('first', linearizable);
    running.push(...nodes);
  }
  return running;
}

/** Resolves to the key and the data of each run, by key. */
async function runUploads({ schedules }) {
  const runs = [];
  const leaving = new AbortController();
  const handling = schedules.handle('upload', ({ key, data }) => runs.push([key, data]), { signal: leaving.signal });
  while ((await schedules.jobs('upload')).length > 0) await sleep(10);
  leaving.abort();
  await handling;
  return runs.sort(([one], [other]) => one.localeCompare(other));
}

/** Member c stays down. What a and b have stored about its formats must not make it look too old. */
async function checkCluster(cluster) {
  const [a, b] = await Promise.all(['a', 'b'].map((id) => start(cluster, id)));
  for (const node of [a, b])
    for (const [key, value] of Object.entries(values)) {
      assert.deepEqual((await node.maps.files.get(key, linearizable)).value, value);
      assert.ok((await node.maps.files.getExpiry(key)).expiresInMs > 86_400_000);
    }
  assert.deepEqual(await runUploads(b), Object.entries(uploads));
  await a.maps.files.set('after', bytesOf(3_000));
  assert.deepEqual((await b.maps.files.get('after', linearizable)).value, bytesOf(3_000));
  // A node uses its notes about the others only after its first second.
  await sleep(1_500);
  for (const node of [a, b]) assert.ok(!(await node.health()).details.some(({ code }) => code === 'memberTooOld'));
  await Promise.all([a.stop(), b.stop()]);
}

export const checkFormats = () => Promise.all(Object.keys(clusters).map(checkCluster));
