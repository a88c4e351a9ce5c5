// Goal: `directory` is read as people type it, and data under a name that an earlier release took literally keeps opening. Method: open
// storages in an empty working directory with its own home directory. The tests are serial, because they change both.
import { mkdir, readdir, realpath, rm, symlink, writeFile } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Storage, StorageTrouble } from '@paxakos/core/contracts';
import test, { type ExecutionContext } from 'ava';
import { nodeFileSystem } from '../src/files/node-file-system.ts';
import { fsStorageOver } from '../src/fs-storage-over.ts';
import { fsStorage } from '../src/index.ts';
import { temporaryDirectory } from './temporary-directory.ts';

const segmentBytes = 4_096;

async function enterFolder(t: ExecutionContext): Promise<string> {
  const folder = await realpath(await temporaryDirectory(t));
  process.chdir(folder);
  process.argv[1] = join(folder, 'program.js');
  // Without the variables of the test runner, the process counts as a real program.
  for (const name of Object.keys(process.env)) if (name !== 'TMPDIR') delete process.env[name];
  Object.assign(process.env, { HOME: join(folder, 'home') });
  return folder;
}

/** Returns what the storage contains and reports. Then appends `text`, if there is one. */
async function visit(storage: Storage, text?: string) {
  const texts: string[] = [];
  for await (const record of (await storage.open()).records) texts.push(Buffer.from(record).toString());
  const troubles: StorageTrouble[] = [];
  storage.onTrouble?.((trouble) => troubles.push(trouble));
  if (text !== undefined) await storage.append([{ parts: [Buffer.from(text)] }]);
  await storage.close();
  return { texts, name: storage.name, warnings: troubles.map(({ type, reason }) => `${type}: ${reason}`).join('\n') };
}

const open = (directory: string | URL) => visit(fsStorage({ directory, segmentBytes }));
const leaveLiterally = (directory: string, text = 'old') =>
  visit(fsStorageOver(nodeFileSystem, { directory, segmentBytes }), text);

/** Spellings, and the paths that they mean. `@` stands for the working directory. */
const ordinary = [
  ...['data\r', 'data\r\n', ' data ', '\ufeffdata', '"data"', "'data'\n", '"./data"', ' @/data', '"@/data/"'].map(
    (text) => [text, 'data'],
  ),
  ['"my data/a"', 'my data/a'],
  ['~/data', 'home/data'],
  ['"~/data"\r', 'home/data'],
  ['file://@/my%20data', 'my data'],
] as const;

for (const [spelling = '', path = ''] of ordinary) {
  test.serial(`directory: ${JSON.stringify(spelling)} means ${path}, unless the literal name holds data`, async (t) => {
    const folder = await enterFolder(t);
    t.deepEqual(await open(spelling.replace('@', folder)), { texts: [], name: resolve(path), warnings: '' });
    t.deepEqual(await readdir('.'), [path.split('/')[0]]);

    const text = spelling.replace('@', await enterFolder(t));
    await leaveLiterally(text);
    for (const setting of [text, path, resolve(path)]) {
      const found = await open(setting);
      t.like(found, { texts: ['old'], name: resolve(text) }, setting);
      t.regex(found.warnings, /^misspelled: directory is ".*", but the node uses ".*", which holds its data: stop/);
    }
  });
}

test.serial('directory: a URL is exact, and ordinary names with unusual characters stay as they are', async (t) => {
  await enterFolder(t);
  for (const name of ['odd\r', '~'])
    t.like(await open(pathToFileURL(resolve(name))), { name: resolve(name), warnings: '' });
  t.like(await open(`FILE://localhost${resolve('upper')}`), { name: resolve('upper') });
  for (const name of ["bob's data", 'a:b', 'Ünï #2', './~x', 'a$b'])
    t.like(await open(name), { name: resolve(name), warnings: '' });
});

