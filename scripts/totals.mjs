// Adds up the test results of all packages. The tests print their results in TAP format, and turbo writes the output of each task to a log
// file. If turbo skips a task because nothing has changed, it restores the log of the last run.
import { createReadStream, existsSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { Parser } from 'tap-parser';
import { manifests, root } from './bootstrap.mjs';

const logOf = (folder, task) => join(folder, '.turbo', `turbo-${task.replaceAll(':', '$colon$')}.log`);

/** Returns `{ name, folder, log }` for each package that has this task. `log` is the path of its log file. */
export const tested = (task) =>
  manifests()
    .map((path) => ({ path, manifest: JSON.parse(readFileSync(path, 'utf8')) }))
    .filter(({ path, manifest }) => dirname(path) !== root && manifest.scripts?.[task] !== undefined)
    .map(({ path, manifest }) => ({ name: manifest.name, folder: dirname(path), log: logOf(dirname(path), task) }));

/** Deletes the logs of the last run, so that its results are not counted again. */
export function deleteLogs(tasks) {
  for (const { log } of tasks.flatMap(tested)) rmSync(log, { force: true });
}

/** Returns the last lines of a text. */
const tail = (text, count) => text.trimEnd().split('\n').slice(-count).join('\n');

/**
 * Reads the TAP output of one package.
 *
 * Returns `{ passed, failed, skipped, failures }`. Incomplete output counts as one failure. It means that the tests do
 * not compile, or that the run was killed.
 */
export async function readResults(input) {
  const parser = new Parser();
  const failures = [];
  let [passed, skipped, text] = [0, 0, ''];
  parser.on('assert', (result) => {
    if (result.skip || result.todo) skipped += 1;
    else if (result.ok) passed += 1;
    else failures.push({ title: result.name, diagnostics: result.diag });
  });
  const results = new Promise((resolve) => parser.on('complete', resolve));
  for await (const chunk of input) {
    text += chunk;
    parser.write(stripVTControlCharacters(String(chunk)));
  }
  parser.end();
  const { plan, count } = await results;
  if (failures.length === 0 && (plan.end === null || plan.end !== count || count === 0))
    failures.push({ title: `the output ends after ${count} results`, diagnostics: { output: tail(text, 40) } });
  return { passed, failed: failures.length, skipped, failures };
}

/** Formats a failure. The text contains the title of the test and the details from AVA. */
export function formatFailure(name, { title, diagnostics }) {
  const details = diagnostics === undefined || diagnostics === null ? '' : JSON.stringify(diagnostics, undefined, 2);
  const lines = details.replaceAll('\\n', '\n').replaceAll('\\"', '"').split('\n');
  return [`✗ ${name} › ${title}`, ...lines.filter((line) => /[^{}\s]/.test(line)).map((line) => `    ${line}`)].join(
    '\n',
  );
}

/**
 * Prints all failures, the results of each package, and the totals. Returns true if all tests passed. The titles of the failures are
 * repeated at the end, because the details can be thousands of lines long.
 */
export async function printTotals(tasks, { isWhole }) {
  const sum = { passed: 0, failed: 0, skipped: 0 };
  const titles = [];
  for (const { name, log } of tasks.flatMap(tested)) {
    if (!isWhole && !existsSync(log)) continue;
    const input = existsSync(log) ? createReadStream(log, 'utf8') : ['the tests did not build or start\n'];
    const { failures, ...counts } = await readResults(input);
    for (const failure of failures) console.log(formatFailure(name, failure));
    titles.push(...failures.map(({ title }) => formatFailure(name, { title })));
    if (counts.passed + counts.failed > 0) console.log(`${name}: ${counts.passed} ok, ${counts.failed} not ok`);
    for (const key of Object.keys(sum)) sum[key] += counts[key];
  }
  for (const title of titles) console.log(title);
  console.log(`${sum.passed} passed, ${sum.failed} failed, ${sum.skipped} skipped`);
  return sum.failed === 0 && sum.passed > 0;
}
