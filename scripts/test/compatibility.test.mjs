// Goal: the working tree keeps the formats, routes and commands of each release. Method: compare them with the records in `tests/releases`.
import { readFileSync } from 'node:fs';
import test from 'ava';
import { root } from '../bootstrap.mjs';
import { controlsOf } from '../releases/controls.mjs';
import { formatBreaks, goldenSamplesOf } from '../releases/format-breaks.mjs';
import { releasesWith } from '../releases/releases.mjs';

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

for (const { name, path } of releasesWith('controls.json'))
  test.serial(`release ${name}: none of its routes, fields, commands and flags is removed`, async (t) => {
    const released = JSON.parse(readFileSync(path, 'utf8'));
    for (const known of ['POST /api/map/set key', 'paxakos simulate --seed VALUE']) t.true(released.includes(known));
    const present = new Set(await controlsOf(root));
    t.deepEqual(
      released.filter((control) => !present.has(control)),
      [],
      'Add and deprecate instead: see docs/compatibility.md',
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
