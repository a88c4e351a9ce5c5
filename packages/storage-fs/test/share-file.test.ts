// Goal: a file in the directory of a group opens to that group, but root never follows a link there. Method: real files.
import { execFileSync, spawnSync } from 'node:child_process';
import { chmodSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { skipUnless } from '@paxakos/testing';
import test from 'ava';
import { shareFile } from '../src/files/share-file.ts';
import { makeDirectory } from '../src/shared-directory.ts';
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

test.serial('H107 a new directory respects the umask, also in the folder of a group', async (t) => {
  const project = await temporaryDirectory(t);
  chmodSync(project, 0o2775);
  for (const umask of [0o077, 0o027, 0o022, 0o002]) {
    const [former, parent] = [process.umask(umask), join(project, `${umask}`)];
    await makeDirectory(join(parent, 'data')).finally(() => process.umask(former));
    for (const path of [parent, join(parent, 'data')]) t.is(statSync(path).mode & 0o777, 0o777 & ~umask);
  }
});

skipUnless(
  spawnSync('unshare', ['-rm', 'true']).status === 0,
  'mount namespaces',
  test,
)('a new directory in a volume with fsGroup opens to the group, unless the umask shuts the group out', async (t) => {
  const volume = await temporaryDirectory(t);
  const program = `const { makeDirectory } = await import('${import.meta.resolve('../src/shared-directory.js')}');
    for (const umask of ['022', '077']) { process.umask(umask); await makeDirectory(process.cwd() + '/' + umask + '/a'); }`;
  const script =
    'mount -t tmpfs -o mode=2775 none "$1" && cd "$1" && "$2" --input-type=module -e "$3" && stat -c %a */a';
  t.is(
    String(execFileSync('unshare', ['-rm', 'sh', '-c', script, 'sh', volume, process.execPath, program])),
    '2770\n2700\n',
  );
});
