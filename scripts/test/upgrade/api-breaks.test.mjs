// Goal: the comparison of two APIs refuses the breaks of documented names, and accepts all other changes. Method: small pairs of declarations.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import test from 'ava';
import { apiBreaks, apiOf } from '../../releases/api-breaks.mjs';
import { breaks, harmless } from './api-changes.mjs';

const scratch = mkdtempSync(join(tmpdir(), 'paxakos-compatibility-'));
test.after.always('clean up', () => rmSync(scratch, { recursive: true, force: true }));

const changes = [...Object.entries(breaks), ...Object.entries(harmless)];
writeFileSync(join(scratch, 'moved.d.ts'), 'export class A { #private; a: 1 }');

/** One compilation for each side holds all pairs, each as an entry point. */
const [before, after] = [0, 1].map((side) => {
  const exports = changes.map(([, texts], at) => {
    writeFileSync(join(scratch, `${side}-${at}.d.ts`), `${texts[side]}\nexport {};`);
    return [`./${at}`, { types: `${side}-${at}.d.ts` }];
  });
  return apiOf([{ folder: scratch, manifest: { name: 'a', exports: Object.fromEntries(exports) } }]);
});
const only = (at, api) => ({ ...api, modules: new Map([['a', api.modules.get(`a/${at}`)]]) });
const documented = { entryPoints: ['a'], words: ['A', 'a', 'b', 'c', 'f', 'type'] };

for (const [at, [title, [, , message]]] of changes.entries())
  test(`apiBreaks: ${message === undefined ? 'accepts' : 'refuses'} ${title}`, (t) => {
    t.regex(apiBreaks(only(at, before), only(at, after), documented).join('\n'), message ?? /^$/);
  });

test('apiBreaks: refuses a removed entry point, unless it is internal', (t) => {
  const breaksWith = (entryPoints) =>
    apiBreaks(only(0, before), { ...after, modules: new Map() }, { ...documented, entryPoints });
  t.deepEqual(breaksWith(['a']), ['a: is removed']);
  t.deepEqual(breaksWith([]), []);
});
