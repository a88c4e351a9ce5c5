// Goal: a program that follows the manual of the previous release keeps working, or has an upgrade step. Method: compare the declarations,
// routes and commands of the working tree with the record of that release. `upgrade/api-breaks.test.mjs` tests the comparison.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { dataFolder } from '@paxakos/testing';
import test from 'ava';
import { root } from '../bootstrap.mjs';
import { apiBreaks, apiOf } from '../releases/api-breaks.mjs';
import { controlsOf } from '../releases/controls.mjs';
import { documentedIn } from '../releases/documented.mjs';
import { notesSince, unexcusedBreaks } from '../releases/excused-breaks.mjs';
import { installPrevious, readPrevious } from '../releases/releases.mjs';
import { publicPackages } from './workspace.mjs';

test('the previous release: nothing that its manual shows is removed or narrowed without an upgrade step', async (t) => {
  const [documented, controls] = ['documented.json', 'controls.json'].map(readPrevious);
  t.true(documented.entryPoints.includes('paxakos') && documented.words.includes('startReplica'));
  for (const known of ['POST /api/map/set key', 'paxakos simulate --seed VALUE']) t.true(controls.includes(known));

  const released = installPrevious(dataFolder(t));
  const presentControls = new Set(await controlsOf(root));
  const breaks = [
    ...apiBreaks(apiOf(released), apiOf(publicPackages), documented),
    ...controls.filter((control) => !presentControls.has(control)).map((control) => `${control}: is removed`),
  ];
  t.deepEqual(
    unexcusedBreaks(breaks, readPrevious('breaks.json'), notesSince(released, root)),
    [],
    'Keep the name, or list it in breaks.json: see docs/release-tests.md',
  );
});

test('unexcusedBreaks: accepts only a listed break, and a deliberate one only with its upgrade step', (t) => {
  const breaks = ['A.a: is removed', 'A.b: is removed'];
  const problemsOf = (deliberate, harmless) =>
    unexcusedBreaks(breaks, { deliberate, harmless }, 'Call `c`\n  instead.');
  t.deepEqual(problemsOf({ 'A.a': 'Call `c` instead' }, { 'A.b': 'not shown' }), []);
  t.deepEqual(problemsOf({}, { 'A.b': 'not shown', 'A.c': 'not shown' }), [
    'A.a: is removed',
    'A.c: is listed, but not broken',
  ]);
  for (const step of ['Call `d`', ''])
    t.deepEqual(problemsOf({ 'A.a': step }, { 'A.b': 'not shown' }), [
      `A.a: no changeset or changelog has the upgrade step "${step}"`,
    ]);
});

function workspaceWith(t, files) {
  const workspace = dataFolder(t);
  const manifest = { name: 'a', version: '0.2.0', exports: { '.': {}, './internal': {}, './b': {} } };
  for (const [path, text] of Object.entries({ ...files, 'packages/a/package.json': JSON.stringify(manifest) })) {
    mkdirSync(join(workspace, path, '..'), { recursive: true });
    writeFileSync(join(workspace, path), text);
  }
  return workspace;
}

test('notesSince: has the changesets and the newer part of a changelog, but no text of the release itself', (t) => {
  const workspace = workspaceWith(t, {
    '.changeset/one.md': 'pending',
    'packages/a/CHANGELOG.md': '# a\n\n## 0.2.0\n\nnewer\n\n## 0.1.0\n\nreleased\n',
  });
  const notes = notesSince([{ manifest: { name: 'a', version: '0.1.0' } }], workspace);
  t.deepEqual(notes.match(/pending|newer|released/g), ['pending', 'newer']);
});

test('documentedIn: takes the code of the pages for users and of the examples, and no internal entry point', (t) => {
  const workspace = workspaceWith(t, {
    'README.md': 'Prose and `span.member`.',
    'SECURITY.md': '',
    'docs/guides/a.md': '```ts\nblock();\n```\n\nProse.',
    'docs/architecture.md': '`hidden`',
    'docs/decisions/a.md': '`hidden`',
    'examples/src/a.ts': '// comment\nexample();',
    'packages/a/README.md': '`option`',
  });
  t.deepEqual(documentedIn(workspace), {
    entryPoints: ['a', 'a/b'],
    words: ['block', 'example', 'member', 'option', 'span', 'ts'],
  });
});
