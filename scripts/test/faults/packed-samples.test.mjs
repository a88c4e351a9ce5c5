// Goal: the samples in the READMEs of the published packages work. Method: run each sample in a folder that contains only the packed
// packages that its README tells the user to install.
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { casesOf } from '@paxakos/testing';
import test from 'ava';
import { binPath, root } from '../../bootstrap.mjs';
import { link, packPackages } from '../pack-packages.mjs';
import { publicPackages, succeeds } from '../workspace.mjs';
import { paxakosSampleOutputs, sampleOutputs, writeSamples } from './packed-samples.mjs';

const scratch = mkdtempSync(join(tmpdir(), 'paxakos-samples-'));
const consumer = join(scratch, 'consumer');

test.before('every public package can be packed', async (t) => {
  await packPackages(t, { consumer });
});

test.after.always('clean up', () => rmSync(scratch, { recursive: true, force: true }));

/** Compiles the samples of a package's README in a folder from which that package can be imported. */
async function compileSamples(t, folder, readme) {
  const strict = ['--strict', '--module', 'nodenext', '--target', 'es2023', '--lib', 'es2023,esnext.disposable'];
  // The samples of the decorations import a file from the README of core.
  writeSamples(folder, join(root, 'packages/core/README.md'));
  const files = writeSamples(folder, readme);
  const options = [...strict, '--types', 'node', '--rewriteRelativeImportExtensions', ...files];
  await succeeds(t, binPath('tsc'), options, { cwd: folder });
}

/** Returns the name of a package of this project, and of those that a package manager installs with it. */
function withDependencies(name) {
  const found = publicPackages.find(({ manifest }) => manifest.name === name);
  return found === undefined ? [] : [name, ...Object.keys(found.manifest.dependencies ?? {}).flatMap(withDependencies)];
}

// The tests of `examples` run each of these samples in the workspace.
for (const [name, { beside = [], foreign = [], test: title, prints }] of casesOf(sampleOutputs, '@paxakos/releaser')) {
  const together = ['@paxakos/core', ...beside, name];

  test.serial(`${together.join(', ')}: the README's sample works with only these packages installed`, async (t) => {
    const folder = join(scratch, 'alone', name);
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, 'package.json'), '{"private":true,"type":"module"}');
    for (const each of new Set(together.flatMap(withDependencies)))
      cpSync(join(consumer, 'node_modules', each), join(folder, 'node_modules', each), { recursive: true });
    link(join(root, 'packages/core/node_modules/@types/node'), join(folder, 'node_modules/@types/node'));
    for (const each of foreign) link(join(root, 'examples/node_modules', each), join(folder, 'node_modules', each));
    if (title !== undefined) link(join(root, 'scripts/node_modules/ava'), join(folder, 'node_modules/ava'));
    await compileSamples(t, folder, join(folder, 'node_modules', name, 'README.md'));
    const program =
      title === undefined
        ? [`${basename(name)}.js`]
        : ['node_modules/ava/entrypoints/cli.js', '--timeout=10m', `${title}.js`];
    t.regex(await succeeds(t, process.execPath, program, { cwd: folder }), prints);
  });
}

test('sampleOutputs: covers every decoration', (t) => {
  const decorations = publicPackages.filter(({ folder }) => basename(dirname(folder)) === 'decorations');
  t.deepEqual(
    decorations.filter(({ manifest }) => !(manifest.name in sampleOutputs)),
    [],
  );
  t.true(decorations.length >= 10);
});

test.serial('paxakos: the README samples work outside the repository', async (t) => {
  const folder = join(consumer, 'samples');
  mkdirSync(folder);
  await compileSamples(t, folder, join(consumer, 'node_modules/paxakos/README.md'));
  for (const [name, prints] of Object.entries(paxakosSampleOutputs)) {
    const env = { PAXAKOS_BUS: 'memory:' };
    t.regex(await succeeds(t, process.execPath, [`${name}.js`], { cwd: folder, env }), prints);
  }
});
