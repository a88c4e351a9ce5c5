// Goal: the working tree keeps the API of each older release. Method: compare its declarations with the records in `tests/releases`. Small
// pairs of declarations show that the comparison refuses breaks, and accepts additions.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { cases } from '@paxakos/testing';
import test from 'ava';
import { apiBreaks, apiOf } from '../../releases/api-breaks.mjs';
import { latestRelease, releasesWith } from '../../releases/releases.mjs';
import { assertKeepsApi } from '../released-api.mjs';
import { additions, breaks } from './api-changes.mjs';

const scratch = mkdtempSync(join(tmpdir(), 'paxakos-compatibility-'));
test.after.always('clean up', () => rmSync(scratch, { recursive: true, force: true }));

// `npm test` compares with the latest release, which has passed this test.
const older = releasesWith('packages.tar.br').filter((each) => each.name !== latestRelease);
for (const { name, path } of cases([], older))
  test(`release ${name}: no part of its API is removed or narrowed`, (t) => assertKeepsApi(t, path));

const changes = [...Object.entries(breaks), ...Object.entries(additions)];
writeFileSync(join(scratch, 'moved.d.ts'), 'export class A { #private; a: 1 }');

/** One compilation for each side holds all pairs, each as an entry point. */
const [before, after] = [0, 1].map((side) => {
  const exports = changes.map(([, texts], at) => {
    writeFileSync(join(scratch, `${side}-${at}.d.ts`), `${texts[side]}\nexport {};`);
    return [`./${at}`, { types: `${side}-${at}.d.ts` }];
  });
  return apiOf([{ folder: scratch, manifest: { name: 'a', exports: Object.fromEntries(exports) } }]);
});
const only =
  (at, name = `a/${at}`) =>
  (api) => ({ ...api, modules: new Map([[name, api.modules.get(`a/${at}`)]]) });
const breaksIn = (select) => apiBreaks(select(before), select(after)).join('\n');

for (const [at, [title, [, , message]]] of changes.entries())
  test(`apiBreaks: ${message === undefined ? 'accepts' : 'refuses'} ${title}`, (t) => {
    t.regex(breaksIn(only(at)), message ?? /^$/);
  });

test('apiBreaks: refuses a removed entry point, and ignores the two entry points outside the promise', (t) => {
  t.deepEqual(apiBreaks(only(0)(before), { ...after, modules: new Map() }), ['a/0: is removed']);
  for (const name of ['@paxakos/core/protocol', '@paxakos/core/formats']) t.is(breaksIn(only(0, name)), '');
});
