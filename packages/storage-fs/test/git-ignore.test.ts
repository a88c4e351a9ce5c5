// Goal: git skips the files of a storage, and no others (H115). Method: the real git.
import { execFileSync } from 'node:child_process';
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import test from 'ava';
import { fsStorage } from '../src/index.ts';
import { bytesOf, snapshotOf } from './model.ts';
import { temporaryDirectory } from './temporary-directory.ts';

async function filled(directory: string, version = 8) {
  const storage = fsStorage({ directory, segmentBytes: 4_096 });
  await storage.open();
  await storage.useFormat?.(version);
  await storage.append([{ parts: [bytesOf(1, 5_000)] }]);
  await storage.saveSnapshot(snapshotOf(1, bytesOf(1, 10)));
  await storage.writeNote?.('sample', Uint8Array.of(1));
  await storage.close();
}

for (const [path, version] of [
  ['data/a', 8],
  ['data/a', 1],
  ['.', 8],
] as const)
  test(`H115 git skips a storage of version ${version} in ${path}, but not the files of its user`, async (t) => {
    const cwd = await temporaryDirectory(t);
    const git = (...args: string[]): string => execFileSync('git', args, { cwd, encoding: 'utf8', stdio: 'pipe' });
    git('init');
    await filled(join(cwd, path), version);
    const names = await readdir(join(cwd, path));
    await writeFile(join(cwd, path, 'log-in.js'), '');
    t.is(git('ls-files', '--others', '--exclude-standard'), `${join(path, 'log-in.js')}\n`);
    git('clean', '-fd');
    t.deepEqual(await readdir(join(cwd, path)), names);
  });

test('a .gitignore of the user stays as it is, unless it is empty', async (t) => {
  const directory = await temporaryDirectory(t);
  for (const text of ['# commit this data\n', '']) {
    await writeFile(join(directory, '.gitignore'), text);
    await filled(directory);
    t.is((await readFile(join(directory, '.gitignore'), 'utf8')) === text, text !== '');
  }
});
