// Goal: a storage says once that its directory is a copy, however that was made, and never says so of the original (H116). Method: the
// real `cp`, `tar` and `mv`, on a directory that is in use and on one that is not.
import { execFileSync } from 'node:child_process';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import test from 'ava';
import { fsStorage } from '../src/index.ts';
import { temporaryDirectory } from './temporary-directory.ts';

/** Resolves to the trouble that a storage reports. `meanwhile` runs while it holds the directory. */
async function visit(directory: string, meanwhile = (): unknown => undefined): Promise<string> {
  const storage = fsStorage({ directory, segmentBytes: 4_096 });
  await storage.open();
  const found: string[] = [];
  storage.onTrouble?.(({ type, reason }) => found.push(`${type}: ${reason}`));
  await storage.append([{ parts: [Uint8Array.of(1)] }]);
  // It is synchronous, so the sync mark cannot move under the copy.
  meanwhile();
  await storage.close();
  return found.join();
}

const warning = /^copied: ".*data" is a copy .* repeat their tokens.*"paxakos backup"/;

const copies = {
  'cp -a': ['cp -a data copy', 'mv data original && mv copy data'],
  'cp -r': ['cp -r data copy', 'mv data original && mv copy data'],
  tar: ['tar -cf copy.tar data', 'mv data original && tar -xf copy.tar'],
  'cp -a, into the emptied directory': ['cp -a data copy', 'rm data/* && cp -a copy/* data'],
  'cp -a, after the original was deleted': ['cp -a data copy', 'rm -r data && cp -a copy data'],
} as const;

for (const [name, [copy, putBack]] of Object.entries(copies))
  for (const isBusy of [true, false])
    test(`H116 a copy of a ${isBusy ? 'busy' : 'closed'} directory by ${name} is reported once`, async (t) => {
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

test('H116 a copy of a directory that release 0.5 was using is reported', async (t) => {
  const cwd = await temporaryDirectory(t);
  await visit(join(cwd, 'original'), () => execFileSync('cp', ['-a', 'original', 'data'], { cwd }));
  const path = join(cwd, 'data/claim-1');
  await writeFile(path, JSON.stringify({ ...JSON.parse(await readFile(path, 'utf8')), file: undefined }));
  t.regex(await visit(join(cwd, 'data')), warning);
});
