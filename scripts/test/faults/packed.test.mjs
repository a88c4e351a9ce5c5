// Goal: the published packages work, and only their entry points can be imported. Method: check the tarballs of `npm run pack`. Also pack
// each package without the code that it carries, install all in an empty folder, and import each entry point there.
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { checkPackage, createPackageFromTarballData } from '@arethetypeswrong/core';
import { cases, isVerifying, skipUnless } from '@paxakos/testing';
import test from 'ava';
import pLimit from 'p-limit';
import { publint } from 'publint';
import { listSync } from 'tar';
import { binPath, root } from '../../bootstrap.mjs';
import { tarballNameOf } from '../../pack/contents.mjs';
import { changedTarballs } from '../../releases/tarball-digests.mjs';
import { packPackages } from '../pack-packages.mjs';
import { vendorFolder } from '../packed-once.mjs';
import { installWorkingTree } from '../upgrade/install-working-tree.mjs';
import { publicPackages, run, succeeds as succeedsAtOnce } from '../workspace.mjs';

// AVA starts all tests of a file at the same time. Each tool needs a lot of processor time, so only one runs at a time.
const oneAtATime = pLimit(1);
const succeeds = (...args) => oneAtATime(() => succeedsAtOnce(...args));

const scratch = mkdtempSync(join(tmpdir(), 'paxakos-packed-'));
const consumer = join(scratch, 'consumer');
const entryPointsOf = (manifest) =>
  Object.keys(manifest.exports)
    .filter((entryPoint) => entryPoint !== './package.json')
    .map((entryPoint) => manifest.name + entryPoint.slice(1));
/** One tarball of each shape: the preset, core, a link to core, a plugin that carries other packages, and one without a CommonJS copy. */
const shapes = ['paxakos', '@paxakos/core', '@paxakos/errors', '@paxakos/admin', '@paxakos/cli'];
const entryPoints = publicPackages.flatMap(({ manifest }) => entryPointsOf(manifest));

const tarballs = new Map();
let vendor;

test.before('every public package can be packed', async (t) => {
  await packPackages(t, { consumer, tarballs });
  vendor = await vendorFolder();
});

test.after.always('clean up', () => rmSync(scratch, { recursive: true, force: true }));

for (const { manifest } of publicPackages) {
  const { name } = manifest;

  test(`${name}: the tarball contains only the expected files`, (t) => {
    const files = [];
    listSync({
      file: tarballs.get(name),
      onEntry: ({ path }) => files.push(path.replace(/^package\//, '')),
    });
    for (const file of ['package.json', 'README.md', 'LICENSE']) t.true(files.includes(file), `lacks ${file}`);
    const strays = files.filter(
      (file) => !/^(package\.json|README\.md|LICENSE|CHANGELOG\.md|(dist|src|bin|monitoring)\/.+)$/.test(file),
    );
    t.deepEqual(strays, []);
    t.false(files.some((file) => file.endsWith('.tsbuildinfo')));
    const packed = readFileSync(join(consumer, 'node_modules', name, 'package.json'), 'utf8');
    t.notRegex(packed, /workspace:/);
  });

  const bytesOf = () => readFileSync(join(vendor, tarballNameOf(manifest)));

  test(`${name}: publint finds no problems`, async (t) => {
    const tarball = new Uint8Array(bytesOf()).buffer;
    t.deepEqual((await publint({ pack: { tarball }, strict: true })).messages, []);
  });

  if (isVerifying || shapes.includes(name))
    test(`${name}: arethetypeswrong finds no problems`, async (t) => {
      t.deepEqual((await checkPackage(createPackageFromTarballData(bytesOf()))).problems, []);
    });
}

const isReleasable = readdirSync(join(root, '.changeset')).every((file) => !file.endsWith('.md'));
skipUnless(
  isReleasable,
  'all changesets applied',
  test,
)('each released version still has the content of its release', (t) => {
  t.deepEqual(
    changedTarballs(vendor),
    [],
    'Add a changeset. If no user must read one, run `npm run changeset -- --empty`',
  );
});

const compilers = cases(
  [['7', binPath('tsc')]],
  [['oldest', join(root, 'scripts/node_modules/oldest-typescript/bin/tsc')]],
);
for (const [version, compiler] of compilers)
  test(`TypeScript ${version}: a CommonJS project with the module node16 imports every entry point`, async (t) => {
    const cwd = join(scratch, `node16-${version}`);
    await installWorkingTree(cwd);
    const files = {
      'package.json': '{}',
      'all.ts': entryPoints.map((path, at) => `export * as entry${at} from '${path}';`).join('\n'),
      'start.ts': `import { startNode } from 'paxakos';
        import { ByteWriter } from '@paxakos/core/plugin-kit';
        export const writer = new ByteWriter();
        export const starting = startNode({ id: 'a', members: ['a'], transport: 'memory:', locks: true, logger: false });
        export const stop = async () => (await starting).stop();`,
      // A class with private fields fits only its own declaration, so both kinds of modules must get the same one.
      'main.mts': `import { ByteWriter } from '@paxakos/core/plugin-kit';
        import './all.js';
        import { stop, writer } from './start.js';
        console.log((writer satisfies ByteWriter) instanceof ByteWriter);
        await stop();`,
    };
    for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
    const options =
      '--strict --declaration --module node16 --target es2022 --types node --lib es2023,esnext.disposable';
    await succeeds(t, compiler, [...options.split(' '), 'main.mts'], { cwd });
    t.is(await succeeds(t, process.execPath, ['main.mjs'], { cwd }), 'true\n');
  });

test('every entry point can be imported and required from an empty folder', async (t) => {
  const text = `
    const require = (await import('node:module')).createRequire(process.cwd() + '/x');
    for (const path of ${JSON.stringify(entryPoints)}) {
      await import(path);
      require(path);
    }`;
  await succeeds(t, process.execPath, ['--input-type=module', '-e', text], { cwd: consumer });
});

const deep = publicPackages
  .flatMap(({ manifest: { name } }) =>
    ['dist/index.js', 'src/index.ts', 'dist', 'internal', 'node', 'communicator'].map((path) => `${name}/${path}`),
  )
  .filter((path) => !entryPoints.includes(path));

test('only the entry points of a package can be imported', async (t) => {
  const text = `
    for (const path of ${JSON.stringify(deep)}) {
      const code = await import(path).then(() => 'imported', (error) => error.code);
      if (code !== 'ERR_PACKAGE_PATH_NOT_EXPORTED') throw new Error(path + ': ' + code);
    }`;
  await succeeds(t, process.execPath, ['--input-type=module', '-e', text], { cwd: consumer });
});

test('the types of all entry points compile in strict mode, without skipLibCheck', async (t) => {
  const imports = entryPoints.map(
    (entryPoint, at) => `import * as entry${at} from '${entryPoint}';\nexport { entry${at} };`,
  );
  writeFileSync(join(consumer, 'all.ts'), imports.join('\n'));
  const options = ['--noEmit', '--strict', '--module', 'nodenext', '--target', 'es2023', '--types', 'node'];
  await succeeds(t, binPath('tsc'), [...options, '--lib', 'es2023,esnext.disposable', 'all.ts'], { cwd: consumer });
});

for (const { manifest } of publicPackages) {
  for (const [program, path] of Object.entries(manifest.bin ?? {})) {
    test(`the program ${program} starts from the packed package ${manifest.name}`, async (t) => {
      const { code, output } = await run(process.execPath, [join('node_modules', manifest.name, path), '--help'], {
        cwd: consumer,
      });
      t.is(code, 0, output);
    });
  }
}
