// Goal: git skips the files of a storage, and no others (H115). Method: the real git.
import { execFileSync, spawnSync } from 'node:child_process';
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { skipUnless } from '@paxakos/testing';
import test from 'ava';
import { fsStorage } from '../src/index.ts';
import { bytesOf, snapshotOf } from './model.ts';
import { temporaryDirectory } from './temporary-directory.ts';

const withGit = skipUnless(spawnSync('git', ['--version']).status === 0, 'git', test);

/** Resolves to the trouble that the storage has reported. */
async function filled(directory: string): Promise<string> {
  const storage = fsStorage({ directory, segmentBytes: 4_096 });
  await storage.open();
  await storage.append([{ parts: [bytesOf(1, 5_000)] }]);
  await storage.saveSnapshot(snapshotOf(1, bytesOf(1, 10)));
  await storage.writeNote?.('sample', Uint8Array.of(1));
  const found: string[] = [];
  storage.onTrouble?.(({ type, reason }) => found.push(`${type}: ${reason}`));
  await storage.close();
  return found.join();
}

for (const path of ['data/a', '.'])
  withGit(`H115 git skips a storage in ${path}, but not the files of its user`, async (t) => {
    const cwd = await temporaryDirectory(t);
    const git = (...args: string[]): string => execFileSync('git', args, { cwd, encoding: 'utf8', stdio: 'pipe' });
    git('init');
    await filled(join(cwd, path));
    const names = await readdir(join(cwd, path));
    await writeFile(join(cwd, path, 'log-in.js'), '');
    t.is(git('ls-files', '--others', '--exclude-standard'), `${join(path, 'log-in.js')}\n`);
    git('clean', '-fd');
    t.deepEqual(await readdir(join(cwd, path)), names);
  });

for (const [text, isKept, warning] of [
  ['*\r\n!.gitignore\r\n', true, /^$/],
  ['*.csv\n', true, /^exposed: .* does not list the files of paxakos, so "git clean" could delete the data/],
  ['', false, /^exposed: .* was empty, .* commit that$/],
] as const)
  test(`H115 a .gitignore with ${JSON.stringify(text)} ${isKept ? 'stays as it is' : 'is filled'}`, async (t) => {
    const directory = await temporaryDirectory(t);
    await writeFile(join(directory, '.gitignore'), text);
    t.regex(await filled(directory), warning);
    t.is((await readFile(join(directory, '.gitignore'), 'utf8')) === text, isKept);
    if (!isKept) t.is(await filled(directory), '');
  });
