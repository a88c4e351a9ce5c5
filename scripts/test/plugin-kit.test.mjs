// Goal: each export of the plugin kit is documented for plugins or marked as not for them, and the marked ones do not grow. The page of the
// contracts shows true signatures. Method: compare the sources with the pages.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { root } from '../bootstrap.mjs';

const textOf = (...path) => readFileSync(join(root, ...path), 'utf8');
const kit = 'packages/core/src/plugin-kit';

/** Never raise this number: see decision 16. */
const markedMax = 80;

test('plugin kit: each export is either documented or marked, and no further one is marked', (t) => {
  const uses = textOf('docs/plugin-kit.md').match(/^\|[^|]*\|[^|]*/gm);
  const documented = [...uses.join().matchAll(/`(\w+)`/g)].map(([, name]) => name);
  const unmarked = [];
  let marked = 0;
  for (const [, list, path] of textOf(kit, 'index.ts').matchAll(/export \{([^}]*)\} from '(.*)'/g))
    for (const name of list.replaceAll('type ', '').match(/\w+/g)) {
      const mark = new RegExp(`Not for plugins\\.(?:(?!\\*/).)*\\*/\\nexport [a-z* ]+ ${name}\\b`, 's');
      if (mark.test(textOf(kit, path))) marked += 1;
      else unmarked.push(name);
    }
  t.deepEqual(unmarked.sort(), documented.sort());
  t.is(marked, markedMax);
});

test('contracts: each member on the page has the signature of the API', (t) => {
  const squeeze = (text) =>
    text
      .replace(/,\s*\)/g, ')')
      .replace(/;\s*\}/g, '}')
      .replace(/\s/g, '');
  const api = squeeze(textOf('docs/api/core-contracts.api.md'));
  const blocks = textOf('docs/contracts.md').match(/(?<=^interface .*\n).*?(?=^\})/gms);
  const members = blocks.flatMap((block) => block.match(/^ {2}\w[^;]*;/gm) ?? []);
  t.true(members.length > 20);
  for (const member of members) t.true(api.includes(squeeze(member).slice(0, -1)), member);
});
