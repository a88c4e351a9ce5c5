// Goal: the plugin kit exports only what its page explains, and the page of the contracts shows true signatures. Method: compare the
// sources with the pages.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { root } from '../bootstrap.mjs';

const textOf = (...path) => readFileSync(join(root, ...path), 'utf8');

test('plugin kit: exports exactly the names that its page explains', (t) => {
  const uses = textOf('docs/plugin-kit.md').match(/^\|[^|]*\|[^|]*/gm);
  const documented = [...uses.join().matchAll(/`(\w+)`/g)].map(([, name]) => name);
  const lists = textOf('packages/core/src/plugin-kit/index.ts').match(/(?<=\{)[^}]*/g);
  const exported = lists.join().replaceAll('type ', '').match(/\w+/g);
  t.deepEqual(exported.sort(), documented.sort());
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
