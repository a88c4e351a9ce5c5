// Goal: a replica works with the users, flags and limits of its process, or names the one that it cannot work with. Method: real processes.
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, chownSync, lstatSync, readdirSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { createServer } from 'node:tls';
import { dataFolder, skipUnless } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { SteeredReplica } from './steered-replica.ts';

test.serial('startReplica: the thread keeps --tls-min-v1.3', async (t) => {
  const server = createServer({ maxVersion: 'TLSv1.2' }).listen(0, '127.0.0.1');
  t.teardown(() => void server.close());
  await once(server, 'listening');
  const transport = `rediss://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const refusal = once(server, 'tlsClientError');
  const replica = new SteeredReplica(t, ['--tls-min-v1.3', '--dns-result-order', 'ipv4first']);
  await t.throwsAsync(replica.call('start', { storage: dataFolder(t), id: 'a', members: ['a'], transport }));
  t.like(await refusal, [{ code: 'ERR_SSL_UNSUPPORTED_PROTOCOL' }]);
});

test.serial('startReplica: names --permission if that flag forbids the syncs', async (t) => {
  const flag = process.allowedNodeEnvironmentFlags.has('--permission') ? '--permission' : '--experimental-permission';
  const flags = [flag, '--allow-fs-read=*', '--allow-fs-write=*', '--no-warnings'];
  await t.throwsAsync(new SteeredReplica(t, flags).call('start', { storage: dataFolder(t) }), {
    message: /start node without --permission/,
  });
});

test.serial('startReplica: names ulimit -f if the log cannot be created', async (t) => {
  const replica = new SteeredReplica(t, [], '-f 100');
  await t.throwsAsync(replica.call('start', { storage: dataFolder(t) }), { message: /ulimit -f/ });
});

/** Starts a replica as this user and group, in a working directory of root, as `sudo -u` does. Its member runs on the main thread. */
async function startAs(t: ExecutionContext, storage: string, uid: number, gid: number): Promise<SteeredReplica> {
  const replica = new SteeredReplica(t);
  await replica.call('become', uid, gid, dataFolder(t));
  await replica.call('start', { storage, id: 'a', members: ['a'], transport: 'memory:' });
  return replica;
}

function volume(t: ExecutionContext, uid: number, gid: number, mode: number): string {
  const storage = dataFolder(t);
  chownSync(storage, uid, gid);
  chmodSync(storage, mode);
  return storage;
}

// Only root can act as several users.
const isRoot = process.getuid?.() === 0;

skipUnless(
  isRoot,
  'root',
  test.serial,
)('H100 startReplica: a service starts beside a script of root, and takes over when root is killed', async (t) => {
  const storage = volume(t, 4_001, 4_001, 0o755);
  const script = await SteeredReplica.start(t, { storage, locks: { freeOnDeath: true } });
  await script.call('take', 'x');
  const service = await startAs(t, storage, 4_001, 4_001);
  t.is(await service.call('count'), 1);
  await script.end('SIGKILL');
  await service.call('take', 'x');
  const names = readdirSync(storage, { recursive: true, encoding: 'utf8' });
  t.deepEqual(
    names.filter((name) => lstatSync(join(storage, name), { throwIfNoEntry: false })?.uid === 0),
    [],
  );
});

skipUnless(
  isRoot,
  'root',
  test.serial,
)('startReplica: the users of a group share a volume, also one that got its group later', async (t) => {
  const storage = volume(t, 0, 0, 0o755);
  await (await SteeredReplica.start(t, { storage })).end('SIGKILL');
  execFileSync('chown', ['-R', ':5000', storage]);
  execFileSync('chmod', ['-R', 'g+rwX', storage]);
  await (await startAs(t, storage, 4_001, 5_000)).end('SIGKILL');

  const shared = volume(t, 0, 5_000, 0o2770);
  const [first, second] = [await startAs(t, shared, 4_001, 5_000), await startAs(t, shared, 4_002, 5_000)];
  t.is(await second.call('count'), 1);
  await first.end('SIGKILL');
  t.is(await second.call('count'), 2);
});
