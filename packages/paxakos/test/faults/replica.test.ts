// Goal: replicas share the member of a directory, hand it over, and report its faults. Method: real directories, sockets and threads in
// one process. The tests of `examples` use several processes.
import { chmodSync, existsSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { open, stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { Worker } from 'node:worker_threads';
import { defineRecipe } from '@paxakos/coordination';
import { freePort, natsServer, redisServer } from '@paxakos/servers';
import { dataFolder, inTime, until } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import {
  connect,
  connectTransport,
  InvalidError,
  type ReplicaOptions,
  StorageError,
  startNode,
  startReplica,
} from '../../src/index.ts';
import { publish } from '../../src/replica/folder/replicas-folder.ts';
import { MachineBus } from '../../src/replica/machine-bus.ts';
import type { ThreadMessage } from '../../src/replica/thread/thread-messages.ts';

let starts = 0;

/** Starts a replica with a thread of its own, as another process would have: replicas with equal options share one. */
async function start(t: ExecutionContext, storage: string, more: Partial<ReplicaOptions> = {}) {
  const lines: string[] = [];
  const note = (_: object, line: string): void => void lines.push(line);
  const own = { snapshotEveryBytes: 2 ** 26 + starts++, logger: { warn: note, error: note } };
  const replica = await startReplica({ storage, ...own, ...more, maps: { m: true } });
  t.teardown(() => replica.stop());
  return Object.assign(replica, { lines });
}

/** Changes a byte in the header of the log. */
async function overwrite(storage: string, at: number, byte: number): Promise<void> {
  const [segment = ''] = readdirSync(storage).filter((name) => name.endsWith('.seg'));
  const file = await open(join(storage, segment), 'r+');
  await file.write(Uint8Array.of(byte), 0, 1, at);
  await file.close();
}

test('startReplica: a standby takes over with the data and the locks, however long the path is', async (t) => {
  const storage = join(dataFolder(t), 'long'.repeat(50), 'data');
  const first = await start(t, storage);
  const second = await start(t, storage);
  const script = await start(t, storage, { canHost: false });
  t.deepEqual([first.isHost, second.isHost, script.isHost], [true, false, false]);
  t.like(await script.health(), { isHealthy: true, isHost: false, host: { pid: process.pid }, member: 'a' });
  const lock = await script.locks.take('x');
  await first.maps.m.set('k', 1);
  await first.stop();
  t.is((await script.maps.m.get('k'))?.value, 1);
  t.deepEqual([first.isHost, second.isHost, lock.isHeld], [false, true, true]);
  await lock.release();
  t.true((await second.locks.take('x')).token > lock.token);
  await script.stop();
  t.false([...first.lines, ...second.lines].some((line) => line.includes('main thread')));
});

test('H100 startReplica: only its own user can reach the socket, even in a copy that has lost the mode', async (t) => {
  const storage = dataFolder(t);
  await (await start(t, storage)).stop();
  chmodSync(join(storage, 'replicas'), 0o777);
  await start(t, storage);
  t.true((await stat(join(storage, 'replicas/member.sock'))).isSocket());
  t.is((await stat(join(storage, 'replicas'))).mode & 0o777, 0o700);
});

test('startReplica: the replicas of a reloaded module share a thread, which runs until the last one stops', async (t) => {
  const storage = dataFolder(t);
  const same = { snapshotEveryBytes: 2 ** 20 };
  const [old, next] = [await start(t, storage, same), await start(t, storage, same)];
  const { ino, ctimeMs } = await stat(join(storage, 'replicas/member.sock'));
  t.deepEqual([old.isHost, next.isHost], [true, false]);
  await old.stop();
  t.true(next.isHost);
  await next.maps.m.set('k', 1);
  t.like(await stat(join(storage, 'replicas/member.sock')), { ino, ctimeMs });
  await next.stop();
  await (await startNode({ id: 'a', members: ['a'], transport: `memory:${storage}`, storage, locks: true })).stop();
});

test('startReplica: a damaged directory fails the standby that takes over, and each later start', async (t) => {
  const storage = dataFolder(t);
  const [host, standby] = [await start(t, storage), await start(t, storage)];
  await host.maps.m.set('k', 1);
  await overwrite(storage, 20, 7);
  const failure = new Promise((resolve) => standby.on('failure', resolve));
  await host.stop();
  const corrupt = { instanceOf: StorageError, code: 'PAXAKOS_STORAGE_CORRUPT' };
  t.like(await failure, { error: { code: corrupt.code } });
  t.like(await standby.health(), { status: 'failed', isHealthy: false, isHost: false });
  await t.throwsAsync(standby.maps.m.get('k'), corrupt);
  await t.throwsAsync(start(t, storage), corrupt);
});

test('startReplica: a host deletes its socket, but not that of a later host', async (t) => {
  const storage = dataFolder(t);
  const listen = async () => {
    const bus = new MachineBus(undefined);
    await bus.open({ id: 'a' }, () => {}, 'paxakos');
    await publish(storage, { id: 'a' });
    await bus.admit(storage, {});
    return bus;
  };
  const old = await listen();
  rmSync(join(storage, 'replicas'), { recursive: true });
  const next = await listen();
  await old.close();
  t.true(existsSync(join(storage, 'replicas/member.sock')));
  await next.close();
  t.deepEqual(readdirSync(join(storage, 'replicas')), ['member.note']);
});

test('startReplica: replicas fail rather than found or follow another cluster', async (t) => {
  const [storage, trash] = [dataFolder(t), dataFolder(t)];
  const [host, standby] = [await start(t, storage), await start(t, storage)];
  const script = await start(t, storage, { canHost: false });
  const [ofHost, ofStandby, ofScript] = [host, standby, script].map(
    (each) => new Promise((resolve) => each.on('failure', resolve)),
  );
  const names = readdirSync(storage).sort((x, y) => Number(y.endsWith('.seg')) - Number(x.endsWith('.seg')));
  for (const name of names) renameSync(join(storage, name), join(trash, name));
  await ofHost;
  t.like(await ofStandby, { error: { code: 'PAXAKOS_STORAGE_POISONED' } });
  t.false(readdirSync(storage).some((name) => name.endsWith('.seg')));
  await start(t, storage);
  await ofScript;
  await t.throwsAsync(script.locks.take('x'), { message: /now form the cluster|belongs to the cluster/ });
});

test('startReplica: a wrong clusterId ends the start of a standby and of a script', async (t) => {
  const storage = dataFolder(t);
  await start(t, storage);
  const refused = (canHost: boolean) =>
    t.throwsAsync(start(t, storage, { canHost, clusterId: '0'.repeat(32) }), { message: /check the clusterId option/ });
  await Promise.all([refused(true), refused(false)]);
});

test('startReplica: a standby knows that the host is still starting', async (t) => {
  const storage = dataFolder(t);
  const transport = await connectTransport(`memory:${storage}`);
  const open = transport.open.bind(transport);
  let resume: (() => void) | undefined;
  transport.open = (...args) => new Promise<void>((resolve) => (resume = resolve)).then(() => open(...args));
  const host = start(t, storage, { id: 'a', members: ['a'], transport });
  await until('the start', () => resume !== undefined);
  let standby: Promise<unknown> | undefined;
  const problem = await new Promise((resolve) => {
    standby = start(t, storage, { onEvent: (event) => event.type === 'statusChange' && resolve(event.problem) });
  });
  resume?.();
  await Promise.all([host, standby]);
  t.like(problem, { remedy: 'wait until it has read its log' });
  t.false(existsSync(join(storage, 'replicas/starting.pid')));
});

test('H100 startReplica: a process that cannot read a newer directory leaves it to another one, or else fails', async (t) => {
  const setVersion = (storage: string, version: number) => overwrite(storage, 8, version);
  const [storage, orphaned] = [dataFolder(t), dataFolder(t)];
  await (await start(t, orphaned)).stop();
  await setVersion(orphaned, 2);
  const refused = t.throwsAsync(start(t, orphaned), { code: 'PAXAKOS_STORAGE_VERSION' });

  const [host, older] = [await start(t, storage), await start(t, storage)];
  await setVersion(storage, 2);
  await host.stop();
  await until('the warning', () => older.lines.some((line) => line.includes('leaves the member to another')));
  await setVersion(storage, 1);
  const newer = await start(t, storage);
  await older.maps.m.set('k', 1);
  t.deepEqual([older.isHost, newer.isHost], [false, true]);
  await refused;
  t.not(older.status, 'failed');
  await older.stop();
});

test('startReplica: a takeover waits for a port that is still in use, and admin moves with the host', async (t) => {
  const [storage, port] = [dataFolder(t), await freePort()];
  const host = await start(t, storage, { admin: { port: 0 } });
  const standby = await start(t, storage, { admin: { port } });
  t.is((await fetch(`${standby.admin.url}/livez`)).status, 200);
  const rival = await start(t, dataFolder(t), { admin: { port } });
  await host.stop();
  await until('the warning', () => standby.lines.some((line) => /will try again: admin\.port/.test(line)));
  await rival.stop();
  await standby.maps.m.set('k', 1);
  t.like(await standby.health(), { isHost: true });
  t.is(standby.admin.url, `http://127.0.0.1:${port}`);
});

test('H100 startReplica: a process without a bus leaves the member of several machines to another one', async (t) => {
  const folder = dataFolder(t);
  const cluster = { members: ['a', 'b'], cluster: 'shop', transport: `tcp+unix://${folder}` };
  const [a] = await Promise.all([
    start(t, join(folder, 'a'), { ...cluster, id: 'a' }),
    start(t, join(folder, 'b'), { ...cluster, id: 'b' }),
  ]);
  const stale = await start(t, join(folder, 'a'), { cluster: 'shop' });
  const script = await start(t, join(folder, 'b'), { canHost: false });
  await a.stop();
  await until('the warning', () => stale.lines.some((line) => /leaves the member to another.*transport/.test(line)));
  const next = await start(t, join(folder, 'a'), { ...cluster, id: 'a' });
  await stale.maps.m.set('k', 1);
  const client = await connect({ ...cluster, maps: { m: true } });
  for (const each of [script, client]) t.is((await each.maps.m.get('k'))?.value, 1);
  t.deepEqual([stale.isHost, next.isHost, stale.member, script.member], [false, true, 'a', 'b']);
  await Promise.all([client.stop(), stale.stop(), script.stop()]);
});

test('startReplica: a worker and a script start on a machine that has lost the majority', async (t) => {
  const folder = dataFolder(t);
  const machine = (id: string, more?: Partial<ReplicaOptions>) =>
    start(t, join(folder, id), { id, members: ['a', 'b'], transport: `tcp+unix://${folder}`, ...more });
  const [host, other] = await Promise.all([machine('a'), machine('b')]);
  await host.maps.m.set('k', 1);
  await other.stop();
  await until('the member is cut off', async () => (await host.health()).members[0]?.isServing === false);
  const late = await inTime('the starts', Promise.all([machine('a'), machine('a', { canHost: false })]));
  for (const { maps } of late) t.like(await maps.m.get('k', { consistency: 'stale' }), { value: 1 });
  await machine('b');
  for (const { maps } of late) await maps.m.increment('k');
  t.like(await host.maps.m.get('k'), { value: 3 });
});

test('startReplica: a replica that stops after the other machines does not ask for their start', async (t) => {
  // A thread passes each line of its member to the replica, which decides about it.
  let [isStopping, hasAsked] = [false, false];
  const overhear = (thread: Worker) =>
    thread.on('message', (said: ThreadMessage) => {
      hasAsked ||=
        said.type === 'log' &&
        said.details.code === 'noMajority' &&
        isStopping &&
        said.message.includes('answer from early');
    });
  process.on('worker', overhear);
  t.teardown(() => process.off('worker', overhear));
  const members = ['early', 'late'];
  const transport = `tcp://early@127.0.0.1:${await freePort()},late@127.0.0.1:${await freePort()}`;
  const machine = (id: string) => start(t, dataFolder(t), { id, members, transport });
  const [early, late] = await Promise.all([machine('early'), machine('late')]);
  // The grace of this lock keeps the member running until it has noticed the outage.
  const lock = await late.locks.take('x', { durationMs: 120_000, graceMs: 60_000 });
  const [before, stopped] = [late.lines.length, late.stop()];
  isStopping = true;
  await early.stop();
  await until('the member asks for the other one', () => hasAsked);
  await Promise.allSettled([lock.release()]);
  await stopped;
  t.notRegex(String(late.lines.slice(before)), /Start the missing members/);
});

for (const [name, broker] of Object.entries({ NATS: natsServer, Redis: redisServer }))
  test(`H66 startReplica: a host stops while ${name} is down, and its standby goes on with the data and the locks`, async (t) => {
    const server = await broker();
    t.teardown(() => server[Symbol.asyncDispose]());
    const folder = dataFolder(t);
    const machine = (id: string) => start(t, join(folder, id), { id, members: ['a', 'b'], transport: server.url });
    const [host, other] = await Promise.all([machine('a'), machine('b')]);
    const standby = await machine('a');
    const script = await start(t, join(folder, 'a'), { canHost: false });
    const lock = await standby.locks.take('x', { durationMs: 600_000 });
    await host.maps.m.increment('k');
    await server.kill();
    t.like(await other.health(), { isHealthy: false });
    const namesBroker = async (replica: typeof host) =>
      String((await replica.health()).problems).includes(`:${server.port}`);
    await Promise.all([other, standby, script].map((each) => until('the broker in health()', () => namesBroker(each))));
    t.notRegex(
      JSON.stringify((await other.health()).details.map(({ message, remedy }) => [message, remedy])),
      /majority/,
    );
    await host.stop();
    await until('a failed takeover', () => standby.lines.some((line) => line.includes(`:${server.port}`)));
    t.deepEqual(await Promise.all([standby, script].map(namesBroker)), [true, true]);
    await server.start();
    t.deepEqual([await standby.maps.m.increment('k'), await other.maps.m.increment('k')], [2, 3]);
    t.deepEqual([standby.isHost, lock.isHeld], [true, true]);
    t.like(await other.locks.holdersOf('x'), [{ token: lock.token }]);
  });

test('startReplica: a recipe keeps the thread unless it has a part for members, and then says so', async (t) => {
  const visits = defineRecipe({
    name: 'visits',
    map: { name: 'acme/visits' },
    create: ({ data }) => ({ count: (page: string) => data.map.increment(page) }),
  });
  const echo = defineRecipe({
    name: 'echo',
    create: ({ link }) => ({ ask: async () => (await link.query('echo/ask', 1, { mode: 'stale' })).value }),
    services: () => ({ ask: { authorize: async (request) => request, answer: async (request) => request } }),
  });
  const lines: string[] = [];
  const logger = { warn: (_: object, line: string) => void lines.push(line), error: () => {} };
  const told = (): string[] => lines.filter((line) => line.includes('main thread'));
  await using plain = await startReplica({
    storage: dataFolder(t),
    logger,
    decorations: [visits],
    flags: { visits: true },
  });
  t.is(await plain.visits.count('home'), 1);
  t.deepEqual(told(), []);
  await using served = await startReplica({ storage: dataFolder(t), logger, decorations: [echo] });
  t.is(await served.echo.ask(), 1);
  t.regex(told().join(), /the recipe echo has services/);
});

test('startReplica: a signal ends the wait for founders, and frees the directory', async (t) => {
  const folder = dataFolder(t);
  const options = { id: 'a', members: ['a', 'b'], transport: `tcp+unix://${folder}` };
  const abort = new AbortController();
  const starting = start(t, join(folder, 'a'), { ...options, signal: abort.signal });
  await until('the member', () => readdirSync(folder).includes('a.sock'));
  abort.abort();
  await t.throwsAsync(starting, { code: 'PAXAKOS_ABORTED' });
  await (await startNode({ ...options, storage: join(folder, 'a'), locks: true, logger: false })).stop();
});

test('startReplica: refuses bad options by their names', async (t) => {
  const storage = dataFolder(t);
  for (const [options, message] of [
    [{ storage: undefined }, /^storage is undefined/],
    [{ state: {} }, /^state .* defineMember/],
    [{ canHost: 'no' }, /^canHost/],
    [{ stroage: 'x' }, /^startReplica\.stroage/],
    [{ members: ['a', 'b'] }, /^transport is missing/],
    [{ members: new URL('file:///bank.js') }, /^members .* the option for a module is member/],
    [{ members: ['b'] }, /^members .* the option id/],
    [{ transport: 'memory:' }, /^members is missing/],
    [{ transport: 'memory:', members: ['a'] }, /^id is missing/],
    [{ admin: {} }, /^admin\.port is missing/],
    [{ features: { clients: false } }, /^features\.clients/],
    [{ decorations: [{ name: 'x' }] }, /^decorations/],
    [{ tuning: { unknown: 1 } }, /^tuning/],
    [{ locks: { durationMs: -1 } }, /^locks\.durationMs/],
  ] as const)
    await t.throwsAsync(startReplica({ storage, ...options } as never), { instanceOf: InvalidError, message });
  t.true((await start(t, storage)).isHost);
});
