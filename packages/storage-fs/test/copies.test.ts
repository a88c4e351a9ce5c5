// Goal: a storage says that its directory is a copy until that is accepted, however the copy was made, and never says so of the original (H116). Method: the
// real `cp`, `tar` and `mv`, on a directory that is in use and on one that is not.
import assert from 'node:assert';
import { execFileSync, spawnSync } from 'node:child_process';
import { readdir, readFile, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Storage } from '@paxakos/core/contracts';
import { skipUnless, until } from '@paxakos/testing';
import test from 'ava';
import { fsStorage } from '../src/index.ts';
import { snapshotOf } from './model.ts';
import { temporaryDirectory } from './temporary-directory.ts';

/** Resolves to the trouble that a storage reports. `meanwhile` runs while it holds the directory. */
async function visit(directory: string, meanwhile: (storage: Storage) => unknown = () => {}): Promise<string> {
  const storage = fsStorage({ directory, segmentBytes: 4_096 });
  const { isCopy } = await storage.open();
  const found: string[] = [];
  storage.onTrouble?.(({ type, reason }) => found.push(`${type}: ${reason}`));
  await storage.append([{ parts: [Uint8Array.of(1)] }]);
  // A copy is made synchronously, so the sync mark cannot move under it.
  await meanwhile(storage);
  await storage.close();
  assert.equal(isCopy, found.length > 0);
  return found.join();
}

const warning = /^copied: ".*data" is a copy .* jump ahead.*"paxakos force-active"/;

const copies = {
  'cp -a': ['cp -a data copy', 'mv data original && mv copy data'],
  'cp -r': ['cp -r data copy', 'mv data original && mv copy data'],
  tar: ['tar -cf copy.tar data', 'mv data original && tar -xf copy.tar'],
  'cp -a, into the emptied directory': ['cp -a data copy', 'rm data/* && cp -a copy/* data'],
  'cp -a, after the original was deleted': ['cp -a data copy', 'rm -r data && cp -a copy data'],
} as const;

for (const [name, [copy, putBack]] of Object.entries(copies))
  for (const isBusy of [true, false])
    test(`H116 a copy of a ${isBusy ? 'busy' : 'closed'} directory by ${name} is reported until it is accepted`, async (t) => {
      const cwd = await temporaryDirectory(t);
      const [data, run] = [
        join(cwd, 'data'),
        (line: string) => execFileSync('sh', ['-c', line], { cwd, stdio: 'pipe' }),
      ];
      t.is(await visit(data, () => isBusy && run(copy)), '');
      if (!isBusy) run(copy);
      t.is(await visit(data), '');
      run(putBack);
      t.regex(await visit(data), warning);
      t.regex(await visit(data, (storage) => storage.acceptCopy?.()), warning);
      t.is(await visit(data), '');
    });

