// Goal: the benchmark of features keeps working. Method: run a few rows very briefly, and check the form of the results, never their speed.
import { execFile } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import test from 'ava';
import { clone } from '../../src/build.ts';
import { allRows } from '../../src/features/feature-options.ts';
import { orderOf, type Result } from '../../src/features/measure-row.ts';
import { ratioTable } from '../../src/features/result-tables.ts';
import type { Row } from '../../src/features/row.ts';
import { writeFigures } from '../../src/features/write-figures.ts';

const program = fileURLToPath(new URL('../../src/main.js', import.meta.url));

/** Resolves to the row and the interface of each line that has `figures` figures. */
async function measured(figures: number, ...args: string[]): Promise<string[]> {
  const { stdout } = await promisify(execFile)(process.execPath, [program, '--features', '--scale', '0.01', ...args]);
  const lines = stdout.split('\n').filter((line) => line.match(/\d [µm]s/g)?.length === figures);
  return lines.map((line) => line.split(/[ |]+/, 3).join(' ').trim()).sort();
}

const resultOf = (name: string, own: number, other: number): Result => {
  const row = allRows.find((each) => each.name === name) as Row;
  return { row, via: 'startReplica', own, peer: 1, other: { figure: other, ratio: own / other } };
};

test.serial('bench: --features times the selected rows through each interface, beside their peers', async (t) => {
  t.deepEqual(await measured(2, '--only', 'watch-1,jobs-16,cli-import,admin-get'), [
    'admin-get admin',
    'cli-import cli',
    ...['jobs-16', 'watch-1'].flatMap((name) => [`${name} connect`, `${name} startNode`, `${name} startReplica`]),
  ]);
});

test.serial('bench: --against adds the figure of a second build', async (t) => {
  const row = ['--only', 'set-1', '--via', 'startNode'];
  t.deepEqual(await measured(3, ...row, '--against', clone, '--turns', '2'), ['set-1 startNode']);
});

test('bench: the highest ratio comes first, with its target and with the change since the other build', (t) => {
  const lines = ratioTable([resultOf('set-1', 1.5, 3), resultOf('increment', 4, 2)]).split('\n');
  t.regex(String(lines[2]), /^\| increment .* 4\.0 +\| 2: MISSED .* 2\.00 WORSE +\|$/);
  t.regex(String(lines[3]), /^\| set-1 .* 1\.5 +\| 1\.8: met .* 0\.50 +\|$/);
});

test('bench: --write puts each row into the manual once, and the same figures into the README', (t) => {
  const root = mkdtempSync(join(tmpdir(), 'paxakos-figures-'));
  t.teardown(() => rmSync(root, { recursive: true }));
  const pages = ['docs/performance.md', 'README.md'];
  for (const page of pages) cpSync(join(clone, page), join(root, page));
  const results = allRows.flatMap((row) => row.vias.map((via) => ({ row, via, own: 4, peer: 2, other: undefined })));
  writeFigures(root, 'a test', results);
  const [manual = '', readme = ''] = pages.map((page) => readFileSync(join(root, page), 'utf8'));
  for (const { title, peer } of allRows) t.is(manual.split(`| ${title} | ${peer}: 2 `).length, 2, title);
  t.true(manual.includes('Machine: a test.'));
  t.true(readme.includes('| a lock, in a warm process | 4 ms | Redlock: 2 ms | 2.0 |'));
  t.true(readme.includes('| locks, 64 in flight | 250 a second | Redlock: 500 a second | 2.0 |'));
});

test('bench: in four rounds, two builds get the same places', (t) => {
  const rounds = [0, 1, 2, 3].map((round) => orderOf([['peer'], ['own', 'other'], ['node']], round).join(' '));
  t.deepEqual(rounds, ['peer own other node', 'node other own peer', 'peer other own node', 'node own other peer']);
});
