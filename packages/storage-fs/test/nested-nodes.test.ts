// Goal: an empty directory above a node's data or below a placed backup is refused, and that backup lasts until the first snapshot.
// Method: real directories.
import { mkdir, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import test from 'ava';
import { fsStorage } from '../src/index.ts';
import { placedBackup } from '../src/snapshots/placed-backup.ts';
import { temporaryDirectory } from './temporary-directory.ts';

const storageIn = (directory: string) => fsStorage({ directory, segmentBytes: 4_096 });

async function visit(directory: string): Promise<void> {
  const storage = storageIn(directory);
  await storage.open();
  await storage.close();
}

test('open: refuses an empty directory above the data of a node, unless that data is set aside', async (t) => {
  const folder = await temporaryDirectory(t);
  await visit(join(folder, 'volume', 'data', 'a'));
  for (const path of ['.', 'volume', 'volume/data'])
    await t.throwsAsync(visit(join(folder, path)), { code: 'PAXAKOS_INVALID', message: /below it, in ".*data\/a"/ });
  t.deepEqual(await readdir(join(folder, 'volume', 'data')), ['a']);
  await visit(join(folder, 'volume', 'data', 'b'));
  await visit(join(folder, 'other', '.old'));
  await visit(join(folder, 'other'));
});

test('open: warns inside the directory of a stopped node, and refuses only below a placed backup', async (t) => {
  const folder = await temporaryDirectory(t);
  await visit(folder);
  for (const id of ['a', 'b']) {
    const storage = storageIn(join(folder, id));
    const reasons: string[] = [];
    storage.onTrouble?.(({ reason }) => void reasons.push(reason));
    await storage.open();
    await storage.close();
    t.regex(reasons.join(), /lies in/);
  }
  await writeFile(join(folder, placedBackup.name), placedBackup.header);
  await t.throwsAsync(visit(join(folder, 'c')), { code: 'PAXAKOS_INVALID', message: /lies in/ });
});

test('open: offers a placed backup at each start, until a snapshot replaces it', async (t) => {
  const directory = join(await temporaryDirectory(t), 'a');
  await mkdir(directory);
  await writeFile(join(directory, placedBackup.name), [placedBackup.header, 'the backup']);
  const found: string[] = [];
  for (const stores of [false, true, false]) {
    const storage = storageIn(directory);
    let text = '';
    for await (const chunk of (await storage.open()).backup ?? []) text += Buffer.from(chunk).toString();
    found.push(text);
    if (stores)
      await storage.saveSnapshot({
        round: 1,
        async *[Symbol.asyncIterator]() {
          yield Uint8Array.of(1);
        },
      });
    await storage.close();
  }
  t.deepEqual(found, ['the backup', 'the backup', '']);
  t.false((await readdir(directory)).includes(placedBackup.name));
});
