// Goal: a new version of a state waits for a host of the previous release that lacks it (H109). Method: replicas of that release and of the
// working tree share a directory.
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import test from 'ava';
import { installPrevious, previousFormatMax } from '../../releases/releases.mjs';

const pathOf = (relative) => fileURLToPath(new URL(`../../../${relative}`, import.meta.url));
const [former, present] = ['old', 'new'].map((name) => mkdtempSync(join(tmpdir(), `paxakos-${name}-`)));

/** Answers each message with the version that has applied it, the number of entries, and the note that the handler has got. */
const program = `import { applyWith, defineMember, startReplica } from 'paxakos';
const [storage, newest] = process.argv.slice(2);
const partsOf = (version) => {
  const create = (count = 0) => ({ apply: applyWith({ add: ({ note = null }) => [version, ++count, note] }), freeze: () => count });
  const add = { '~standard': { version: 1, validate: (value) => ({ value: version === 1 ? {} : value }) } };
  return { version, state: { create, thaw: create }, schemas: { add }, queries: { twice: (_, number) => 2 * number } };
};
const previous = defineMember(partsOf(1));
const member = newest === '1' ? previous : defineMember({ ...partsOf(2), previous });
const options = { storage, member, formatVersionMax: ${previousFormatMax}, logger: false, stopOnSignals: true };
const starting = startReplica(options);
process.on('message', async (fields) => {
  if (Array.isArray(fields)) return process.send(await Promise.all(fields.map(async (number) => (await starting).query('twice', number))));
  const commit = await (await starting).append({ id: crypto.randomUUID(), type: 'add', ...fields });
  process.send(await commit.applied());
});
process.send(await starting.then(() => 'ready', String));`;

test.before('install', () => {
  installPrevious(former);
  symlinkSync(pathOf('examples/node_modules'), join(present, 'node_modules'));
  for (const folder of [former, present]) writeFileSync(join(folder, 'app.mjs'), program);
});
test.after.always('clean up', () => {
  for (const folder of [former, present]) rmSync(folder, { recursive: true, force: true });
});

async function start(t, folder, directory, version) {
  const args = [join(present, directory), version];
  const child = fork(join(folder, 'app.mjs'), args, { execArgv: [] });
  t.teardown(() => child.kill('SIGKILL'));
  const answer = async () => (await once(child, 'message', { signal: AbortSignal.timeout(60_000) }))[0];
  t.is(await answer(), 'ready');
  return {
    add: (fields = {}) => child.send(fields) && answer(),
    twice: (numbers) => child.send(numbers) && answer(),
    end: (signal) => child.kill(signal) && once(child, 'exit'),
  };
}

test.serial('queries that overlap are answered by a host of the previous release, and for its replicas', async (t) => {
  const [old, young] = [await start(t, former, 'queries', '1'), await start(t, present, 'queries', '1')];
  t.deepEqual(await young.twice([1, 2, 3]), [2, 4, 6]);
  await old.end('SIGKILL');
  t.deepEqual(await young.twice([4, 5]), [8, 10]);
  t.deepEqual(await (await start(t, former, 'queries', '1')).twice([6, 7]), [12, 14]);
});

test.serial('H109: a new field waits for the end of a host of the previous release, which can return', async (t) => {
  const [old, young] = [await start(t, former, 'fields', '1'), await start(t, present, 'fields', '2')];
  t.deepEqual(await young.add(), [1, 1, null]);
  const noted = young.add({ note: 'aisle' });
  t.deepEqual(await old.add(), [1, 2, null]);
  await old.end('SIGKILL');
  t.deepEqual(await noted, [2, 3, 'aisle']);
  await young.end('SIGTERM');
  t.deepEqual(await (await start(t, former, 'fields', '2')).add(), [2, 4, null]);
});
