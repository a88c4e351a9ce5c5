// Goal: the public API of a package does not change by accident. Method: create a report of each entry point, and compare it with the
// stored report in `docs/api`. `npm run accept` updates the stored reports.
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { root } from '../bootstrap.mjs';
import { apiReports } from './api-reports.mjs';

const folder = join(root, 'docs/api');
/** True during `npm run accept`. */
const isAccepting = process.env.PAXAKOS_ACCEPT === 'true';

function acceptReports(reports) {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder);
  for (const [name, text] of reports) writeFileSync(join(folder, name), text);
}

const acceptedReports = () =>
  new Map(
    (existsSync(folder) ? readdirSync(folder) : []).map((name) => [name, readFileSync(join(folder, name), 'utf8')]),
  );

/** Returns the lines that are in only one of the two texts. */
function changedLines(before = '', after = '') {
  if (before === after) return [];
  const [old, present] = [before, after].map((text) => text.split('\n'));
  const changed = [
    ...old.filter((line) => !present.includes(line)).map((line) => `- ${line}`),
    ...present.filter((line) => !old.includes(line)).map((line) => `+ ${line}`),
  ];
  return changed.length > 0 ? changed : ['the order of the lines'];
}

test('docs/api: describes the public API of every package', (t) => {
  const reports = apiReports();
  if (isAccepting) acceptReports(reports);
  const accepted = acceptedReports();
  const changes = [...new Set([...accepted.keys(), ...reports.keys()])].flatMap((name) =>
    changedLines(accepted.get(name), reports.get(name)).map((line) => `${name}: ${line}`),
  );
  t.deepEqual(changes, [], 'If this change to the public API is intended, run `npm run accept`');
});
