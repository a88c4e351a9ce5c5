// Goal: the release before `previous` holds a switch back, and refuses a switched state (H109). Method: its processes and those of the
// working tree use the same directories.

import { fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isVerifying } from '@paxakos/testing';
import test from 'ava';
import { installRelease } from '../../releases/releases.mjs';

const pathOf = (relative) => fileURLToPath(new URL(`../../../${relative}`, import.meta.url));
const [former, present] = ['old', 'new'].map((name) => mkdtempSync(join(tmpdir(), `paxakos-${name}-`)));

/** Answers each message with the version that has applied it, the number of entries, and the note that the handler has got. */
const program = `import { applyWith, defineMember, startNode, startReplica } from 'paxakos';
const [entrance, storage, newest] = process.argv.slice(2);
const partsOf = (version) => {
  const create = (count = 0) => ({ apply: applyWith({ add: ({ note = null }) => [version, ++count, note] }), freeze: () => count });
  const add = { '~standard': { version: 1, validate: (value) => ({ value: version === 1 ? {} : value }) } };
  return { version, state: { create, thaw: create }, schemas: { add }, queries: { twice: (_, number) => 2 * number } };
};
const previous = defineMember(partsOf(1));
const member = newest === '1' ? previous : defineMember({ ...partsOf(2), previous });
// With its new names, the directory would be refused whatever its state.
const options = { storage, member, formatVersionMax: 7, logger: false, stopOnSignals: true };
const starting = entrance === 'node' ? startNode({ ...options, id: 'a', members: ['a'], transport: 'memory:' }) : startReplica(options);
process.on('message', async (fields) => {
  if (Array.isArray(fields)) return process.send(await Promise.all(fields.map(async (number) => (await starting).query('twice', number))));
  const commit = await (await starting).append({ id: crypto.randomUUID(), type: 'add', ...fields });
  process.send(await commit.applied());
});
process.send(await starting.then(() => 'ready', (error) => error.code));`;

test.before('install', () => {
  installRelease(pathOf('tests/releases/9ab94b9a/packages.tar.br'), former);
  symlinkSync(pathOf('examples/node_modules'), join(present, 'node_modules'));
  for (const folder of [former, present]) writeFileSync(join(folder, 'app.mjs'), program);
});
test.after.always('clean up', () => {
  for (const folder of [former, present]) rmSync(folder, { recursive: true, force: true });
});

async function start(t, folder, entrance, expected = 'ready', version = folder === former ? '1' : '2') {
  const args = [entrance, join(present, entrance), version];
  const child = fork(join(folder, 'app.mjs'), args, { execArgv: [] });
  t.teardown(() => child.kill('SIGKILL'));
  const answer = async () => (await once(child, 'message', { signal: AbortSignal.timeout(60_000) }))[0];
  t.is(await answer(), expected);
  return {
    add: (fields = {}) => child.send(fields) && answer(),
    twice: (numbers) => child.send(numbers) && answer(),
    end: (signal) => child.kill(signal) && once(child, 'exit'),
  };
}

test.serial('queries that overlap are answered by a host of 9ab94b9a, and for its clients', async (t) => {
  const [old, young] = [await start(t, former, 'queries'), await start(t, present, 'queries', 'ready', '1')];
  for (const _ of ['refused as a batch', 'sent alone']) t.deepEqual(await young.twice([1, 2, 3]), [2, 4, 6]);
  await old.end('SIGKILL');
  t.deepEqual(await young.twice([4, 5]), [8, 10]);
  t.deepEqual(await (await start(t, former, 'queries')).twice([6, 7]), [12, 14]);
});

test.serial(
  'H109: a new field waits for the end of a host of 9ab94b9a, which then refuses the directory',
  async (t) => {
    const [old, young] = [await start(t, former, 'replica'), await start(t, present, 'replica')];
    t.deepEqual(await young.add(), [1, 1, null]);
    const noted = young.add({ note: 'aisle' });
    t.deepEqual(await old.add(), [1, 2, null]);
    await old.end('SIGKILL');
    t.deepEqual(await noted, [2, 3, 'aisle']);
    await young.end('SIGTERM');
    await start(t, former, 'replica', 'PAXAKOS_SNAPSHOT');
  },
);

if (isVerifying)
  test.serial(
    'H109: a node of 9ab94b9a without locks and maps refuses a switched state, and leaves it whole',
    async (t) => {
      const old = await start(t, former, 'node');
      await old.add();
      await old.end('SIGKILL');
      const young = await start(t, present, 'node');
      t.deepEqual(await young.add(), [2, 2, null]);
      await young.end('SIGTERM');
      await start(t, former, 'node', 'PAXAKOS_SNAPSHOT');
      t.deepEqual(await (await start(t, present, 'node')).add(), [2, 3, null]);
    },
  );
