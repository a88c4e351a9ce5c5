// Goal: the newest release opens the files of each released version (H41). Method: files that each version wrote, kept unchanged.
import { readFileSync } from 'node:fs';
import { inflateSync } from 'node:zlib';
import test from 'ava';
import { placedBackup } from '../src/snapshots/placed-backup.ts';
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

test('H41 a placed backup in format version 2 is still written, and can be read', async (t) => {
  const files = samplesIn('placed-backup-version-2.json');
  const written = Buffer.concat([placedBackup.header, Buffer.from('the backup')]);
  t.deepEqual({ [placedBackup.name]: written.toString('base64') }, files);
  const storage = storageOver(await diskWith(files));
  const chunks: Uint8Array[] = [];
  for await (const chunk of (await storage.open()).backup ?? []) chunks.push(chunk);
  t.is(Buffer.concat(chunks).toString(), 'the backup');
  t.is(await storage.openSnapshot(), undefined);
  await storage.close();
});

test('H41 a log in format version 1 can be opened', async (t) => {
  const storage = storageOver(await diskWith(samplesIn('version-1.json'), inflateSync));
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
