// Reads the table in `docs/hazards.md`, and checks that the tests in it exist, and that CI runs one of each row.
import { titlesOf } from './titles-of.mjs';

/** Returns `{ number, tests: [{ path, title }], note }` for each row of the table. A file that is listed alone has no `title`. */
function hazardRows(markdown) {
  const rows = [];
  for (const line of markdown.split('\n')) {
    const [, number, cell] = /^\| H(\d+) \| [^|]+ \| (.+) \|$/.exec(line) ?? [];
    if (number === undefined) continue;
    const spans = [...cell.matchAll(/`([^`]+)`/g)].map(([, span]) => span.split(' › '));
    const tests = spans.filter(([path]) => /\.(ts|mjs)$/.test(path)).map(([path, title]) => ({ path, title }));
    rows.push({ number: Number(number), tests, note: cell });
  }
  return rows;
}

/** Returns the problems of the table. It must have the rows H1 to `last`, and at least `least` of them must list a test. */
export function hazardProblems(markdown, { last, least }, read) {
  const problems = [];
  const rows = hazardRows(markdown);
  const expected = Array.from({ length: last }, (_, index) => index + 1);
  if (rows.map(({ number }) => number).join() !== expected.join())
    problems.push(`the rows are not H1 to H${last}, in order`);
  for (const { number, tests, note } of rows) {
    if (tests.length === 0 && !/^(not covered|does not apply)\b.*: ./.test(note))
      problems.push(`H${number}: the row lists neither a test nor a reason`);
    const found = [];
    for (const { path, title } of tests) {
      const text = read(path);
      const fits = (each) =>
        title === undefined ? each.title.split(/\W/).includes(`H${number}`) : each.title === title;
      const fitting = text === undefined ? [] : titlesOf(path, text).filter(fits);
      found.push(...fitting);
      if (text === undefined) problems.push(`H${number}: ${path} does not exist`);
      else if (fitting.length === 0)
        problems.push(`H${number}: ${path} has no test ${title === undefined ? 'with this number' : `"${title}"`}`);
    }
    if (found.length > 0 && !found.some(({ isInCi }) => isInCi)) problems.push(`H${number}: CI runs none of its tests`);
  }
  const covered = rows.filter(({ tests }) => tests.length > 0).length;
  if (covered < least) problems.push(`${covered} hazards are covered, but at least ${least} must be`);
  return problems;
}
