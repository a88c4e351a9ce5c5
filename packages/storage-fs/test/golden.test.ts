// Goal: the newest release opens the files of each released version (H41). Method: files that each version wrote, kept unchanged.
import { readFileSync } from 'node:fs';
import { inflateSync } from 'node:zlib';
import test from 'ava';
import { placedBackup, placedFence } from '../src/snapshots/placed-backup.ts';
import { bytesOf, directory, numberOf, openedLog, storageOver } from './model.ts';
import { SimulatedDisk } from './simulated-disk.ts';

const golden = new URL('../../test/golden/', import.meta.url);

const samplesIn = (name: string) => JSON.parse(readFileSync(new URL(name, golden), 'utf8')) as Record<string, string>;

async function diskWith(files: Record<string, string>, unpack = (bytes: Buffer) => bytes): Promise<SimulatedDisk> {
  const disk = new SimulatedDisk();
  await disk.makeDirectory('/data');
  await disk.makeDirectory(directory);
  for (const [name, text] of Object.entries(files)) {
    await (await disk.open(`${directory}/${name}`, 'create')).close();
    disk.replace(`${directory}/${name}`, new Uint8Array(unpack(Buffer.from(text, 'base64'))));
  }
  return disk;
}

async function filesOn(disk: SimulatedDisk): Promise<Record<string, string>> {
  const names = await disk.list(directory);
  return Object.fromEntries(
    names.map((name) => [name, Buffer.from(disk.bytes(`${directory}/${name}`)).toString('hex')]),
  );
}

test('H41 a backup is still placed as in a directory of version 8', (t) => {
  const written = {
    [placedFence.name]: Buffer.from(placedFence.header).toString('base64'),
    [placedBackup.name]: Buffer.concat([placedBackup.header, Buffer.from('the backup')]).toString('base64'),
  };
  t.deepEqual(written, samplesIn('placed-backup-version-8.json'));
});

for (const version of [2, 8])
  test(`H41 a placed backup of version ${version} can be read`, async (t) => {
    const storage = storageOver(await diskWith(samplesIn(`placed-backup-version-${version}.json`)));
    const chunks: Uint8Array[] = [];
    for await (const chunk of (await storage.open()).backup ?? []) chunks.push(chunk);
    t.is(Buffer.concat(chunks).toString(), 'the backup');
    t.is(await storage.openSnapshot(), undefined);
    await storage.close();
  });

test('H41 a directory of version 1 is converted to exactly that of version 8', async (t) => {
  const disk = await diskWith(samplesIn('version-1.json'), inflateSync);
  await storageOver(disk).open();
  t.deepEqual(await filesOn(disk), await filesOn(await diskWith(samplesIn('version-8.json'), inflateSync)));
});

for (const version of [1, 8])
  test(`H41 a log in format version ${version} can be opened`, async (t) => {
    const storage = storageOver(await diskWith(samplesIn(`version-${version}.json`), inflateSync));
    const { snapshot, records } = await openedLog(storage);
    t.deepEqual(snapshot, { round: 49, bytes: new Uint8Array(bytesOf(49, 77)) });
    const numbers: number[] = [];
    for await (const record of records) numbers.push(numberOf(record));
    t.deepEqual(numbers, [51, 52, 53, 54, 55, 56, 57, 58, 59, 60]);
    t.is(storage.retainedFrom, 46);
    const kept: number[] = [];
    for await (const record of storage.read({ from: 46, to: 50 })) kept.push(numberOf(record));
    t.deepEqual(kept, [46, 47, 48, 49]);
    await storage.append([{ parts: [bytesOf(61, 100)] }]);
    await storage.close();
  });
