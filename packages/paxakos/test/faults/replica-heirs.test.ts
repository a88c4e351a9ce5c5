// Goal: few processes load the member, and a takeover still succeeds if those few fail. Method: real processes and signals.
import { once } from 'node:events';
import { readdirSync, rmSync, statSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { files } from '@paxakos/storage-fs/internal';
import { dataFolder, isVerifying, until } from '@paxakos/testing';
import test from 'ava';
import { startReplica } from '../../src/index.ts';
import { SteeredReplica } from './steered-replica.ts';

test.serial(
  'H100 startReplica: only two standbys have a thread, and the others step in for dead or paused ones',
  async (t) => {
    const storage = dataFolder(t);
    const start = () => SteeredReplica.start(t, { storage });
    const places = () => readdirSync(join(storage, 'replicas')).filter((name) => name.startsWith('heir-'));
    const [host, heirs] = [await start(), [await start(), await start()]];
    const reserves = await Promise.all([start(), start(), start()]);
    const statuses = (all: readonly SteeredReplica[]) => Promise.all(all.map((each) => each.call('status')));
    const areLoaded = async (all: readonly SteeredReplica[]) => (await statuses(all)).map(({ threads }) => threads > 0);
    t.deepEqual(await areLoaded([host, ...heirs, ...reserves]), [true, true, true, false, false, false]);
    await t.throwsAsync(SteeredReplica.start(t, { storage, tuning: { unknown: 1 } as never }), { message: /^tuning/ });

    const dead = places();
    // They step in one at a time. A reserve takes a socket for dead that is bound but does not listen yet, and becomes a third heir.
    const [last, ...next] = reserves;
    for (const { child } of reserves) child.kill('SIGSTOP');
    await Promise.all(heirs.map((heir) => heir.end('SIGKILL')));
    for (const each of next) {
      each.child.kill('SIGCONT');
      await until('a new heir', async () => (await each.call('status')).threads > 0);
    }
    last.child.kill('SIGCONT');
    await until('the removal of the dead sockets', () => !places().some((name) => dead.includes(name)));
    t.is(await last.call('count'), 1);
    t.deepEqual(await areLoaded([last]), [false]);
    for (const { child } of next) child.kill('SIGSTOP');
    await host.end('SIGKILL');
    t.is(await last.call('count'), 2);
    await until('the new host', async () => (await last.call('status')).isHost);
  },
);

if (isVerifying)
  test.serial(
    'H100 startReplica: a reserve fails rather than found a new cluster in an emptied directory',
    async (t) => {
      const storage = dataFolder(t);
      const start = () => SteeredReplica.start(t, { storage });
      const loaded = [await start(), ...(await Promise.all([start(), start()]))];
      const reserve = await start();
      for (const { child } of [reserve, ...loaded]) child.kill('SIGSTOP');
      await Promise.all(loaded.map((each) => each.end('SIGKILL')));
      for (const name of readdirSync(storage)) rmSync(join(storage, name), { recursive: true });
      reserve.child.kill('SIGCONT');
      await until('the failure', async () => (await reserve.call('status')).failure !== undefined);
      t.like(await reserve.call('status'), { failure: 'PAXAKOS_STORAGE_POISONED' });
      t.false(readdirSync(storage).some((name) => name.endsWith('.seg')));
    },
  );

if (isVerifying)
  test.serial(
    "startReplica: an heir takes over while libuv's pool is blocked, also after a cleaner has deleted the sockets",
    async (t) => {
      const storage = dataFolder(t);
      const host = await SteeredReplica.start(t, { storage });
      const heir = await SteeredReplica.start(t, { storage });
      rmSync(join(storage, 'replicas'), { recursive: true });
      rmSync(join(storage, 'holder.sock'));
      const script = await SteeredReplica.start(t, { storage, canHost: false });
      t.is(await script.call('count'), 1);
      await until('a new socket of the holder', () =>
        readdirSync(storage).some((name) => /^candidate-.*sock$/.test(name)),
      );
      await heir.call('fillPool', dataFolder(t));
      await host.end('SIGKILL');
      t.is(await script.call('count'), 2);
      t.is(await heir.call('count'), 3);
    },
  );

if (isVerifying)
  test.serial('H100 startReplica: a reserve that finds the directory free outlasts a port that is taken', async (t) => {
    const storage = dataFolder(t);
    const rival = createServer().listen(0, '127.0.0.1');
    t.teardown(() => void rival.close());
    await once(rival, 'listening');
    const { port } = rival.address() as AddressInfo;
    await once(rival.close(), 'close');
    const start = () => SteeredReplica.start(t, { storage, id: 'a', members: ['a'], admin: { port } });
    const loaded = [await start(), ...(await Promise.all([start(), start()]))];
    const reserve = await start();
    for (const { child } of [reserve, ...loaded]) child.kill('SIGSTOP');
    await Promise.all(loaded.map((each) => each.end('SIGKILL')));
    await once(rival.listen(port, '127.0.0.1'), 'listening');
    reserve.child.kill('SIGCONT');
    // Each attempt writes this file, and a second lies between two attempts.
    const triedAt = () => statSync(join(storage, 'replicas', 'starting.pid'), { throwIfNoEntry: false })?.mtimeMs;
    await until('the first attempt', () => triedAt() !== undefined);
    const first = Number(triedAt());
    const failure = async () => (await reserve.call('status')).failure;
    await until('another attempt', async () => Number(triedAt()) > first + 500 || (await failure()) !== undefined);
    t.is(await failure(), undefined);
    await once(rival.close(), 'close');
    t.is(await reserve.call('count'), 1);
  });

test.serial('startReplica: a host keeps its socket if it lacks a descriptor to list the folder', async (t) => {
  const storage = dataFolder(t);
  // With this bus, the member runs on this thread.
  const replica = await startReplica({ storage, id: 'a', members: ['a'], transport: 'memory:', logger: false });
  const { readdir } = files;
  const socket = () => statSync(join(storage, 'replicas', 'member.sock'), { bigint: true }).ctimeNs;
  const before = socket();
  let looks = 0;
  // A real limit cannot refuse just one call.
  const failingOnce: typeof readdir = (path) =>
    ++looks === 1 ? Promise.reject(Object.assign(new Error('no descriptor'), { code: 'EMFILE' })) : readdir(path);
  Object.assign(files, { readdir: failingOnce });
  try {
    await until('the next look', () => looks > 1);
    t.is(socket(), before);
  } finally {
    Object.assign(files, { readdir });
    await replica.stop();
  }
});
