// Goal: `docs/hazards.md` has a row for each hazard, and each test that it lists exists. Method: compare it with the titles in the test
// files.
import { existsSync, readFileSync } from 'node:fs';
import test from 'ava';
import { hazardProblems } from './hazard-table.mjs';

const root = new URL('../../', import.meta.url);

function read(path) {
  const url = new URL(path, root);
  return existsSync(url) ? readFileSync(url, 'utf8') : undefined;
}

test('each hazard has a row, each listed test exists, and at least 65 hazards are covered', (t) => {
  t.deepEqual(hazardProblems(read('docs/hazards.md'), { last: 136, least: 65 }, read), []);
});

const suite = `import test from 'ava';
if (isVerifying) test('rare', () => {});
test('one', () => {});
test.serial(\`two \${name}\`, () => {});
test('P1, H1, H22: five', () => {});
// three, H2
f('four');
`;
const problemsOf = (...rows) =>
  hazardProblems(rows.join('\n'), { last: 2, least: 1 }, (path) => (path.startsWith('a.') ? suite : undefined));

test('hazardProblems: accepts only the exact titles of tests', (t) => {
  t.deepEqual(
    problemsOf(`| H1 | a | \`a.test.ts › one\`, \`a.test.ts › two \${name}\` |`, '| H2 | b | not covered: yet |'),
    [],
  );
  for (const title of ['on', 'two b', 'three', 'four']) {
    const problems = problemsOf(
      `| H1 | a | \`a.test.ts › one\`, \`a.test.ts › ${title}\` |`,
      '| H2 | b | does not apply: c |',
    );
    t.deepEqual(problems, [`H1: a.test.ts has no test "${title}"`]);
  }
});

test('hazardProblems: accepts a file without a title only if one of its tests has the number of the hazard', (t) => {
  t.deepEqual(problemsOf('| H1 | a | `a.test.ts` |', '| H2 | b | `a.test.ts` |'), [
    'H2: a.test.ts has no test with this number',
  ]);
});

test('hazardProblems: reports a hazard whose tests run only in verify', (t) => {
  for (const listed of ['`a.test.ts › rare`', '`a.verify.test.ts › one`'])
    t.deepEqual(problemsOf(`| H1 | a | ${listed}, \`a.test.ts\` |`, `| H2 | b | ${listed} |`), [
      'H2: CI runs none of its tests',
    ]);
});

test('hazardProblems: reports missing and unordered rows, and rows without a test, a reason or a file', (t) => {
  const good = '| H1 | a | `a.test.ts › one` |';
  t.regex(problemsOf(good)[0], /not H1 to H2/);
  t.regex(problemsOf('| H2 | b | not covered: yet |', good)[0], /in order/);
  t.regex(problemsOf(good, '| H2 | b | not covered |')[0], /H2: the row lists neither a test nor a reason/);
  t.regex(problemsOf(good, '| H2 | b | soon |')[0], /H2: the row lists neither a test nor a reason/);
  t.regex(problemsOf(good, '| H2 | b | `b.test.ts › one` |')[0], /b\.test\.ts does not exist/);
  t.regex(problemsOf('| H1 | a | not covered: c |', '| H2 | b | not covered: c |')[0], /0 hazards are covered/);
});
