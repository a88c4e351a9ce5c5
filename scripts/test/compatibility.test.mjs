// Goal: the working tree keeps the formats of each release. Method: compare the golden files with the records in `tests/releases`.
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { dataFolder } from '@paxakos/testing';
import test from 'ava';
import { root } from '../bootstrap.mjs';
import { formatBreaks, goldenSamplesOf } from '../releases/format-breaks.mjs';
import { pruneRecord } from '../releases/prune.mjs';
import { previousRelease, releasesWith } from '../releases/releases.mjs';

for (const { name, path } of releasesWith('formats.json'))
  test(`release ${name}: the golden files still contain its bytes`, (t) => {
    const released = JSON.parse(readFileSync(path, 'utf8'));
    t.not(Object.keys(released).length, 0);
    t.deepEqual(
      formatBreaks(released, goldenSamplesOf(root)),
      [],
      'A changed format needs a new version and a new golden file',
    );
  });

test('formatBreaks: names each sample that is changed or removed, and accepts new samples', (t) => {
  const released = goldenSamplesOf(root);
  const [changed, removed] = Object.keys(released);
  const { [removed]: _, ...rest } = released;
  t.deepEqual(formatBreaks(released, { ...released, 'version-2.json › new': '02' }), []);
  t.deepEqual(formatBreaks(released, { ...rest, [changed]: '02' }), [
    `${changed}: has other bytes`,
    `${removed}: is removed`,
  ]);
});

test('pruneRecord: keeps the data of a release, its programs for that data, and nothing else', (t) => {
  const folder = dataFolder(t);
  const data = ['data-more.mjs', 'data-program.mjs', 'data.tar.br', 'formats.json'];
  for (const name of [...data, 'packages.tar.br', 'runs.json']) writeFileSync(join(folder, name), '');
  mkdirSync(join(folder, 'programs'));
  pruneRecord(folder);
  t.deepEqual(readdirSync(folder).sort(), data);
});

test('only the record of the previous release has programs and packages', (t) => {
  for (const part of ['programs', 'packages.tar.br', 'controls.json'])
    t.deepEqual(
      releasesWith(part).map(({ name }) => name),
      [previousRelease],
    );
});
