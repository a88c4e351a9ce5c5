// Goal: `npm run prose` finds the problems that it is made for, and the repository keeps its bounds. Method: small sets of files, with
// and without each problem, and then the files of the repository.
import test from 'ava';
import { root } from '../bootstrap.mjs';
import { isTitleHeadless } from '../prose/avoided-wording.mjs';
import { importCycles } from '../prose/import-cycles.mjs';
import { measures, tableOf } from '../prose/measures.mjs';
import { sharedNames } from '../prose/shared-names.mjs';
import { repositoryFiles } from '../tidy/files.mjs';

const source = (name, text = '') => [`packages/a/src/${name}.ts`, text];

test('importCycles: lists the source files in a cycle, even if they only import types from each other', (t) => {
  const files = new Map([
    source('a', "import type { B } from './b.ts';"),
    source('b', "export { c } from './c/c.ts';"),
    source('c/c', "import { a } from '../a.ts';"),
    source('d', "import { a } from './a.ts';"),
  ]);
  t.deepEqual(importCycles(files), [
    'packages/a/src/a.ts: is in an import cycle through b.ts',
    'packages/a/src/b.ts: is in an import cycle through c/c.ts',
    'packages/a/src/c/c.ts: is in an import cycle through ../a.ts',
  ]);
});

test('sharedNames: lists source files that share a name within or across packages, except index.ts', (t) => {
  const paths = ['a/src/b.ts', 'a/src/c/b.ts', 'd/src/b.ts', 'a/src/index.ts', 'd/src/index.ts', 'd/src/e.ts'];
  t.is(sharedNames(new Map(paths.map((path) => [`packages/${path}`, '']))).length, 3);
});

test('isTitleHeadless: accepts a subject, a name with a colon, and a condition before the subject', (t) => {
  const good = [
    'a node stops',
    'P5, H68: append: rejects twice',
    'H49 if a disk fails, the node stops',
    'frames arrive',
  ];
  const bad = ['it is refused twice', 'P5: what is lost', 'refuses a frame', 'H1 H2 is kept', 'when the lease ends'];
  t.deepEqual(good.filter(isTitleHeadless), []);
  t.deepEqual(
    bad.filter((title) => !isTitleHeadless(title)),
    [],
  );
});

test('measures: a headless comment, a headless title, an excluded phrase and an undefined number each exceed a bound', (t) => {
  const text = "// What is lost.\n// It is H7.\ntest('tries anew', () => {});\ntest('is lost', () => {});";
  const rows = measures(new Map([['packages/a/test/a.test.ts', text]]));
  t.deepEqual(
    rows.map(({ found }) => found),
    [100, 1, 1, 1, 0, 0],
  );
  t.is(tableOf(rows).filter((line) => line.endsWith('too many')).length, 4);
});

test('measures: the repository stays within every bound', (t) => {
  const exceeded = measures(repositoryFiles(root)).filter(({ found, bound }) => found > bound);
  t.deepEqual(exceeded, []);
});
