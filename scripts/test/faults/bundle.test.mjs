// Goal: the tarballs of `npm run pack` name no package of this project as a dependency, and share one copy of the code. Method: bundle a
// small artificial workspace. `faults/installed.test.mjs` installs the real tarballs.
import { chmodSync, cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import test from 'ava';
import { publicPackagesOf } from '../../bootstrap.mjs';
import { withVersions } from '../../catalog.mjs';
import { writeBundle } from '../../pack/bundle.mjs';
import { bundleManifest, drivers } from '../../pack/contents.mjs';
import { inlinedIn } from '../../pack/inlined.mjs';
import { rootManifestText, wantedRootManifestText } from '../../pack/root-manifest.mjs';
import { writeArchive, writeTarballs } from '../../pack/tarballs.mjs';
import { raisePeerRanges } from '../../peer-ranges.mjs';
import { digestsIn } from '../../releases/tarball-digests.mjs';
import { addContentsChangeset, versionsOfPackages } from '../../versions.mjs';
import { publicPackages, run } from '../workspace.mjs';
import { serveFolder } from './folder-registry.mjs';

const range = 'workspace:>=0.1.0 <1.0.0';
const importsCore = "import '@paxakos/core';\n";
const coreCode = 'function createNode() {}\nexport { createNode };\n';
const createsNodes = "export { createNode } from './create-node.js';\n";
const findsFiles = "new URL('./worker.js', import.meta.url);\n";

/** Creates a workspace in which `paxakos` and `tool` each have a dependency of their own. */
function workspaceOf(t) {
  const workspace = mkdtempSync(join(tmpdir(), 'paxakos-bundle-'));
  t.teardown(() => rmSync(workspace, { recursive: true, force: true }));
  const add = (name, fields, code, types = '') => {
    const exports = { '.': { types: './dist/index.d.ts', default: './dist/index.js' } };
    const files = {
      'package.json': JSON.stringify({ name, version: '0.1.0', type: 'module', files: ['dist'], exports, ...fields }),
      'README.md': '',
      'dist/index.js': code,
      'dist/index.d.ts': types,
      'dist/unused.d.ts': '',
    };
    for (const [file, text] of Object.entries(files)) {
      const path = join(workspace, 'packages', name.replace('@paxakos/', ''), file);
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, text);
    }
  };
  const peerDependencies = { '@paxakos/core': range };
  add('@paxakos/core', {}, coreCode);
  const code =
    "// é: import '@paxakos/core'\nexport const load = () => import('@paxakos/core');\nlog('@paxakos/core');\n";
  add('paxakos', { dependencies: { '@paxakos/core': range } }, code, 'export type A = import("@paxakos/core").A;');
  add('@paxakos/cron', { dependencies: { croner: '1' }, peerDependencies }, importsCore);
  add('@paxakos/tool', { dependencies: { '@paxakos/cron': range }, peerDependencies }, "import '@paxakos/cron';\n");
  add('@paxakos/program', {}, findsFiles);
  return workspace;
}

/** Bundles a package of the artificial workspace. Resolves to a function that reads a file of the bundle. */
async function bundled(t, name) {
  const workspace = workspaceOf(t);
  const packages = publicPackagesOf(workspace);
  const own = packages.find(({ manifest }) => manifest.name === name);
  const target = join(workspace, 'bundle');
  await writeBundle(own, packages, target);
  return (file) => (existsSync(join(target, file)) ? readFileSync(join(target, file), 'utf8') : undefined);
}

test('writeBundle: paxakos imports its packages by path, and keeps other strings', async (t) => {
  const read = await bundled(t, 'paxakos');
  const path = './bundled/core/dist/index.js';
  t.is(
    read('dist/index.js'),
    `const load = () => import("${path}");\nlog("@paxakos/core");\nexport { load };\n${createsNodes}`,
  );
  t.regex(read('dist/index.cjs'), /require\("\.\/bundled\/core\/dist\/index\.cjs"\)/);
  t.is(read('dist/index.d.ts'), `export type A = import("${path}").A;`);
  t.is(read('dist/bundled/core/dist/index.js'), coreCode);
  t.is(read('dist/unused.d.ts'), undefined);
});

test('writeBundle: a package that paxakos contains prefers that copy to its own', async (t) => {
  const read = await bundled(t, '@paxakos/core');
  t.is(read('dist/index.js'), `export * from '_core';\n${createsNodes}`);
  const { main } = JSON.parse(read('dist/node_modules/_core/package.json'));
  t.is(main, '../../../../../paxakos/dist/bundled/core/dist/index.js');
  t.is(read('dist/node_modules/_core/index.js'), "export * from '../../bundled/core/dist/index.js';\n");
});

