// Goal: a command uses the directory of a stopped service only as far as that is safe. Method: real members write directories, and the
// requests of commands run in this process. `stopped-repair.test.ts` runs the program.
import { chownSync, existsSync, mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { jsonCodec } from '@paxakos/core';
import { memoryNetwork } from '@paxakos/core/memory';
import { dataFolder, skipUnless, until } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { fsStorage, loadMember, startReplica } from 'paxakos';
import { BackupFile } from '../../src/backup/backup-file.ts';
import { foundCluster } from '../../src/backup/found-cluster.ts';
import { placeBackup } from '../../src/backup/place-backup.ts';
import {
  asCommand,
  backupOf,
  crashedCopy,
  filesIn,
  get,
  moduleWith,
  post,
  startService,
  statsOf,
} from './stopped-service.ts';

const key = { map: 'config', key: 'limit' };
const setTo = (directory: string, value: unknown, member?: string) =>
  post(directory, '/api/map/set', { ...key, value }, member);
const refused = (message: RegExp) => ({ code: 'REFUSED', message });

const readings: Readonly<Record<string, object>> = {
  '/api/map/list': { map: 'config' },
  '/api/maps/sizes': {},
  '/api/maps/limits': {},
  '/api/members': {},
  '/api/locks': {},
  '/api/log': {},
  '/api/recipes': {},
  '/api/schedules': {},
  '/api/schedules/history': { name: 'report' },
  '/api/jobs': {},
  '/api/jobs/list': { kind: 'mail' },
  '/api/jobs/get': { kind: 'mail', key: 'ada' },
};

async function fill(node: Awaited<ReturnType<typeof startService>>): Promise<void> {
  await node.schedules.plan('mail', 'ada');
  node.schedules.run('report', '0 3 29 2 *', () => {}).catch(() => {});
  await until('the schedule exists', async () => (await node.schedules.list()).length > 0);
  await node.maps.config.set('limit', 1);
}

const readAll = (directory: string): Promise<object> =>
  asCommand(directory, async (client) => {
    for (const [path, fields] of Object.entries(readings)) await client.get(path, { ...fields });
    return await client.get('/api/map/get', key);
  });

const seats = `import { applyWith, defineMember } from 'paxakos';
const seats = (free = 100) => ({
  apply: applyWith({ book: ({ count }) => (free -= count), fail: () => { throw new Error('a bug'); } }),
  freeze: () => free,
});
const first = defineMember({ state: { create: seats, thaw: seats }, queries: { free: (state) => state.freeze() } });
export const member = first;`;
const doubledSeats = seats.replace(
  'member = first',
  'member = defineMember({ version: 2, previous: first, migrate: (free) => 2 * free, state: first.state, queries: first.queries })',
);

async function startShop(t: ExecutionContext, directory: string, file: string, options: object = {}) {
  const node = await startService(t, directory, { member: (await loadMember(file)).definition, ...options });
  const append = async (entry: object): Promise<unknown> =>
    (await node.append({ id: crypto.randomUUID(), ...entry } as never)).applied();
  return Object.assign(node, { book: (count: number) => append({ type: 'book', count }), send: append });
}

test('--data: a sole member is read without a change, and changed without a loss, after a stop and after a kill', async (t) => {
  const stopped = dataFolder(t);
  const node = await startService(t, stopped);
  await fill(node);
  const killed = crashedCopy(t, stopped);
  await node.stop();
  for (const directory of [stopped, killed]) {
    const before = filesIn(directory);
    t.like(await readAll(directory), { item: { value: 1 }, isStale: false });
    const snapshot = [await backupOf(directory)];
    t.deepEqual(filesIn(directory), before);
    const restored = await startService(t, dataFolder(t), { starting: { as: 'founder', snapshot } });
    t.like(await restored.maps.config.get('limit'), { value: 1 });

    const snapshots = filesIn(directory, /^snapshot.*state$/);
    await asCommand(directory, async (client) => {
      await client.get('/api/map/get', key);
      await Promise.all([2, 3].map((at) => client.post('/api/map/set', { ...key, key: `${at}`, value: at })));
      await client.post('/api/schedules/pause', { name: 'report' });
    });
    await post(directory, '/api/jobs/pause', { kind: 'mail' });
    t.deepEqual(filesIn(directory, /^snapshot.*state$/), snapshots);
    const again = await startService(t, directory);
    t.like(await again.maps.config.entries(), [{ value: 1 }, { value: 2 }, { value: 3 }]);
    t.like(await again.schedules.list(), [{ isPaused: true }]);
    t.like(await again.schedules.job('mail', 'ada'), { attempt: 0 });
    t.deepEqual(again.members.all, [{ id: 'a', address: 'tcp://10.0.0.1:7000' }]);
  }
});

test('H1: a member of several is read as old data, and neither votes nor changes', async (t) => {
  const network = memoryNetwork();
  const members = ['a', 'b', 'c'];
  const stopped = dataFolder(t);
  const start = (id: string) =>
    startService(t, id === 'a' ? stopped : dataFolder(t), { id, members, transport: network.transport(id) });
  const nodes = await Promise.all(members.map(start));
  const [a] = nodes as [(typeof nodes)[number]];
  // A cluster forms only while all founders run.
  await until('the cluster has formed', () => nodes.every(({ clusterId }) => clusterId !== undefined));
  // Otherwise b and c could commit everything before the disk of a has any of it.
  await nodes[2]?.stop();
  await fill(a);
  // A member stores the news of a commit with its next entry.
  await a.maps.config.set('later', 1);
  await a.maps.config.set('latest', 1);
  const killed = crashedCopy(t, stopped);
  await a.stop();
  for (const directory of [stopped, killed]) {
    const before = filesIn(directory);
    t.like(await readAll(directory), { item: { value: 1 }, isStale: true });
    const snapshot = [await backupOf(directory)];
    await t.throwsAsync(setTo(directory, 2), refused(/a, one of several members \(a, b, c\).* needs their majority/));
    t.deepEqual(filesIn(directory), before);
    const restored = await startService(t, dataFolder(t), { starting: { as: 'founder', snapshot } });
    t.like(await restored.maps.config.get('limit'), { value: 1 });
  }
});

for (const votes of [true, false])
  test(`H1: a sole member whose last write adds a ${votes ? 'voter' : 'learner'} is one of several`, async (t) => {
    const directory = dataFolder(t);
    const storage = fsStorage({ directory, segmentBytes: 16_384 });
    const append = storage.append.bind(storage);
    let killed: string | undefined;
    storage.append = async (records) => {
      await append(records);
      if (records.some(({ parts }) => Buffer.concat(parts).includes('newcomer'))) killed ??= crashedCopy(t, directory);
    };
    const node = await startService(t, directory, { storage });
    await node.maps.config.set('limit', 1);
    node.members.add({ id: 'newcomer', votes }, { force: true }).catch(() => {});
    await until('the entry is durable', () => killed !== undefined);
    const before = filesIn(`${killed}`);
    await t.throwsAsync(setTo(`${killed}`, 2), refused(/one of several members/));
    t.like(await get(`${killed}`, '/api/map/get', key), { item: { value: 1 }, isStale: true });
    t.deepEqual(filesIn(`${killed}`), before);
  });

test('H109: an own state needs its module only for its entries, and is neither dropped nor migrated', async (t) => {
  const [stopped, first, second] = [dataFolder(t), moduleWith(t, seats), moduleWith(t, doubledSeats)];
  // The service reads version 2, but has ended before its switch.
  const shop = await startShop(t, stopped, second, { flags: { editGuard: false, memberVersion: false } });
  await shop.book(10);
  await shop.maps.config.set('limit', 1);
  const killed = crashedCopy(t, stopped);
  await shop.stop();

  const before = filesIn(killed);
  for (const request of [() => get(killed, '/api/map/get', key), () => setTo(killed, 2), () => backupOf(killed)])
    await t.throwsAsync(request, refused(/entry of the type "book".* --member FILE/));
  t.regex(JSON.stringify(await get(killed, '/api/log')), /"count":10/);
  t.deepEqual(filesIn(killed), before);
  await asCommand(
    killed,
    async (client) => {
      await client.post('/api/map/set', { ...key, value: 2 });
      t.like(await client.get('/api/query', { name: 'free' }), { result: 90 });
    },
    second,
  );

  await setTo(stopped, 2);
  const starting = { as: 'founder', snapshot: [await backupOf(stopped)] };
  for (const [directory, options] of [[killed], [stopped], [dataFolder(t), { starting }]] as const) {
    const again = await startShop(t, directory, first, options);
    t.is(await again.book(1), 89);
    t.like(await again.maps.config.get('limit'), { value: 2 });
  }
});

test('H105: after a handler has thrown, the backup ends before that entry, and nothing changes', async (t) => {
  const [directory, file] = [dataFolder(t), moduleWith(t, seats)];
  const shop = await startShop(t, directory, file, { flags: { editGuard: false } });
  await shop.book(10);
  await t.throwsAsync(shop.send({ type: 'fail' }));
  await shop.stop();
  await t.throwsAsync(setTo(directory, 2, file), refused(/cannot be applied.* corrected module/));
  const starting = { as: 'founder', snapshot: [await backupOf(directory, file)] };
  t.is(await (await startShop(t, dataFolder(t), file, { starting })).book(1), 89);
});

test('H106: a service without maps gets no entry of a map, and can read its backup', async (t) => {
  const file = moduleWith(t, seats);
  const plain = { maps: undefined, schedules: false };
  // With a codec of its own, a service declares no formats.
  for (const options of [plain, { ...plain, codec: { ...jsonCodec } }]) {
    const directory = dataFolder(t);
    const shop = await startShop(t, directory, file, options);
    await shop.setConcurrency(77);
    const empty = crashedCopy(t, directory);
    await shop.book(10);
    await shop.stop();
    await t.throwsAsync(backupOf(empty), refused(/holds no data yet/));
    for (const each of [empty, directory])
      await t.throwsAsync(setTo(each, 2, file), refused(/shows that its service has maps/));
    const lacking = { code: 'NOT_FOUND', message: /has no maps/ };
    await t.throwsAsync(get(directory, '/api/maps/sizes'), options === plain ? lacking : refused(/--member FILE/));
    const starting = { as: 'founder', snapshot: [await backupOf(directory, file)] };
    t.is(await (await startShop(t, dataFolder(t), file, { ...options, starting })).book(1), 89);
  }
});

test('--data: a service with maps that has stored nothing yet can be read and changed', async (t) => {
  const running = dataFolder(t);
  await (await startService(t, running)).setConcurrency(77);
  const directory = crashedCopy(t, running);
  t.like(await get(directory, '/api/jobs'), { kinds: [] });
  await setTo(directory, 2);
  t.like(await (await startService(t, directory)).maps.config.get('limit'), { value: 2 });
});

for (const options of [{ formatVersionMax: 10 }, { codec: { ...jsonCodec } }])
  test(`H106: a change works, and stores no snapshot, in a service with ${JSON.stringify(options)}`, async (t) => {
    const directory = dataFolder(t);
    const node = await startService(t, directory, options);
    await fill(node);
    await node.stop();
    const snapshots = filesIn(directory, /^snapshot/);
    // The second command gets the limit from the first one.
    for (const value of [2, 3]) {
      t.like(await post(directory, '/api/jobs/pause', { kind: 'mail' }), { isPaused: true });
      await setTo(directory, value);
    }
    t.deepEqual(filesIn(directory, /^snapshot/), snapshots);
  });

for (const formatVersionMax of [10, 11])
  test(`H106: a change raises no format beyond that of a service with formatVersionMax ${formatVersionMax}`, async (t) => {
    const directory = dataFolder(t);
    const node = await startService(t, directory, { formatVersionMax });
    await node.maps.config.set('limit', 1);
    await node.stop();
    // A change of jobs uses format 11 where it may. The second command gets the limit from the first one.
    for (const kind of ['mail', 'sms']) await post(directory, '/api/jobs/pause', { kind });
    t.is(/"format":(\d+)/.exec(String(await backupOf(directory)))?.[1], `${formatVersionMax}`);
  });

test('H106: a backup keeps the stored format, although the last host could have used a later one', async (t) => {
  const directory = dataFolder(t);
  const node = await startService(t, directory, { formatVersionMax: 10 });
  await node.maps.config.set('limit', 1, { ttlMs: 600_000 });
  await node.stop();
  // A host beside a replica of 0.11 leaves such a claim.
  const claim = join(directory, 'claim-1');
  writeFileSync(claim, readFileSync(claim, 'utf8').replace('"maps":10', '"maps":11'));
  const backup = await asCommand(directory, async (client) => {
    await client.get('/api/jobs', {});
    return Buffer.concat(await (await client.open('GET', '/api/backup', {})).toArray());
  });
  t.is(/"format":(\d+)/.exec(String(backup))?.[1], '10');
  await post(directory, '/api/jobs/pause', { kind: 'mail' });
  t.is(/"format":(\d+)/.exec(String(await backupOf(directory)))?.[1], '11');
});

test('a read meets the limits and the form of values that a write of the service would meet', async (t) => {
  const directory = dataFolder(t);
  const node = await startService(t, directory);
  await node.maps.config.set('limit', 1);
  await node.stop();
  const before = filesIn(directory);
  t.like(await get(directory, '/api/maps/limits'), { keysMax: 1_048_576 });
  const line = JSON.stringify({ key: 'k', value: { $bytes: Buffer.alloc(300_000).toBase64() } });
  const checked = await post(directory, '/api/map/check-import', { map: 'config', lines: [line] });
  const [{ addedBytes }] = Reflect.get(checked, 'keys');
  t.is(Math.floor(addedBytes / 100_000), 3);
  t.deepEqual(filesIn(directory), before);
});

test('H72: a restored directory is read, but only its service may continue it', async (t) => {
  const [folder, source] = [dataFolder(t), dataFolder(t)];
  const node = await startService(t, source);
  await node.maps.config.set('limit', 1);
  await node.stop();
  writeFileSync(join(folder, 'backup'), await backupOf(source));
  const file = new BackupFile(join(folder, 'backup'));
  t.teardown(() => file[Symbol.dispose]());
  const { image } = await file.check();
  const [placed, founded] = [join(folder, 'placed'), join(folder, 'founded')];
  await placeBackup(file, placed);
  await foundCluster(file, image, [{ member: { id: 'a' }, directory: founded }]);
  for (const directory of [placed, founded]) {
    const before = filesIn(directory);
    t.like(await get(directory, '/api/map/get', key), { item: { value: 1 } });
    await t.throwsAsync(setTo(directory, 2), refused(/restored backup, from which no service has started/));
    t.deepEqual(filesIn(directory), before);
    const service = await startService(t, directory);
    await service.maps.config.set('limit', 3);
    await service.stop();
    await t.notThrowsAsync(setTo(directory, 2));
  }
});

test('H116: a directory without a cluster never becomes one', async (t) => {
  const folder = dataFolder(t);
  const [missing, empty, waiting] = [join(folder, 'missing'), join(folder, 'empty'), join(folder, 'waiting')];
  mkdirSync(empty);
  await (await startService(t, waiting, { members: ['a', 'b', 'c'] })).stop();
  const before = filesIn(waiting);
  for (const request of [(directory: string) => setTo(directory, 2), backupOf]) {
    await t.throwsAsync(request(missing), { message: /does not exist/ });
    await t.throwsAsync(request(join(waiting, '.gitignore')), { message: /which is a file/ });
    await t.throwsAsync(request(empty), { message: /contains no log/ });
    await t.throwsAsync(request(waiting), { message: /has not joined a cluster yet/ });
  }
  t.deepEqual([existsSync(missing), readdirSync(empty), filesIn(waiting)], [false, [], before]);
});

test('--data: probes, watches, locks and changes of the members need a running service', async (t) => {
  const storage = dataFolder(t);
  await (await startReplica({ storage, logger: false, maps: { config: true } })).stop();
  const before = filesIn(storage);
  const changes = ['members/add', 'members/remove', 'leader/transfer', 'force-active', 'locks/hold'];
  const requests = [
    ...['/readyz', '/api/cluster', '/api/can-stop', '/api/map/watch'].map((path) => get(storage, path)),
    ...changes.map((path) => post(storage, `/api/${path}`)),
  ];
  await Promise.all(requests.map((request) => t.throwsAsync(request, { message: /no process hosts the member/ })));
  t.deepEqual(filesIn(storage), before);
  t.like(await post(storage, '/api/jobs/pause', { kind: 'mail' }).then(() => get(storage, '/api/jobs')), {
    kinds: [{ isPaused: true }],
  });
});

test('H49: each kind of start, and another command, waits for a command that changes the directory', async (t) => {
  const directory = dataFolder(t);
  await (await startService(t, directory)).stop();
  const lines: string[] = [];
  const note = (_: object, line: string): void => void lines.push(line);
  const logger = { error: note, warn: note, info: note, debug: note };
  const starts = [
    () => startService(t, directory),
    () => startService(t, directory, { storage: directory, logger }),
    () => startService(t, directory, { storage: directory, storageWaitMs: 1 }),
    () => startReplica({ storage: directory, maps: { config: true }, logger: false }),
  ];
  for (const [at, start] of starts.entries()) {
    const { starting } = await asCommand(directory, async (client) => {
      await client.post('/api/map/set', { ...key, value: 'early' });
      const starting = start();
      for (let count = 0; count < 20; count += 1) await client.post('/api/map/set', { ...key, value: count });
      if (at === 1) await until('the node says why it waits', () => /waits.* a paxakos command/.test(lines.join()));
      await client.post('/api/map/set', { ...key, value: `last ${at}` });
      return { starting };
    });
    const service = await starting;
    t.like(await service.maps.config.get('limit'), { value: `last ${at}` });
    await service.stop();
  }
  await Promise.all(['x', 'y', 'z'].map((name) => post(directory, '/api/map/set', { ...key, key: name, value: 1 })));
  t.is((await (await startService(t, directory)).maps.config.entries()).length, 4);
});

test('H49: a start outlasts a short doubt about a command, as during its kill', async (t) => {
  const directory = dataFolder(t);
  await (await startService(t, directory)).stop();
  const { starting } = await asCommand(directory, async (client) => {
    await client.post('/api/map/set', { ...key, value: 1 });
    const socket = join(directory, `${readdirSync(directory).find((name) => name.endsWith('.sock'))}`);
    renameSync(socket, `${socket}.hidden`);
    const onWait = (): void => void (existsSync(`${socket}.hidden`) && renameSync(`${socket}.hidden`, socket));
    const starting = startService(t, directory, { storage: fsStorage({ directory, wait: { msMax: 0, onWait } }) });
    await Promise.race([starting, until('the start waits', () => !existsSync(`${socket}.hidden`))]);
    return { starting };
  });
  t.like(await (await starting).maps.config.get('limit'), { value: 1 });
});

test('--data: a running member without replicas is not read behind its back', async (t) => {
  const directory = dataFolder(t);
  await startService(t, directory);
  await t.throwsAsync(get(directory, '/api/map/get', key), {
    code: 'USAGE',
    message: /which process .* holds.* use --url/,
  });
});

skipUnless(
  process.geteuid?.() === 0,
  'root',
  test,
)('H107: the files of a command of root belong to the service', async (t) => {
  const directory = dataFolder(t);
  await (await startService(t, directory)).stop();
  const paths = (): string[] => ['.', ...readdirSync(directory)].map((name) => join(directory, name));
  for (const path of paths()) chownSync(path, 4_711, 4_712);
  const owners = (): string[] => [...new Set(paths().map((path) => `${statsOf(path).uid}:${statsOf(path).gid}`))];
  await asCommand(directory, async (client) => {
    await client.post('/api/map/set', { ...key, value: 1 });
    // A killed command would leave its claim and its socket.
    for (const path of paths().filter((each) => /claim|candidate/.test(each))) t.is(statsOf(path).uid, 4_711n);
    for (const fill of 'ab') await client.post('/api/map/set', { ...key, value: fill.repeat(20_000) });
  });
  t.true(paths().some((path) => path.endsWith('2.seg')));
  t.deepEqual(owners(), ['4711:4712']);
});
