// Writes the data directories of three nodes, or checks them. The record of a release contains a copy of this file, which stays unchanged.
//
//   node data-program.mjs stop|kill   writes the directories a, b and c, a backup, and facts.json; then stops cleanly, or by SIGKILL
//   node data-program.mjs open        starts the nodes on these directories, and checks all data
//   node data-program.mjs restore     founds a new cluster from the backup, and checks all data
import assert from 'node:assert/strict';
import { readFile, writeFile } from 'node:fs/promises';
import { applyWith, BytesMap, fsStorage, StateMap, startNode } from 'paxakos';

const [, , mode] = process.argv;
const ids = ['a', 'b', 'c'];
const linearizable = { consistency: 'linearizable' };
const textOf = (number) => `note ${number}: äö€`;
const noteOf = (number) => ({ id: `note ${number}`, type: 'note', number, bytes: Uint8Array.of(number, 255) });

class Notes {
  constructor({ order = [], texts, blobs } = {}) {
    this.order = [...order];
    this.texts = new StateMap(texts);
    this.blobs = new BytesMap(blobs);
  }
  apply = applyWith({
    note: ({ id, number, bytes }) => {
      this.texts.set(id, textOf(number));
      this.blobs.set(id, bytes);
      return this.order.push(number);
    },
  });
  freeze = () => ({ order: [...this.order], texts: this.texts.freeze(), blobs: this.blobs.freeze() });
}

async function start(id) {
  const isRestoring = mode === 'restore';
  const node = await startNode({
    id,
    members: ids.map((each) => ({ id: each })),
    state: { create: () => new Notes(), thaw: (frozen) => new Notes(frozen) },
    transport: 'memory:',
    storage: fsStorage({ directory: isRestoring ? `restored-${id}` : id, segmentBytes: 16_384 }),
    // Nodes a and b store snapshots while they run. Node c has only its log, unless it stops cleanly.
    ...(id !== 'c' && { snapshotEveryBytes: 2_048 }),
    // The locks of a and b expire soon after a restart, and those of c stay.
    locks: { durationMs: id === 'c' ? 3_600_000 : 1_000 },
    maps: { config: true },
    ...(isRestoring && { starting: { as: 'founder', snapshot: await readFile('backup') } }),
  });
  // A node that discards its data would get a correct copy from the others, and hide the fault.
  node.on('eject', ({ reason }) => {
    console.error(`${id} has discarded its state`, reason);
    process.exit(1);
  });
  return node;
}

/** Adds ten notes, the last one with a ticket. Changes keys of the map, and takes a lock. Resolves to what a reader must find. */
async function writePart(node, part) {
  const last = part * 10 + 10;
  for (let number = last - 9; number < last; number += 1) await node.append(noteOf(number));
  const ticket = (await node.session()).next();
  await node.append(noteOf(last), { session: ticket });
  const { config } = node.maps;
  await config.set(`deleted ${part}`, 0);
  await config.delete(`deleted ${part}`);
  await config.set(`kept ${part}`, { list: [part, null, 'é'] });
  await config.set(`expiring ${part}`, part, { ttlMs: 86_400_000 });
  const { token } = await node.locks.take(`lock ${part}`, { value: part });
  return { last, ticket, token, keys: await config.entries(linearizable) };
}

async function write([a, b, c]) {
  await a.setConcurrency(77);
  const early = await writePart(a, 0);
  const { token } = await c.locks.take('held', { value: 'by c' });
  await a.read(() => undefined, linearizable);
  await writeFile('backup', await a.takeSnapshot());
  const late = await writePart(b, 1);
  const held = [{ node: 'c', token, value: 'by c' }];
  await writeFile('facts.json', JSON.stringify({ mode, clusterId: a.clusterId, held, parts: [early, late] }));
  if (mode === 'kill') process.kill(process.pid, 'SIGKILL');
}

async function check(nodes) {
  const facts = JSON.parse(await readFile('facts.json', 'utf8'));
  const parts = facts.parts.slice(0, mode === 'restore' ? 1 : 2);
  const { last, keys } = parts.at(-1);
  for (const [part, { ticket, token, last: repeated }] of parts.entries()) {
    const commit = await nodes[2].append(noteOf(repeated), { session: ticket });
    assert.equal(await commit.applied(), repeated, 'a repeated ticket returns its first outcome');
    const lock = await nodes[2].locks.take(`lock ${part}`);
    assert.ok(lock.token > token, 'fencing tokens keep rising');
  }
  const wasReleased = mode === 'open' && facts.mode === 'stop';
  if (!wasReleased) assert.deepEqual(await nodes[0].locks.holdersOf('held'), facts.held);
  const numbers = Array.from({ length: last }, (_, at) => at + 1);
  for (const node of nodes) {
    const found = await node.read(
      ({ own }) =>
        own.order.map((number) => [number, own.texts.get(`note ${number}`), [...own.blobs.get(`note ${number}`)]]),
      linearizable,
    );
    assert.deepEqual(
      found,
      numbers.map((number) => [number, textOf(number), [number, 255]]),
    );
    assert.deepEqual(await node.maps.config.entries(linearizable), keys);
    assert.equal(node.clusterId === facts.clusterId, mode === 'open');
  }
  console.log('all data is there');
}

const nodes = await Promise.all(ids.map(start));
await (['stop', 'kill'].includes(mode) ? write(nodes) : check(nodes));
await Promise.all(nodes.map((node) => node.stop()));
