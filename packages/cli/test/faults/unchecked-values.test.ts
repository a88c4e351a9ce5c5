// Goal: an operator stores a value that nothing can check only after a confirmation, and needs none for a map that takes any value. Method: the
// program and its requests meet replicas of this process, and their stopped directories.
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { dataFolder, until } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { type ReplicaOptions, startReplica } from 'paxakos';
import { ran } from '../run-command.ts';
import { get, moduleWith, post, startService } from './stopped-service.ts';

const validate = (value: unknown) => (typeof value === 'number' ? { value } : { issues: [{ message: 'no number' }] });
const numbers = { '~standard': { version: 1, vendor: 'test', validate } } as const;
const lines = ['{"key":"rate","value":"ten"}'];

async function start(t: ExecutionContext, storage: string, options: Partial<ReplicaOptions>) {
  const replica = await startReplica({ storage, logger: false, ...options });
  t.teardown(() => replica.stop());
  return replica;
}

/** Resolves to the outcome of both routes that write a value, which must agree. */
async function outcomeOf(directory: string, map: string, member?: string): Promise<string> {
  const codeOf = (path: string, fields: object): Promise<string> =>
    post(directory, `/api/map/${path}`, { map, ...fields }, member).then(
      () => 'saved',
      ({ code }) => code,
    );
  return [...new Set([await codeOf('set', { key: 'rate', value: 'ten' }), await codeOf('import', { lines })])].join();
}

test('a map that only a process beside the host declares needs a confirmation, unless it takes any value', async (t) => {
  const data = dataFolder(t);
  const host = await start(t, data, { maps: { plain: true, disputed: true } });
  const maps = { limits: numbers, disputed: numbers, flags: true, remote: numbers };
  const script = await start(t, data, { maps, canHost: false });
  for (const name of Object.keys(maps)) await Reflect.get(script.maps, name).set('rate', 10);
  await start(t, data, { maps: { limits: numbers, disputed: numbers, flags: true } });
  await until('the census', async () => Object(await get(data, '/api/status')).processes.length === 2);
  t.true(host.isHost);
  for (const map of ['limits', 'disputed', 'remote']) t.is(await outcomeOf(data, map), 'PAXAKOS_ADMIN_UNSAFE', map);
  for (const map of ['plain', 'flags']) t.is(await outcomeOf(data, map), 'saved', map);

  const cli = (words: string, input = '') => ran(t, [...words.split(' '), '--data', data], { input });
  const stored = async () => Object(await get(data, '/api/map/get', { map: 'limits', key: 'rate' })).item.value;
  for (const { code, err } of [await cli('map set limits rate ten'), await cli('map import limits -', lines[0])]) {
    t.is(code, 2);
    t.regex(err, /does not know the schema of the map "limits".*confirm with --yes/s);
  }
  const trial = await cli('map import limits - --dry-run', lines[0]);
  t.is(trial.code, 0);
  t.regex(trial.err, /does not know the schema/);
  t.is(await stored(), 10);
  t.like(await cli('map set limits rate 20 --yes'), { code: 0 });
  t.is(await stored(), 20);
  t.like(await cli('map import limits - --yes', lines[0]), { code: 0 });
  t.is(await stored(), 'ten');
});

test('a stopped service needs a confirmation, unless its module checks the value, or its map takes any value', async (t) => {
  const data = dataFolder(t);
  await (await startService(t, data, { maps: { config: true, limits: numbers } })).stop();
  for (const map of ['limits', 'confg']) t.is(await outcomeOf(data, map), 'PAXAKOS_ADMIN_UNSAFE', map);
  t.is(await outcomeOf(data, 'config'), 'saved');
  const module = moduleWith(
    t,
    `import { defineMember } from 'paxakos';
export const member = defineMember({ maps: { config: true, limits: { '~standard': { version: 1, validate: ${String(validate)} } } } });`,
  );
  t.is(await outcomeOf(data, 'limits', module), 'PAXAKOS_INVALID');
  const note = join(data, 'service.note');
  writeFileSync(note, readFileSync(note, 'utf8').replace(/(maps:\w{8})[^,]*/, '$1'));
  t.is(await outcomeOf(data, 'config'), 'PAXAKOS_ADMIN_UNSAFE', 'a damaged note counts as none');
  // Release 0.11 does not record the maps.
  rmSync(note);
  t.is(await outcomeOf(data, 'config'), 'PAXAKOS_ADMIN_UNSAFE');
  t.is(await outcomeOf(data, 'config', module), 'saved');
  t.like(await ran(t, ['map', 'set', 'config', 'rate', '1', '--yes', '--data', data]), { code: 0 });
});

test('a stopped member that declares no map takes any value as it did before, but not a replica', async (t) => {
  const served = dataFolder(t);
  const shared = dataFolder(t);
  await (await startService(t, served, { maps: {} })).stop();
  t.is(await outcomeOf(served, 'config'), 'saved');
  await (await start(t, shared, {})).stop();
  t.is(await outcomeOf(shared, 'config'), 'PAXAKOS_ADMIN_UNSAFE');
});
