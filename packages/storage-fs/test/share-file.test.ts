// Goal: a file in the directory of a group opens to that group, but root never follows a link there. Method: real files.
import { chmodSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { shareFile } from '../src/files/share-file.ts';
import { temporaryDirectory } from './temporary-directory.ts';

test('shareFile: opens a file to the group, and root leaves the target of a link alone', async (t) => {
  const [directory, secret] = [await temporaryDirectory(t), join(await temporaryDirectory(t), 'secret')];
  const [file, link] = [join(directory, 'file'), join(directory, 'link')];
  chmodSync(directory, 0o2770);
  for (const path of [file, secret]) writeFileSync(path, '', { mode: 0o600 });
  symlinkSync(secret, link);
  await shareFile(file);
  t.is(statSync(file).mode & 0o777, 0o660);
  if (process.geteuid?.() === 0) await shareFile(link);
  t.is(statSync(secret).mode & 0o777, 0o600);
});
