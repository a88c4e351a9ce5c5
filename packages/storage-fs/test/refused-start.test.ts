// Goal: a start that is refused leaves every file of the directory as it was. Method: leave a directory as a crash does, with a torn write,
// a draft and the lock of a dead process, start a node that must refuse it, and compare names, contents and times.
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { lstat, open, readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createNode, defineDecoration, TransportError } from '@paxakos/core';
import { memoryNetwork } from '@paxakos/core/memory';
import test, { type ExecutionContext } from 'ava';
import { fsStorage } from '../src/index.ts';
import { encodeClaimant, thisClaimant } from '../src/lock/claimant.ts';
import { HolderSocket } from '../src/lock/holder-socket.ts';
import { bytesOf, storageOver } from './model.ts';
import { SimulatedDisk } from './simulated-disk.ts';
import { temporaryDirectory } from './temporary-directory.ts';

const segment = 'log-0000000000000001.seg';
const snapshot = 'snapshot-0000000000000001.state';
const create = () => ({ apply: () => {}, freeze: () => 'state' });
const refuse = (): never => {
  throw new TransportError('refused');
};

const nodeOn = (directory: string, options: object = {}) =>
  createNode({
    id: 'a',
    members: [{ id: 'a' }],
    state: { create, thaw: create },
    transport: memoryNetwork().transport('a'),
    storage: fsStorage({ directory, segmentBytes: 8_192 }),
    tuning: { foundingDelayMs: 1 },
    ...options,
  });

async function overwrite(path: string, position: number, ...bytes: number[]): Promise<void> {
  const file = await open(path, 'r+');
  await file.write(Uint8Array.from(bytes), 0, bytes.length, position);
  await file.close();
}

async function addRecord(directory: string, ...bytes: number[]): Promise<void> {
  const storage = fsStorage({ directory });
  await storage.open();
  await storage.append([{ parts: [Uint8Array.from(bytes)] }]);
  await storage.close();
}

async function stoppedDirectory(t: ExecutionContext): Promise<string> {
  const directory = await temporaryDirectory(t);
  const node = await nodeOn(directory).start();
  await node.append({ id: '1', type: 'any' } as never);
  await node.stop();
  return directory;
}

async function leaveCrash(directory: string): Promise<void> {
  await overwrite(join(directory, segment), 8_000, 1, 2, 3);
  await writeFile(join(directory, 'log-0000000000000002.seg.tmp'), 'half');
  const id = '0123456789abcdef';
  const socket = await HolderSocket.open(directory, id);
  await socket.promote([]);
  await socket.close(true);
  await writeFile(join(directory, 'claim-7'), encodeClaimant(await thisClaimant(directory, id, true)));
}

async function filesOf(directory: string): Promise<readonly string[]> {
  const describe = async (name: string): Promise<string> => {
    const stats = await lstat(join(directory, name), { bigint: true });
    const bytes = stats.isFile() ? await readFile(join(directory, name)) : '';
    return `${name} ${stats.ino} ${stats.mtimeNs} ${createHash('sha256').update(bytes).digest('hex')}`;
  };
  return await Promise.all((await readdir(directory)).sort().map(describe));
}

type Refusal = readonly [code: string, message: RegExp, options: object, damage?: (directory: string) => Promise<void>];
const versions = /format version 9, but this release reads version 1/;

const refusals: Record<string, Refusal> = {
  'another node id': ['STORAGE_FOREIGN', /node "a"/, { id: 'b', transport: memoryNetwork().transport('b') }],
  'another cluster': ['STORAGE_FOREIGN', /cluster "other"/, { cluster: 'other' }],
  'another cluster id': ['STORAGE_FOREIGN', /clusterId/, { clusterId: '1'.repeat(32) }],
  'a snapshot that thaw refuses': ['SNAPSHOT', /thawed/, { state: { create, thaw: refuse } }],
  'a bus that does not open': [
    'TRANSPORT',
    /refused/,
    { transport: { frameBytesMax: 65_536, open: refuse, send() {}, async close() {} } },
  ],
  'a damaged segment': ['STORAGE_CORRUPT', /checksum/, {}, (path) => overwrite(join(path, segment), 100, 1)],
  'a damaged snapshot': ['STORAGE_CORRUPT', /checksum/, {}, (path) => overwrite(join(path, snapshot), 101, 0)],
  'a malformed record': ['STORAGE_CORRUPT', /malformed/, {}, (path) => addRecord(path, 1, 99)],
  'a newer segment': ['STORAGE_VERSION', versions, {}, (path) => overwrite(join(path, segment), 8, 9)],
  'a newer snapshot': ['STORAGE_VERSION', versions, {}, (path) => overwrite(join(path, snapshot), 8, 9)],
  'a newer record': ['STORAGE_VERSION', versions, {}, (path) => addRecord(path, 9, 1)],
};

for (const [what, [code, message, options, damage]] of Object.entries(refusals)) {
  test(`start: changes no file if it is refused because of ${what}`, async (t) => {
    const directory = await stoppedDirectory(t);
    await damage?.(directory);
    await leaveCrash(directory);
    const before = await filesOf(directory);
    await t.throwsAsync(nodeOn(directory, options).start(), { code: `PAXAKOS_${code}`, message });
    t.deepEqual(await filesOf(directory), before);
  });
}

test('start: changes no file if a decoration fails, and repairs the directory once a start succeeds', async (t) => {
  const directory = await stoppedDirectory(t);
  await leaveCrash(directory);
  const before = await filesOf(directory);
  const failing = defineDecoration()({ name: 'failing', install: (): object => refuse() });
  await t.throwsAsync(nodeOn(directory).with(failing).start());
  t.deepEqual(await filesOf(directory), before);
  const tornAtInit: unknown[] = [];
  const looking = defineDecoration()({
    name: 'looking',
    install(host) {
      host.onEvent('init', () => tornAtInit.push(readFileSync(join(directory, segment))[8_000]));
      return {};
    },
  });
  const node = await nodeOn(directory).with(looking).start();
  t.deepEqual(
    (await readdir(directory)).filter((name) => /^claim|tmp$/.test(name)),
    ['claim-8', 'claim-files'],
  );
  await node.stop();
  t.deepEqual(tornAtInit, [0], 'the log is repaired before the node takes part');
});

test('start: does not write to a directory that another node holds', async (t) => {
  const directory = await stoppedDirectory(t);
  const holder = fsStorage({ directory });
  await holder.open();
  const look = async () => [await filesOf(directory), (await lstat(directory, { bigint: true })).mtimeNs];
  const before = await look();
  await t.throwsAsync(nodeOn(directory).start(), { code: 'PAXAKOS_STORAGE_LOCKED' });
  t.deepEqual(await look(), before);
  await holder.close();
});

test('H45 after deferChanges, an empty append makes the records that open has found durable', async (t) => {
  const disk = new SimulatedDisk();
  const first = storageOver(disk);
  await first.open();
  disk.onCall = (_, name) => {
    if (name === 'sync') throw Object.assign(new Error('EIO'), { code: 'EIO' });
  };
  await t.throwsAsync(first.append([{ parts: [bytesOf(1, 10)] }]));
  await first.close();
  disk.onCall = () => {};
  const second = storageOver(disk);
  second.deferChanges();
  await second.open();
  await second.append([]);
  let count = 0;
  for await (const _ of (await storageOver(disk.cut(() => false)).open()).records) count += 1;
  t.is(count, 1);
});
