// Goal: a command that reads a stopped service exits with 0 only if its result is complete and current, or if the user accepts old data.
// Method: real members write directories, and the program reads them. Where the exit code adds nothing, this process makes the request.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { systemClock } from '@paxakos/core';
import { memoryNetwork } from '@paxakos/core/memory';
import { cases, dataFolder, isVerifying, skipUnless, until } from '@paxakos/testing';
import test from 'ava';
import { loadMember } from 'paxakos';
import { DemoRun } from '../demo-run.ts';
import { ran } from '../run-command.ts';
import { backupOf, crashedCopy, filesIn, get, moduleWith, post, startService } from './stopped-service.ts';

const key = { map: 'config', key: 'limit' };
const schemas = `export const maps = { config: { '~standard': { version: 1, validate: (value) => ({ value }) } } };`;

test('H1: each reading command needs --stale on a stopped member of several', async (t) => {
  const [network, members, directory] = [memoryNetwork(), ['a', 'b', 'c'], dataFolder(t)];
  const member = moduleWith(
    t,
    `import { applyWith, defineMember } from 'paxakos';
    const create = () => ({ apply: applyWith({ note() {} }), freeze: () => 1 });
    export const member = defineMember({ state: { create, thaw: create }, queries: { one: () => 1 } });`,
  );
  const options = { members, member: (await loadMember(member)).definition };
  const start = (id: string) =>
    startService(t, id === 'a' ? directory : dataFolder(t), { ...options, id, transport: network.transport(id) });
  const [a, b] = await Promise.all([start('a'), start('b'), start('c')]);
  await until('the cluster has formed', () => a.clusterId !== undefined);
  await a.schedules.plan('mail', 'ada');
  a.schedules.run('report', '0 3 29 2 *', () => {}).catch(() => {});
  await until('the schedule exists', async () => (await a.schedules.list()).length > 0);
  await a.maps.config.set('limit', 1);
  await a.stop();
  await b.maps.config.set('limit', 2);

  const file = join(dataFolder(t), 'nightly.backup');
  const run = (words: string) => ran(t, [...words.split(' '), '--data', directory]);
  const lists = ['map', 'locks', 'members', 'recipes', 'schedules', 'jobs'].map((each) => `${each} list`);
  const further = [
    ...lists,
    'map list config',
    'map export config',
    'map import config - --dry-run',
    'map limits',
    'log',
    'recipes list presence',
    'jobs list mail',
    'jobs get mail ada',
    'schedules history report',
    `query one --member ${member}`,
  ];
  for (const words of cases(
    [`backup ${file}`, 'map get config limit', `check --schemas ${moduleWith(t, schemas)}`],
    further,
  )) {
    const refused = await run(words);
    t.like(refused, { code: 3, out: '' }, words);
    t.regex(refused.err, /a is stopped, and is one of several members.* pass --stale/, words);
    if (words.startsWith('backup')) t.false(existsSync(file));
    const accepted = await run(`${words} --stale`);
    t.is(accepted.code, 0, accepted.err);
    t.regex(accepted.err + accepted.out, /can be old/, words);
  }
  // These commands read before they change, and must not advise a flag that they lack.
  for (const words of cases(['schedules pause report'], ['map delete config limit', 'map import config -']))
    t.like(await run(words), { code: 6 }, words);
});

test('H24: a stopped member of several is read although a key has expired that it cannot delete', async (t) => {
  const [network, members, directory] = [memoryNetwork(), ['a', 'b', 'c'], dataFolder(t)];
  // By the clock of the commands, the members have run two hours ago.
  const clock = { ...systemClock, wallNow: () => Date.now() - 7_200_000 };
  const start = (id: string) =>
    startService(t, id === 'a' ? directory : dataFolder(t), { members, id, clock, transport: network.transport(id) });
  const [a] = await Promise.all([start('a'), start('b'), start('c')]);
  await a.maps.config.set('code', 1, { ttlMs: 3_600_000 });
  await a.schedules.plan('mail', 'ada');
  await a.maps.config.set('limit', 1);
  await a.stop();

  t.like(await get(directory, '/api/map/get', { map: 'config', key: 'code', stale: true }), {
    item: { expiresInMs: 1 },
  });
  for (const words of ['jobs list mail', 'schedules list', 'map limits']) {
    const { code, err } = await ran(t, [...words.split(' '), '--data', directory, '--stale']);
    t.is(code, 0, err);
  }
});