test('writeBundle: another package carries what paxakos lacks, and inherits its dependencies on other projects', async (t) => {
  const read = await bundled(t, '@paxakos/tool');
  t.is(read('dist/bundled/cron/dist/index.js'), 'import "_core";\nexport {};\n');
  t.is(read('dist/bundled/core/dist/index.js'), undefined);
  const { dependencies, peerDependencies } = JSON.parse(read('package.json'));
  t.deepEqual([dependencies, peerDependencies], [{ croner: '1' }, undefined]);
});

test('writeBundle: a package that finds files by import.meta keeps its modules, and has no CommonJS copy', async (t) => {
  const read = await bundled(t, '@paxakos/program');
  t.is(read('dist/index.js'), findsFiles);
  t.is(read('dist/index.cjs'), "module.exports = require('./index.js');\n");
});

test('addContentsChangeset: raises each tarball that differs from its release, and no plugin for a new export of core', async (t) => {
  const workspace = workspaceOf(t);
  const change = (path, text) => writeFileSync(join(workspace, 'packages', path), text);
  const names = ['core', 'cron', 'tool', 'program'].map((name) => `@paxakos/${name}`);
  change('cron/dist/index.js', "export { createNode as create } from '@paxakos/core';\n");
  await writeTarballs(join(workspace, 'released'), names, { workspace });
  const released = digestsIn(join(workspace, 'released'));
  mkdirSync(join(workspace, '.changeset'));
  const raised = async () =>
    (await addContentsChangeset(workspace, released))
      ? readFileSync(join(workspace, '.changeset/contents.md'), 'utf8').match(/(?<=^'@paxakos.).*(?=': patch)/gm)
      : [];
  chmodSync(join(workspace, 'packages/program/README.md'), 0o600);
  t.deepEqual(await raised(), []);
  change('core/dist/index.js', `${coreCode}export const added = 1;\n`);
  t.deepEqual(await raised(), ['core']);
  change('program/README.md', 'more');
  t.deepEqual(await raised(), ['core', 'program']);
  change(
    'core/package.json',
    readFileSync(join(workspace, 'packages/core/package.json'), 'utf8').replace('0.1.0', '0.2.0'),
  );
  t.deepEqual(await raised(), ['program']);
});

test('bundleManifest: no tarball makes a package manager ask for a name of this project, or for the catalog', (t) => {
  for (const each of publicPackages) {
    const { dependencies, optionalDependencies, peerDependencies } = bundleManifest(each, publicPackages);
    t.notRegex(JSON.stringify([dependencies, optionalDependencies, peerDependencies]), /paxakos|workspace:|catalog:/);
  }
});

test('the root package.json describes paxakos, because an installation from git reads it', (t) => {
  t.is(rootManifestText(), wantedRootManifestText(), 'Run `npm run accept`');
});

test('an installation from git inlines the same versions of other projects as the tarball', (t) => {
  const { devDependencies } = JSON.parse(rootManifestText());
  const needed = inlinedIn('paxakos', publicPackages).flatMap(({ manifest }) =>
    manifest.name in drivers ? [] : Object.entries(manifest.dependencies),
  );
  const foreign = Object.fromEntries(needed.filter(([, range]) => !range.startsWith('workspace:')));
  t.like(devDependencies, withVersions(foreign));
});

test('raisePeerRanges: a range begins at the previous release if that has what the package uses, and else at the new version', (t) => {
  const workspace = workspaceOf(t);
  const before = versionsOfPackages(workspace);
  const pathOf = (name, file = 'package.json') => join(workspace, 'packages', name, file);
  const read = (name) => JSON.parse(readFileSync(pathOf(name), 'utf8'));
  const raise = (name, version) => writeFileSync(pathOf(name), JSON.stringify({ ...read(name), version }));
  const archives = ['a: 1', 'a: 1, b: 1', 'a: 1, b: 1, c: 1'].map((members, at) => {
    raise('core', `0.${at + 1}.0`);
    writeFileSync(pathOf('core', 'dist/index.d.ts'), `export declare const host: { ${members} };`);
    cpSync(pathOf('core', '.'), join(workspace, 'release/@paxakos/core'), { recursive: true });
    const path = join(workspace, `${at}.tar`);
    writeArchive(path, join(workspace, 'release'));
    return path;
  });
  raise('cron', '0.1.1');
  writeFileSync(
    pathOf('cron', 'tsconfig.json'),
    '{"compilerOptions":{"rootDir":".","lib":["es5"]},"files":["cron.ts"]}',
  );
  for (const [member, from] of Object.entries({ a: '0.2.0', b: '0.2.0', c: '0.3.0' })) {
    writeFileSync(pathOf('cron', 'cron.ts'), `import { host } from '@paxakos/core';\nhost.${member};`);
    raisePeerRanges(before, workspace, archives[1]);
    t.deepEqual(read('cron').peerDependencies, { '@paxakos/core': `workspace:>=${from} <1.0.0` });
  }
  t.deepEqual(read('tool').peerDependencies, { '@paxakos/core': range });
});

