import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { dataFolder } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { codeDigest } from '../src/edits/code-digest.ts';

type Files = Readonly<Record<string, string>>;

function digestInNewFolder(t: ExecutionContext, files: Files): string {
  const folder = dataFolder(t);
  for (const [name, text] of Object.entries({ 'package.json': '{}', ...files })) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return codeDigest([join(folder, 'src/shop/seats.ts')], []);
}

const installed = (manifest: object): Files => ({
  'node_modules/rules/package.json': JSON.stringify(manifest),
  'node_modules/rules/main.js': "export * from './limit.js'",
});
const helpers: Record<string, readonly [statement: string, file: string, others?: Files]> = {
  'a required file': ['require(`../limit`)', 'src/limit.js'],
  'a JSON module': ["import limit from './limit.json' with { type: 'json' }", 'src/shop/limit.json'],
  'an alias of the compiler': ["import '@/rules/limit.js'", 'src/rules/limit.ts'],
  'a path from the base of the compiler': ["import 'src/limit'", 'src/limit.tsx'],
  'an inner file of a package': ["import 'rules'", 'node_modules/rules/limit.js', installed({ main: 'main.js' })],
  'a package that only import can load': [
    "import 'rules'",
    'node_modules/rules/limit.js',
    installed({ exports: { '.': { import: './main.js' } } }),
  ],
};

for (const [name, [statement, file, others]] of Object.entries(helpers)) {
  test(`the digest of the code depends on a helper, and not on the folder: ${name}`, (t) => {
    const digestWith = (limit: string): string =>
      digestInNewFolder(t, { ...others, 'src/shop/seats.ts': statement, [file]: limit });
    t.is(digestWith('100'), digestWith('100'));
    t.not(digestWith('100'), digestWith('10'));
  });
}