const ambiguous: readonly (readonly [string, RegExp])[] = [
  [' \r', /is " \\r", but it is empty/],
  ['""', /it is empty/],
  ['da\u200bta', /is "da\\u200bta", but it contains an invisible character/],
  ['data\r/a', /is "data\\r\/a", but it contains an invisible character/],
  ['"data', /quote or a space/],
  ['"data"/a', /quote or a space/],
  ['data /a', /quote or a space/],
  ['~bob/data', /only ~\/ stands for a home directory/],
  ['$HOME/data', /variable/],
  ['s3://bucket/data', /not a file: URL/],
  ['file:data', /absolute path/],
  ['file:///data#a', /no \? or #/],
  ['file://data/a', /not the URL of a local directory/],
];

for (const [text, message] of ambiguous) {
  test.serial(`directory: ${JSON.stringify(text)} is refused, unless the literal name holds data`, async (t) => {
    await enterFolder(t);
    await t.throwsAsync(open(text), { code: 'PAXAKOS_INVALID', message });
    t.deepEqual(await readdir('.'), []);
    await leaveLiterally(text);
    const { texts, warnings } = await open(text);
    t.deepEqual(texts, ['old']);
    t.regex(warnings, /^misspelled: [^\r]*The node uses/);
  });
}

test.serial('directory: a new directory may lie below an odd name that exists', async (t) => {
  await enterFolder(t);
  await mkdir('a\u00a0b');
  t.like(await open('a\u00a0b/data/a'), { name: resolve('a\u00a0b/data/a') });
});

test.serial('directory: if both names hold data, each setting keeps the data that it had', async (t) => {
  await enterFolder(t);
  await mkdir('data\r');
  await visit(fsStorage({ directory: 'data\r', segmentBytes }), 'clean');
  await leaveLiterally('data\r');
  const { texts, warnings } = await open('data\r');
  t.deepEqual(texts, ['old']);
  t.regex(warnings, /data" holds other data, which the node ignores/);
  t.like(await open('data'), { texts: ['clean'], warnings: '' });
});

test.serial(
  'directory: a corrected path finds a misspelled parent, and is refused if several names hold data',
  async (t) => {
    await enterFolder(t);
    await leaveLiterally('data\r/a');
    t.like(await open('data/a'), { texts: ['old'] });
    t.like(await open('data/b'), { texts: [], warnings: '' });
    await leaveLiterally('"data"/a');
    await t.throwsAsync(open('data/a'), {
      code: 'PAXAKOS_INVALID',
      message: /holds no data, but ".*" and ".*" do: rename/,
    });
  },
);

/** The program, the folder in which it is started, its `directory`, and the package whose data that start would miss. */
const starts: readonly (readonly [string, string, string, string])[] = [
  ['shop/sell.js', '.', 'data', 'shop'],
  ['shop/sell', '.', './data/a', 'shop'],
  ['shop', '.', 'shop-data', 'shop'],
  ['shop/src/sell.js', 'shop/src', 'data', 'shop'],
  ['shop/dist/sell.js', 'shop/dist', 'data', 'shop'],
  ['shop/.next/server.js', '.', 'data', 'shop'],
  ['shop/node_modules/.bin/tool', 'other', 'data', 'shop'],
  ['shop/node_modules/tool/cli.js', '.', 'data', 'shop'],
  ['build/src/sell.js', '.', 'data', 'build'],
  ['other/bundle.js', '.', 'data', 'other'],
  ['current/sell.js', '.', 'data', 'shop'],
];

for (const [program, cwd, directory, home] of starts)
  test.serial(`H116 directory: ${program} in ${cwd} begins no new ${directory} once ${home} has one`, async (t) => {
    const folder = await enterFolder(t);
    const manifests = ['build', 'shop', 'shop/dist', 'shop/.next', 'shop/node_modules/tool'].map(
      (each) => `${each}/package.json`,
    );
    for (const file of [
      ...manifests,
      'build/src/sell.js',
      'other/bundle.js',
      'shop/src/sell.js',
      'shop/node_modules/.bin/tool',
    ]) {
      await mkdir(dirname(file), { recursive: true });
      await writeFile(file, '{}');
    }
    await mkdir('other/node_modules/tool', { recursive: true });
    await symlink('shop', 'current');
    process.argv[1] = join(folder, program);
    process.chdir(cwd);
    const usual = resolve(folder, home, directory);
    await open(usual);
    const message = new RegExp(`to "${resolve(directory)}", and not to the data in "${usual}"`);
    await t.throwsAsync(open(directory), { code: 'PAXAKOS_INVALID', message });
    await rm(usual, { recursive: true });
    t.like(await open(directory), { warnings: '' });
  });

test.serial(
  'H116 directory: a test run, and a start with data of its own, only warn that they miss the data in the package',
  async (t) => {
    const folder = await enterFolder(t);
    await mkdir('shop/src', { recursive: true });
    await writeFile('shop/package.json', '{}');
    process.argv[1] = join(folder, 'shop/src/sell.js');
    const from = (cwd: string) => {
      process.chdir(join(folder, cwd));
      return open('data');
    };
    await from('shop');
    process.env['NODE_TEST_CONTEXT'] = 'child';
    for (const cwd of ['.', 'shop/src'])
      for (const effect of ['A node there begins empty', 'These are separate clusters']) {
        const { warnings } = await from(cwd);
        t.true(
          warnings.includes(`"${resolve('data')}", and not to the data in "${folder}/shop/data". ${effect}`),
          warnings,
        );
      }
    await mkdir(join(folder, 'other'));
    await symlink('../shop/data', join(folder, 'other/data'));
    for (const cwd of ['shop', 'other']) t.like(await from(cwd), { warnings: '' });
  },
);

test.serial(
  'H116 directory: a package of a workspace has its own data, although the workspace installs its tool',
  async (t) => {
    const folder = await enterFolder(t);
    await mkdir('apps/web', { recursive: true });
    await mkdir('node_modules');
    for (const file of ['package.json', 'apps/web/package.json']) await writeFile(file, '{}');
    process.argv[1] = join(folder, 'node_modules/tool');
    await open('data');
    process.chdir('apps/web');
    t.like(await open('data'), { name: join(folder, 'apps/web/data') });
  },
);

test.serial(
  'H116 directory: a package of a workspace has its own data, although its tool is a link to a package with data',
  async (t) => {
    const folder = await enterFolder(t);
    for (const name of ['tool', 'web', 'shop']) {
      await mkdir(`${name}/node_modules`, { recursive: true });
      await writeFile(`${name}/package.json`, '{}');
    }
    await mkdir('node_modules');
    await writeFile('tool/bin.js', '');
    await leaveLiterally('tool/data');
    await symlink('../tool', 'node_modules/tool');
    await symlink('../../tool', 'web/node_modules/tool');
    const from = (cwd: string, program: string) => {
      process.chdir(join(folder, cwd));
      process.argv[1] = join(folder, program);
      return open('data');
    };
    const refusal = { message: /and not to the data in/ };
    await t.throwsAsync(from('.', 'node_modules/tool/bin.js'), refusal, 'a folder that is no package');
    await t.throwsAsync(from('shop', 'web/node_modules/tool/bin.js'), refusal, 'the tool of another package');
    await t.throwsAsync(from('shop', 'tool/bin.js'), refusal, 'a program that is not installed');
    t.like(await from('web', 'web/node_modules/tool/bin.js'), { name: join(folder, 'web/data') });
    t.like(await from('shop', 'node_modules/tool/bin.js'), { name: join(folder, 'shop/data') });
  },
);

test.serial('H116 directory: data in a build folder still opens, and a link may lead out of that folder', async (t) => {
  await enterFolder(t);
  await leaveLiterally('.next/standalone/data');
  const { texts, warnings } = await open('.next/standalone/data');
  t.deepEqual(texts, ['old']);
  t.regex(warnings, /the next build deletes: stop the node, move the directory/);
  await t.throwsAsync(open('.next/standalone/new/data'), { message: /the next build deletes/ });
  await mkdir('disk');
  await symlink('../../disk', '.next/standalone/linked');
  t.like(await open('.next/standalone/linked/a'), { warnings: '' });
});

test.serial('directory: data under a name with a comment opens, also once the comment is gone', async (t) => {
  await enterFolder(t);
  await leaveLiterally('data # the disk');
  for (const text of ['data # the disk', 'data']) t.like(await open(text), { texts: ['old'] });
});
