// Adds up the test results of all packages. The tests print their results in TAP format, and the output of each task is in a log file.
import { createReadStream, existsSync, rmSync } from 'node:fs';
import { stripVTControlCharacters } from 'node:util';
import { Parser } from 'tap-parser';
import { stepsOf } from './test-steps.mjs';

/** Deletes the logs of the last run, so that its results are not counted again. */
export function deleteLogs(tasks) {
  for (const { log } of stepsOf(tasks)) rmSync(log, { force: true });
}

/** Returns the last lines of a text. */
export const tail = (text, count) => text.trimEnd().split('\n').slice(-count).join('\n');

/**
 * Reads the TAP output of one package.
 *
 * Returns `{ passed, failed, skipped, failures, skips, times }`: `skips` has titles, and `times` the time of each file. Incomplete output
 * counts as one failure. It means that the tests do not compile, or that the run was killed.
 */
export async function readResults(input) {
  const parser = new Parser();
  const failures = [];
  const skips = [];
  let [passed, text] = [0, ''];
  parser.on('assert', (result) => {
    if (result.skip || result.todo) skips.push(result.name);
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
  const times = [...text.matchAll(/^# (\S+) took (\d+ s(?: \(CPU \d+ s\))?)\r?$/gm)].map(
    ([, file, time]) => `${file} ${time}`,
  );
  return { passed, failed: failures.length, skipped: skips.length, failures, skips, times };
}

/** Formats a failure. The text contains the title of the test and the details from AVA. */
export function formatFailure(name, { title, diagnostics }) {
  const details = diagnostics === undefined || diagnostics === null ? '' : JSON.stringify(diagnostics, undefined, 2);
  const lines = details.replaceAll('\\n', '\n').replaceAll('\\"', '"').split('\n');
  return [`✗ ${name} › ${title}`, ...lines.filter((line) => /[^{}\s]/.test(line)).map((line) => `    ${line}`)].join(
    '\n',
  );
}

/** Formats the beginning of a failure, so that the end of a log still shows its cause. */
export const briefFailure = (name, failure) =>
  formatFailure(name, failure)
    .split('\n', 12)
    .map((line) => line.slice(0, 400))
    .join('\n');

/**
 * Prints all failures, the results of each package, and the totals. Returns true if all tests passed. The beginning of each failure is
 * repeated at the end, because the details can be thousands of lines long.
 */
export async function printTotals(tasks, { isWhole, showsTimes }) {
  const sum = { passed: 0, failed: 0, skipped: 0 };
  const briefs = [];
  for (const { name, log } of stepsOf(tasks)) {
    if (!isWhole && !existsSync(log)) continue;
    const input = existsSync(log) ? createReadStream(log, 'utf8') : ['the tests did not build or start\n'];
    const { failures, skips, times, ...counts } = await readResults(input);
    for (const failure of failures) console.log(formatFailure(name, failure));
    briefs.push(...failures.map((failure) => briefFailure(name, failure)));
    if (counts.passed + counts.failed > 0) console.log(`${name}: ${counts.passed} ok, ${counts.failed} not ok`);
    if (showsTimes && times.length > 0) console.log(`    ${times.join(', ')}`);
    for (const title of skips) console.log(`    skipped: ${title}`);
    for (const key of Object.keys(sum)) sum[key] += counts[key];
  }
  for (const brief of briefs) console.log(brief);
  console.log(`${sum.passed} passed, ${sum.failed} failed, ${sum.skipped} skipped`);
  return sum.failed === 0 && sum.passed > 0;
}
