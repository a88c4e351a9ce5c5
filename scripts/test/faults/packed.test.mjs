// Goal: the published packages work, and only their entry points can be imported. Method: pack every public package, and check its tarball.
// Then install all packages in an empty folder, and import each entry point there.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { checkPackage, createPackageFromTarballData } from '@arethetypeswrong/core';
import test from 'ava';
import pLimit from 'p-limit';
import { publint } from 'publint';
import { list } from 'tar';
import { binPath } from '../../bootstrap.mjs';
import { packPackages } from '../pack-packages.mjs';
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
/** Old ways of resolving a package. They do not support ES modules, and the packages contain only ES modules. */
const unsupported = new Set(['node10', 'node16-cjs']);
const entryPoints = publicPackages.flatMap(({ manifest }) => entryPointsOf(manifest));

const tarballs = new Map();

test.before('every public package can be packed', async (t) => {
  await packPackages(t, { consumer, tarballs });
});

test.after.always('clean up', () => rmSync(scratch, { recursive: true, force: true }));

for (const { manifest } of publicPackages) {
  const { name } = manifest;

  test(`${name}: the tarball contains only the expected files`, (t) => {
    const files = [];
    list({
      file: tarballs.get(name),
      sync: true,
      onReadEntry: ({ path }) => files.push(path.replace(/^package\//, '')),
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

  test(`${name}: publint finds no problems`, async (t) => {
    const tarball = new Uint8Array(readFileSync(tarballs.get(name))).buffer;
    t.deepEqual((await publint({ pack: { tarball }, strict: true })).messages, []);
  });

  test(`${name}: the types of each entry point resolve`, async (t) => {
    const { problems } = await checkPackage(createPackageFromTarballData(readFileSync(tarballs.get(name))));
    t.deepEqual(
      problems.filter(({ resolutionKind }) => !unsupported.has(resolutionKind)),
      [],
    );
  });
}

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
