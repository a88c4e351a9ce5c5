// Goal: a replica that cannot work says why, and says it before a reload relies on it. Method: real directories, ports and threads.
import { once } from 'node:events';
import { cpSync, existsSync, renameSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import type { Worker } from 'node:worker_threads';
import { freePort } from '@paxakos/servers';
import { dataFolder, until } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { flagsFromEnvironment, type ReplicaOptions, startNode, startReplica } from '../../src/index.ts';

async function start(t: ExecutionContext, options: ReplicaOptions) {
  const replica = await startReplica({ logger: false, ...options, maps: { m: true } });
  t.teardown(() => replica.stop());
  return replica;
}

test.serial('startReplica: ignores the messages of --watch, and fails with a code if its thread dies', async (t) => {
  let thread: Worker | undefined;
  process.once('worker', (worker) => {
    thread = worker;
    worker.emit('message', { 'watch:import': ['file:///app.js'] });
  });
  const lines: string[] = [];
  const note = (_: object, line: string): void => void lines.push(line);
  const replica = await start(t, { storage: dataFolder(t), logger: { warn: note, error: note } });
  t.notRegex(lines.join(), /main thread/);
  await t.throwsAsync(replica.schedules.list(), { message: /pass schedules: true to startReplica\(\)/ });
  const failure = new Promise((resolve) => replica.on('failure', resolve));
  await thread?.terminate();
  t.like(await failure, { error: { code: 'PAXAKOS_THREAD_ENDED' } });
});

test('H100 startReplica: a standby refuses a new port that is taken, but not the ports of the host', async (t) => {
  const [own, taken, free] = [await freePort(), await freePort(), await freePort()];
  const stranger = createServer().listen(taken, '127.0.0.1');
  t.teardown(() => void stranger.close());
  await once(stranger, 'listening');
  const place = { storage: dataFolder(t), id: 'a', members: ['a'] };
  const at = (port: number) => ({ ...place, transport: `tcp://127.0.0.1:${port}` });
  const host = await start(t, at(own));
  await t.throwsAsync(start(t, at(taken)), { code: 'PAXAKOS_TRANSPORT', message: new RegExp(`listen at .*${taken}`) });
  await t.throwsAsync(start(t, { ...at(own), admin: { port: taken } }), { message: /^admin\.port .*EADDRINUSE/ });
  await (await start(t, { ...place, transport: `tcp://a@127.0.0.1:${own}` })).stop();
  const moved = await start(t, at(free));
  await host.stop();
  await moved.maps.m.set('k', 1);
});

test('startReplica: names the founders that are missing, and a member that was removed', async (t) => {
  const folder = dataFolder(t);
  const cluster = { members: ['a', 'b'], transport: `tcp+unix://${folder}` };
  const problems: string[] = [];
  const onEvent: ReplicaOptions['onEvent'] = (event) =>
    void (event.type === 'statusChange' && problems.push(event.problem?.message ?? ''));
  const [storage, abort] = [join(folder, 'a'), new AbortController()];
  const starting = start(t, { ...cluster, id: 'a', storage, signal: abort.signal });
  t.teardown(() => abort.abort());
  await until('the member', () => existsSync(join(storage, 'replicas/member.sock')));
  const script = start(t, { storage, canHost: false, signal: abort.signal, onEvent });
  await until('the problem', () => problems.length > 0);
  const told = async (pattern: RegExp) =>
    (await (await starting).health()).details.some(({ message }) => pattern.test(message));
  t.regex(problems.join(), /not formed yet: no message from b/);
  await using other = await startNode({
    ...cluster,
    id: 'b',
    storage: join(folder, 'b'),
    locks: true,
    maps: { m: true },
    logger: false,
  });
  await Promise.all([starting, script]);
  await other.members.remove('a');
  await until('the removal', () => told(/is not a member of the cluster/));
});

test('startReplica: a script finds its member again if the short way to a long path leads nowhere', async (t) => {
  const storage = join(dataFolder(t), 'long'.repeat(50));
  const host = await start(t, { storage });
  const script = await start(t, { storage, canHost: false });
  await script.maps.m.set('k', 1);
  await host.stop();
  renameSync(storage, `${storage}.old`);
  cpSync(`${storage}.old`, storage, { recursive: true, filter: (path) => !path.endsWith('.sock') });
  await start(t, { storage });
  t.is((await script.maps.m.get('k'))?.value, 1);
});

test('startReplica: refuses a misspelt flag, and names the known ones', async (t) => {
  const flags = flagsFromEnvironment({ PAXAKOS_FLAG_VERFIY: 'off' });
  await t.throwsAsync(start(t, { storage: dataFolder(t), flags }), { code: 'PAXAKOS_INVALID', message: /verify/ });
});

test('startReplica: a removed member that restarts logs its removal, and does not blame the network', async (t) => {
  const folder = dataFolder(t);
  const cluster = { members: ['a', 'b'], transport: `tcp+unix://${folder}` };
  const own = { ...cluster, id: 'a', storage: join(folder, 'a') };
  const options = { ...cluster, id: 'b', storage: join(folder, 'b'), locks: true, maps: { m: true } } as const;
  const [first, other] = await Promise.all([start(t, own), startNode({ ...options, logger: false })]);
  t.teardown(() => other.stop());
  await other.members.remove('a');
  await until('the removal', async () => /not a member/.test((await first.health()).problems.join()));
  await first.stop();
  const lines: string[] = [];
  const note = (_: object, line: string): void => void lines.push(line);
  const abort = new AbortController();
  const starting = start(t, { ...own, logger: { warn: note, error: note }, signal: abort.signal }).catch(() => {});
  await until('the warning', () => /was removed/.test(lines.join()));
  abort.abort();
  await starting;
  t.notRegex(lines.join(), /Start the missing members/);
});
