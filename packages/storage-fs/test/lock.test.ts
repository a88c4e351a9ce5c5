// Goal: a directory has at most one holder, a dead holder blocks no new one, and a doubt refuses the directory (H49, H97). Method: lock
// real directories that contain the files of other holders. faults/processes.test.ts does the same with real processes.
import { execFileSync } from 'node:child_process';
import { mkdir, readdir, rm, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import test from 'ava';
import { fsStorage } from '../src/index.ts';
import { type Claimant, encodeClaimant, thisClaimant } from '../src/lock/claimant.ts';
import { lockDirectory } from '../src/lock/directory-lock.ts';
import { HolderSocket } from '../src/lock/holder-socket.ts';
import { livenessOf } from '../src/lock/liveness-of.ts';
import type { SocketState } from '../src/lock/socket-file.ts';
import { lock } from './kept-lock.ts';
import { bytesOf } from './model.ts';
import { temporaryDirectory } from './temporary-directory.ts';

const locked = { code: 'PAXAKOS_STORAGE_LOCKED' };
const id = '0123456789abcdef';

/** Leaves the files of a holder that was killed. `other` replaces fields of its claim. */
async function leaveClaim(directory: string, other: Partial<Claimant> = {}): Promise<void> {
  const socket = await HolderSocket.open(directory, id);
  await socket.promote([]);
  await socket.close(true);
  await writeFile(
    join(directory, 'claim-5'),
    encodeClaimant({ ...(await thisClaimant(directory, id, true)), ...other }),
  );
}

test('H49 a process cannot lock a directory again before it has released the lock, however long the path is', async (t) => {
  const parent = await temporaryDirectory(t);
  for (const name of ['a', 'ä'.repeat(40), 'b'.repeat(250)]) {
    const directory = join(parent, name);
    await mkdir(directory);
    for (let turn = 1; turn <= 3; turn += 1) {
      const held = await lock(directory);
      await t.throwsAsync(lock(directory), { ...locked, message: new RegExp(`in use by process ${process.pid} on`) });
      await held.release();
      t.deepEqual(await readdir(directory), [`claim-${turn}`]);
    }
  }
  t.is((await readdir(parent)).length, 3, 'no socket has a truncated path');
});

test('H49 exactly one of many concurrent attempts locks a directory that is new, released, or left by a dead holder', async (t) => {
  const directory = await temporaryDirectory(t);
  for (let turn = 0; turn < 15; turn += 1) {
    if (turn % 2 === 1) {
      for (const old of await readdir(directory)) await rm(join(directory, old));
      await leaveClaim(directory);
    }
    const tries = await Promise.allSettled(Array.from({ length: 12 }, () => lock(directory)));
    const locks = tries.flatMap((each) => (each.status === 'fulfilled' ? [each.value] : []));
    t.is(locks.length, 1);
    for (const each of tries) if (each.status === 'rejected') t.regex(each.reason.message, /is in use by process/);
    for (const held of locks) await held.release();
  }
});

test('H49 a running holder keeps other processes out, even if its claim or its socket is deleted', async (t) => {
  for (const name of ['claim-1', 'holder.sock']) {
    const directory = await temporaryDirectory(t);
    const held = await lock(directory);
    await rm(join(directory, name));
    await t.throwsAsync(lock(directory), locked);
    await held.release();
    await (await lock(directory)).release();
  }
});

test('H49 a holder that has not kept its lock yet keeps others out, even below a void claim', async (t) => {
  const directory = await temporaryDirectory(t);
  const held = await lockDirectory(directory, () => {});
  await writeFile(join(directory, 'claim-2'), '');
  await t.throwsAsync(lock(directory), { ...locked, message: /is in use by process/ });
  await held.release();
  t.deepEqual(await readdir(directory), ['claim-2']);
});

test('H49 there is one holder at a time while many attempts lock a directory and withdraw', async (t) => {
  const directory = await temporaryDirectory(t);
  let holders = 0;
  let wins = 0;
  const compete = async (index: number): Promise<void> => {
    while (wins < 40) {
      const held = await lockDirectory(directory, () => {}).catch((error) => void t.like(error, locked));
      if (held === undefined) continue;
      wins += 1;
      t.is(++holders, 1);
      await (index === 0 ? held.keep() : held.check());
      holders -= 1;
      await held.release();
    }
  };
  await Promise.all([0, 1, 2, 3].map(compete));
});

test('H49 a directory can be locked if its claim is incomplete', async (t) => {
  for (const text of ['', '{"pid":', 'null', '\0\0\0']) {
    const directory = await temporaryDirectory(t);
    await writeFile(join(directory, 'claim-3'), text);
    await t.notThrowsAsync(async () => (await lock(directory)).release());
  }
});

test('H97 a directory is refused if its holder may run on another machine with the same name, or has no socket', async (t) => {
  for (const other of [{ boot: 'other', isLocal: false }, { hasSocket: false }]) {
    const directory = await temporaryDirectory(t);
    await leaveClaim(directory, other);
    const message = /may be in use by process \d+ on .*: make sure that it has ended, and only then delete .*claim-5$/;
    t.like(await t.throwsAsync(lock(directory), { ...locked, message }), { reason: 'mayBeInUse' });
    await rm(join(directory, 'claim-5'));
    await (await lock(directory)).release();
  }
});

test('H97 livenessOf: takes a holder for dead only if that is proven', (t) => {
  const local: Claimant = {
    id,
    hasSocket: true,
    pid: 1,
    host: 'pod',
    platform: 'linux',
    boot: 'a',
    inode: '1:2',
    isLocal: true,
  };
  const shared = { ...local, isLocal: false };
  const mac = { ...shared, platform: 'darwin', boot: '', pid: 2 ** 22 + 5 };
  const laptop = { ...mac, isLocal: true };
  const socketless = { ...shared, hasSocket: false, pid: mac.pid, pidSpace: 'pid:[1]' };
  const cases: readonly (readonly [string, Claimant, Claimant, SocketState, string])[] = [
    ['a sandbox with its own boot id', { ...local, boot: 'b' }, local, 'answers', 'alive'],
    ['a restarted container', { ...local, host: 'other' }, local, 'refuses', 'gone'],
    ['a restarted machine', { ...local, boot: 'b' }, local, 'refuses', 'gone'],
    ['a power cut that lost the socket', { ...local, boot: 'b' }, local, 'missing', 'gone'],
    ['a copy without the socket', { ...local, inode: '1:3' }, local, 'missing', 'gone'],
    ['a deleted socket', local, local, 'missing', 'doubt'],
    ['a deleted socket and an unknown boot', { ...local, boot: '' }, local, 'missing', 'doubt'],
    ["another user's socket", local, local, 'unreachable', 'doubt'],
    ['a restarted container on a shared volume', shared, shared, 'refuses', 'gone'],
    ['another machine on a shared volume', { ...shared, boot: 'b' }, shared, 'refuses', 'doubt'],
    ['another mount of a shared volume', { ...shared, inode: '7:2' }, shared, 'refuses', 'doubt'],
    ['unknown boots on a shared volume', { ...shared, boot: '' }, { ...shared, boot: '' }, 'refuses', 'doubt'],
    ['a client of this file server', { ...shared, boot: 'b' }, local, 'refuses', 'doubt'],
    ['the file server of this client', { ...local, boot: 'b' }, shared, 'refuses', 'doubt'],
    ['a dead process without a socket', socketless, socketless, 'missing', 'gone'],
    ['a running process without a socket', { ...socketless, pid: process.pid }, socketless, 'missing', 'doubt'],
    ['another container without a socket', { ...socketless, pidSpace: 'pid:[2]' }, socketless, 'missing', 'doubt'],
    ['another machine without a socket', { ...socketless, boot: 'b' }, socketless, 'missing', 'doubt'],
    ['unknown namespaces', { ...socketless, pidSpace: '' }, { ...socketless, pidSpace: '' }, 'missing', 'doubt'],
    ['a dead process whose socket was deleted', { ...socketless, hasSocket: true }, socketless, 'missing', 'gone'],
    ['a Mac that has changed its name', { ...laptop, host: 'other' }, laptop, 'refuses', 'gone'],
    ['a paused process of a renamed Mac', { ...laptop, host: 'other', pid: process.pid }, laptop, 'refuses', 'doubt'],
    ['a Mac that has mounted this disk', { ...mac, host: 'other' }, laptop, 'refuses', 'doubt'],
    ['a dead process on macOS', mac, mac, 'refuses', 'gone'],
    ['a paused process on macOS', { ...mac, pid: process.pid }, mac, 'refuses', 'doubt'],
    ['another Mac', { ...mac, host: 'other' }, mac, 'refuses', 'doubt'],
  ];
  for (const [what, holder, self, socket, expected] of cases) {
    const liveness = livenessOf(holder, self, socket);
    t.is(typeof liveness === 'string' ? liveness : 'doubt', expected, what);
  }
});

const file = (path: string) => writeFile(path, 'odd');
const oddFiles: readonly (readonly [string, (path: string) => unknown])[] = [
  ['claim-9007199254740993', file],
  [`claim-${'9'.repeat(40)}`, file],
  ['claim-007', file],
  ['claim-7', (path) => mkdir(path)],
  ['claim-8', (path) => symlink('nowhere', path)],
  ['claim-9', (path) => execFileSync('sh', ['-c', 'mkfifo "$0"', path])],
  ['holder.sock', file],
  ['log-9999999999999999.seg', file],
  ['log-0000000000000000.seg', file],
  ['snapshot-9007199254740993.snap', file],
  ['synced-9007199254740993', file],
];

for (const [name, make] of oddFiles) {
  test(`open: a stranger's ${name} does no harm, and the directory still has one holder`, async (t) => {
    const options = { directory: await temporaryDirectory(t), segmentBytes: 4_096 };
    await make(join(options.directory, name));
    for (const expected of [0, 1]) {
      const storage = fsStorage(options);
      let count = 0;
      for await (const _ of (await storage.open()).records) count += 1;
      t.is(count, expected);
      await t.throwsAsync(fsStorage(options).open(), locked);
      await storage.append([{ parts: [bytesOf(1, 10)] }]);
      await storage.close();
    }
  });
}

test('open: refuses a segment far beyond the end of the log, and names it', async (t) => {
  const directory = await temporaryDirectory(t);
  await file(join(directory, 'log-9007199254740991.seg'));
  const message = /is missing, but .*log-9007199254740991.seg exists/;
  await t.throwsAsync(fsStorage({ directory }).open(), { code: 'PAXAKOS_STORAGE_CORRUPT', message });
});