test('H116 a directory that was renamed, or has another device or boot, is no copy', async (t) => {
  const cwd = await temporaryDirectory(t);
  await visit(join(cwd, 'first'));
  execFileSync('sh', ['-c', 'mv first data && chmod -R g+r data'], { cwd });
  const path = join(cwd, 'data/claim-1');
  const claim = await readFile(path, 'utf8');
  await writeFile(path, claim.replace(/"(inode|file)":"\d+/g, '"$1":"7').replace('"boot":"', '"boot":"x'));
  t.is(await visit(join(cwd, 'data')), '');
});

const onLinux = skipUnless(process.platform === 'linux', 'Linux', test);

onLinux('H116 a volume that a new mount has given other inode numbers is no copy', async (t) => {
  const data = await temporaryDirectory(t);
  await visit(data);
  const path = join(data, 'claim-1');
  const claim = await readFile(path, 'utf8');
  await writeFile(path, claim.replace(/"(inode|file)":"\d+:\d+/g, '"$1":"7:7'));
  t.is(await visit(data), '');
});

test('H116 a copy is reported if its claim does not record its own file', async (t) => {
  const cwd = await temporaryDirectory(t);
  await visit(join(cwd, 'original'), () => execFileSync('cp', ['-a', 'original', 'data'], { cwd }));
  const path = join(cwd, 'data/claim-1');
  await writeFile(path, JSON.stringify({ ...JSON.parse(await readFile(path, 'utf8')), file: undefined }));
  t.regex(await visit(join(cwd, 'data')), warning);
});

test('H116 a copy whose holder may run elsewhere is still reported after the remedy of the refusal', async (t) => {
  const cwd = await temporaryDirectory(t);
  await visit(join(cwd, 'original'), () => execFileSync('cp', ['-a', 'original', 'data'], { cwd }));
  const [data, path] = [join(cwd, 'data'), join(cwd, 'data/claim-1')];
  const elsewhere = { isLocal: false, boot: 'other', host: 'other' };
  await writeFile(path, JSON.stringify({ ...JSON.parse(await readFile(path, 'utf8')), ...elsewhere }));
  const message = /may be in use .*: make sure that it has ended, and only then rename .*claim-1 to claim-copied/;
  await t.throwsAsync(visit(data), { message });
  await rename(path, join(data, 'claim-copied'));
  t.regex(await visit(data), warning);
});

const records = (count: number) => Array.from({ length: count }, () => ({ parts: [new Uint8Array(1_000)] }));
const shell = (cwd: string, line: string) => execFileSync('sh', ['-c', line], { cwd, stdio: 'pipe' });

/** Fills several segments, and stores a snapshot that replaces the first one by its stub. */
async function grow(storage: Storage): Promise<void> {
  for (let count = 0; count < 4; count += 1) await storage.append(records(3));
  await storage.saveSnapshot(snapshotOf(1, Uint8Array.of(1)), { hasPeers: false });
  await storage.append(records(1));
}

const replace = (name: string): string => `cp -a data/${name} other && mv other data/${name}`;

test('H116 a directory in which any one file of the log was replaced is a copy', async (t) => {
  const sample = await temporaryDirectory(t);
  await visit(sample, grow);
  const names = (await readdir(sample)).filter((name) => /^(log|snapshot|synced)-/.test(name));
  t.deepEqual([...new Set(names.map((name) => name.split('-')[0]))], ['log', 'snapshot', 'synced']);
  // The last segment may be a spare one, which a quick close does not await.
  for (const name of names.filter((each) => each !== names.findLast((other) => other.startsWith('log')))) {
    const cwd = await temporaryDirectory(t);
    const data = join(cwd, 'data');
    await visit(data, grow);
    shell(cwd, replace(name));
    t.regex(await visit(data), warning, name);
    t.regex(await visit(data, (storage) => storage.acceptCopy?.()), warning, name);
    t.is(await visit(data), '', name);
  }
});

test('H116 a replaced file counts for nothing once the claims are deleted, or another holder has had the directory', async (t) => {
  const cwd = await temporaryDirectory(t);
  const data = join(cwd, 'data');
  const first = 'log-0000000000000001.seg';
  await visit(data);
  shell(cwd, `${replace(first)} && rm data/claim-*`);
  t.is(await visit(data), '');
  // A holder of release 0.11 replaces the first segment by its stub, and leaves the inventory as it is.
  const inventory = await readFile(join(data, 'claim-files'));
  await visit(data, grow);
  t.is((await readFile(join(data, first))).length, 512);
  await writeFile(join(data, 'claim-files'), inventory);
  t.is(await visit(data), '');
});

const withRsync = skipUnless(spawnSync('rsync', ['--version']).status === 0, 'rsync', test);

withRsync('H116 rsync --inplace keeps the claim and the segment, but not the sync mark', async (t) => {
  const cwd = await temporaryDirectory(t);
  const data = join(cwd, 'data');
  await visit(data);
  await visit(data, async (storage) => {
    await until('the sync mark', async () => (await readdir(data)).includes('synced-0000000000000002'));
    shell(cwd, 'rsync -a data/ copy/ || test $? = 24');
    await storage.append(records(1));
  });
  shell(cwd, 'rsync -a --delete --inplace --checksum copy/ data/');
  t.regex(await visit(data), warning);
});

const harmless = {
  chmod: 'chmod -R g+rwX data && chmod g+s data',
  chown: 'chown -R "$(id -u):$(id -g)" data',
  touch: 'touch -d 2001-01-01 data/*',
  'a backup that reads': 'tar -cf copy.tar data',
  'a backup of hard links': 'cp -al data copy',
  'a rename': 'mv data moved && mv moved data',
  'a deleted sync mark': 'rm data/synced-*',
  'an inventory that a power cut has emptied': ': > data/claim-files',
};

for (const [name, line] of Object.entries(harmless))
  onLinux(`H116 a directory is no copy after ${name}`, async (t) => {
    const cwd = await temporaryDirectory(t);
    await visit(join(cwd, 'data'), grow);
    shell(cwd, line);
    t.is(await visit(join(cwd, 'data'), grow), '');
    t.is(await visit(join(cwd, 'data')), '');
  });

onLinux('H116 files with other device and inode numbers, but their birth times, are no copy', async (t) => {
  const data = await temporaryDirectory(t);
  await visit(data, grow);
  const path = join(data, 'claim-files');
  const text = await readFile(path, 'utf8');
  t.regex(text, /"\d+:\d+:\d+"/);
  await writeFile(path, text.replace(/"\d+:\d+:/g, '"7:7:'));
  t.is(await visit(data), '');
});