/** Both codecs write JSON that the default codec can parse. The first wraps each value, as SuperJSON does. The second only has other bytes. */
const codecs = { wrapping: ['{ json: value }', '.json'], 'with other bytes': ['value', ''] };
const codecSource = ([wrapped, unwrapped]: readonly string[]): string => `
const replace = function (name, value) { return this[name] instanceof Uint8Array ? { octets: [...this[name]] } : value; };
const revive = (_, value) => (value?.octets ? Uint8Array.from(value.octets) : value);
export const codec = {
  encode: (value) => new TextEncoder().encode(JSON.stringify(${wrapped}, replace)),
  decode: (bytes) => JSON.parse(new TextDecoder().decode(bytes), revive)${unwrapped},
};`;

for (const [name, parts] of Object.entries(codecs))
  test(`H109: the data of a JSON codec ${name} is refused without that codec, and not skipped`, async (t) => {
    const define = (fields: string): string =>
      moduleWith(
        t,
        `import { applyWith, defineMember } from 'paxakos'; ${codecSource(parts)}
        const create = () => ({ apply: applyWith({ note() {} }), freeze: () => 1 });
        export const member = defineMember({ state: { create, thaw: create }, ${fields} });`,
      );
    const [right, wrong, stopped] = [define('codec'), define(''), dataFolder(t)];
    const { codec } = await import(pathToFileURL(right).href);
    const service = await startService(t, stopped, { codec });
    await service.locks.take('import');
    const onlyLocks = crashedCopy(t, stopped);
    await service.maps.config.set('limit', 1);
    const killed = crashedCopy(t, stopped);
    await service.stop();

    await t.throwsAsync(get(onlyLocks, '/api/locks'), { code: 'REFUSED', message: /another codec/ });
    if (name === 'wrapping' || isVerifying) {
      const exported = await ran(t, ['map', 'export', 'config', '--data', killed]);
      t.like(exported, { code: 6, out: '' });
      t.regex(exported.err, /another codec.* --member FILE/);
      const checked = await ran(t, ['check', '--data', killed]);
      t.is(checked.code, 1);
      t.regex(checked.out, /another codec/);
    }
    for (const directory of [killed, stopped]) {
      const before = filesIn(directory);
      for (const member of [undefined, wrong]) {
        const refusal = { code: 'REFUSED', message: /--member FILE/ };
        await t.throwsAsync(get(directory, '/api/map/get', key, member), refusal);
        await t.throwsAsync(backupOf(directory, member), refusal);
        await t.throwsAsync(post(directory, '/api/map/set', { ...key, value: 2 }, member), refusal);
      }
      t.deepEqual(filesIn(directory), before);
      t.like(await get(directory, '/api/map/get', key, right), { item: { value: 1 } });
    }
  });

/** Without these capabilities, root obeys the permissions of its own files. */
const asOwner = process.geteuid?.() === 0 ? ['setpriv', '--bounding-set=-all', '--inh-caps=-all', '--'] : ['env'];
const through = [...asOwner, process.execPath];
const [starter = '', ...flags] = asOwner;

skipUnless(
  spawnSync(starter, [...flags, 'true']).status === 0,
  'setpriv',
  test,
)('H107: the owner reads a write-protected copy of a killed service, but not a service that runs', async (t) => {
  const folder = dataFolder(t);
  const [data, copy] = [join(folder, 'data'), join(folder, 'copy')];
  const program = `import { startReplica } from 'paxakos';
  const { maps } = await startReplica({ storage: ${JSON.stringify(data)}, maps: { config: true } });
  await maps.config.set('limit', 1);
  console.error('stored');`;
  const service = new DemoRun(t, [], { through: [process.execPath, moduleWith(t, program)] });
  await service.says(/stored/);
  const run = (words: string, directory: string) => ran(t, [...words.split(' '), '--data', directory], { through });
  execFileSync('sh', ['-c', 'chmod a-w *.sock replicas/*.sock'], { cwd: data });
  t.regex((await run('map get config limit', data)).err, /this user may not enter it/);

  service.process.kill('SIGKILL');
  await service.ended();
  execFileSync('cp', ['-a', data, copy]);
  execFileSync('chmod', ['-R', 'a-w', copy]);
  try {
    const before = filesIn(copy);
    t.like(await run('map get config limit', copy), { code: 0, out: '1\n' });
    for (const words of cases(['check'], [`backup ${join(folder, 'backup')}`, 'map export config']))
      t.like(await run(words, copy), { code: 0 }, words);
    if (isVerifying) t.like(await ran(t, ['inspect', copy], { through }), { code: 0 });
    if (isVerifying) t.regex((await run('map set config limit 2', copy)).err, /EACCES/);
    t.deepEqual(filesIn(copy), before);
  } finally {
    execFileSync('chmod', ['-R', 'u+w', copy]);
  }
});
