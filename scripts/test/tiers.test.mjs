// Goal: "What runs when" in docs/development.md is true, and no test file lacks an occasion. Method: compare the tasks with the repository.
import { readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import test from 'ava';
import { root } from '../bootstrap.mjs';
import { allMutants } from '../mutants/all-mutants.mjs';
import { slowTiers, stepsOf } from '../test-steps.mjs';
import { repositoryPaths } from '../tidy/files.mjs';
import { inputsOfTests } from '../verify/inputs.mjs';
import { stagesOf } from '../verify/stages.mjs';

const paths = repositoryPaths(root);
const testFiles = paths.filter((path) => /\/test\/(?!faults\/runners\/).*\.test\.m?[jt]sx?$/.test(path));
const filesOf = (steps) => new Set(steps.flatMap(({ folder, files = [] }) => files.map((file) => `${folder}/${file}`)));
const missingIn = (files) => testFiles.filter((path) => !files.has(path));
const ofCi = filesOf(stepsOf(['test', ...slowTiers], false));
const stages = stagesOf(root);
const tasks = stages.flatMap((stage) => stage.tasks);

test('verify runs every test file, and CI all that are not named for verify', (t) => {
  t.deepEqual(missingIn(filesOf(tasks)), []);
  t.deepEqual(
    missingIn(ofCi),
    testFiles.filter((path) => path.includes('.verify.test.')),
  );
});

test('verify runs the tests alone that accept no timeout', (t) => {
  const alone = [...filesOf(stages.flatMap((stage) => (stage.atOnce === 1 ? stage.tasks : [])))];
  for (const name of ['bank-pm2', 'pm2', 'replicas', 'rolling-drill'])
    t.true(
      alone.some((path) => basename(path).startsWith(`${name}.`)),
      name,
    );
});

test('each test file that a mutant names runs in CI', (t) => {
  const named = allMutants.flatMap(({ tests: [folder, ...names] = [] }) =>
    names.map((name) => join('packages', folder, `test/${name}.test.ts`)),
  );
  t.deepEqual(
    named.filter((path) => !path.includes('{') && !ofCi.has(path)),
    [],
  );
});

test('a task depends on its tests, their helpers, the packages below it and the tools, but on no other test', (t) => {
  const inputsOf = (part) => tasks.find(({ name }) => name.includes(part)).inputs;
  const inputs = inputsOf('transport-tcp/test/faults/conformance.');
  const own = (...names) => names.map((name) => `packages/transport-tcp/${name}`);
  const shared = [
    'packages/core/src/index.ts',
    'tests/servers/src/index.ts',
    'pnpm-lock.yaml',
    'scripts/pack/bundle.mjs',
  ];
  for (const path of [...own('src/index.ts', 'test/tcp-fixture.ts', 'test/faults/conformance.test.ts'), ...shared])
    t.true(inputs(path), path);
  for (const path of [
    ...own('test/options.test.ts'),
    'packages/cli/src/index.ts',
    'packages/core/test/a.ts',
    'README.md',
  ])
    t.false(inputs(path), path);
  t.true(inputsOf('core-suite')('packages/core/test/node/stop.test.ts'));
});

test('the manual is an input of each package whose tests read it', (t) => {
  const reading = paths.filter(
    (path) =>
      /\/test\/.*\.(ts|mjs)$/.test(path) &&
      /\.\.\/(docs|deploy|examples)\//.test(readFileSync(join(root, path), 'utf8')),
  );
  t.not(reading.length, 0);
  for (const path of reading)
    t.true(inputsOfTests(path.replace(/\/test\/.*/, ''))('docs/a.md'), `add the package of ${path} to the readers`);
});

test('the Markdown of a package is an input of its own tests and of the readers, but not of its dependents', (t) => {
  const folders = ['packages/core', 'packages/cli', 'packages/admin'];
  const reopenedBy = (path) => folders.filter((folder) => inputsOfTests(folder)(path));
  t.deepEqual(reopenedBy('packages/core/src/index.ts'), folders);
  t.deepEqual(reopenedBy('packages/core/README.md'), ['packages/core', 'packages/cli']);
});

test('each page of a package that a test names by its path is an input of this test', (t) => {
  const named = paths.flatMap((path) => {
    const [, folder] = /^(.*?)\/test\/.*\.(ts|mjs)$/.exec(path) ?? [];
    if (folder === undefined) return [];
    const literals = [...readFileSync(join(root, path), 'utf8').matchAll(/['"`]([\w./-]+\.md)['"`]/g)];
    const pages = literals.flatMap(([, page]) => [folder, dirname(path), '.'].map((base) => join(base, page)));
    return pages.filter((page) => page.startsWith('packages/') && paths.includes(page)).map((page) => [folder, page]);
  });
  t.not(named.length, 0);
  for (const [folder, page] of named)
    t.true(inputsOfTests(folder)(page), `${folder} reads ${page}: add it to the readers`);
});