test('raisePeerRanges: a package needs the new core if it uses a new export of a package in the tarball of core', (t) => {
  const workspace = workspaceOf(t);
  const pathOf = (name, file = 'package.json') => join(workspace, 'packages', name, file);
  const read = (name) => JSON.parse(readFileSync(pathOf(name), 'utf8'));
  const change = (name, fields) => writeFileSync(pathOf(name), JSON.stringify({ ...read(name), ...fields }));
  cpSync(pathOf('core', '.'), pathOf('requests', '.'), { recursive: true });
  change('requests', { name: '@paxakos/requests' });
  for (const name of ['core', 'requests'])
    cpSync(pathOf(name, '.'), join(workspace, 'release/@paxakos', name), { recursive: true });
  const path = join(workspace, 'release.tar');
  writeArchive(path, join(workspace, 'release'));
  const before = versionsOfPackages(workspace);
  for (const name of ['core', 'cron', 'tool']) change(name, { version: '0.2.0' });
  writeFileSync(pathOf('requests', 'dist/index.d.ts'), 'export declare const added: 1;');
  writeFileSync(
    pathOf('cron', 'tsconfig.json'),
    '{"compilerOptions":{"rootDir":".","lib":["es5"]},"files":["cron.ts"]}',
  );
  cpSync(pathOf('cron', 'tsconfig.json'), pathOf('tool', 'tsconfig.json'));
  writeFileSync(pathOf('tool', 'cron.ts'), 'export {};');
  writeFileSync(pathOf('cron', 'cron.ts'), "export { added } from '@paxakos/requests';");
  raisePeerRanges(before, workspace, path);
  // The tarball of `tool` carries `cron`.
  for (const name of ['cron', 'tool'])
    t.deepEqual(read(name).peerDependencies, { '@paxakos/core': 'workspace:>=0.2.0 <1.0.0' });
});

test('a registry: npm refuses an old plugin with a new core or paxakos, and a plugin with a release that lacks its needs', async (t) => {
  const workspace = workspaceOf(t);
  const pathOf = (name) => join(workspace, 'packages', name, 'package.json');
  const change = (name, fields) =>
    writeFileSync(pathOf(name), JSON.stringify({ ...JSON.parse(readFileSync(pathOf(name), 'utf8')), ...fields }));
  const released = versionsOfPackages(workspace);
  const publish = () => writeTarballs(join(workspace, 'registry'), [], { workspace, released });
  change('cron', { dependencies: {} });
  await publish();
  change('cron', { version: '0.1.1' });
  await publish();
  for (const name of ['core', 'paxakos']) change(name, { version: '0.2.0' });
  for (const name of ['cron', 'tool'])
    change(name, { version: '0.2.0', peerDependencies: { '@paxakos/core': 'workspace:>=0.2.0 <1.0.0' } });
  await publish();

  const url = await serveFolder(t, join(workspace, 'registry'));
  const outcomeOf = async (holder, plugin) => {
    const cwd = mkdtempSync(join(workspace, 'project-'));
    writeFileSync(join(cwd, 'package.json'), '{}');
    const registry = [`--registry=${url}`, `--@paxakos:registry=${url}`, '--noproxy=127.0.0.1'];
    const flags = [
      ...registry,
      '--loglevel=notice',
      '--no-audit',
      '--no-update-notifier',
      `--cache=${join(workspace, 'cache')}`,
    ];
    const { output } = await run('npm', ['install', ...flags, holder, `@paxakos/cron@${plugin}`], { cwd });
    return /ERESOLVE|added 2 packages/.exec(output)?.[0] ?? output;
  };
  for (const holder of ['paxakos', '@paxakos/core'])
    for (const [version, plugin, outcome] of [
      ['0.2.0', '0.1.0', 'ERESOLVE'],
      ['0.1.0', '0.2.0', 'ERESOLVE'],
      ['0.2.0', '0.2.0', 'added 2 packages'],
      ['0.1.0', '0.1.1', 'added 2 packages'],
    ])
      t.is(await outcomeOf(`${holder}@${version}`, plugin), outcome, `${holder} ${version}, plugin ${plugin}`);
});

test('addContentsChangeset: raises a tarball that carries a changed package, but not for a file that it leaves out', async (t) => {
  const workspace = workspaceOf(t);
  const change = (path, text) => writeFileSync(join(workspace, 'packages', path), text);
  await writeTarballs(join(workspace, 'released'), ['@paxakos/tool'], { workspace });
  const released = digestsIn(join(workspace, 'released'));
  mkdirSync(join(workspace, '.changeset'));
  change('cron/README.md', 'more');
  t.false(await addContentsChangeset(workspace, released));
  change('cron/dist/index.js', `${importsCore}export const added = 1;\n`);
  t.true(await addContentsChangeset(workspace, released));
  t.regex(readFileSync(join(workspace, '.changeset/contents.md'), 'utf8'), /^---\n'@paxakos\/tool': patch\n---/);
});
