// Goal: each example of the reference and of some guides runs, and has the result that it shows. Method: the examples of a page form one program, in the folder
// of a user. A comment behind a statement, or directly below it, is its result.
import { readdirSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import { runInNewContext } from 'node:vm';
import test from 'ava';
import { RetryAfterError } from 'paxakos';
import { fewAtOnce } from './few-at-once.ts';
import { UserFolder, withPatientStores } from './user-folder.ts';

fewAtOnce(3);

const pages = new URL('../../../../docs/reference/', import.meta.url);
const tsc = fileURLToPath(new URL('../../../../node_modules/.bin/tsc', import.meta.url));
const checker = new URL('./shown-results.js', import.meta.url).href;
const shownResult = /^( *)(\S.*);(?: \/\/ (.*)|((?:\n\1\/\/ .*)+))$/gm;

/** `…` stands for any value, and at the end of an object for its other fields. */
const valuesIn = (text: string): string =>
  text.replaceAll(', then ', ', ').replaceAll(', … }', ', [shown.more]: true }').replaceAll('…', 'shown.any');

function checked(code: string): string {
  return code.replace(shownResult, (_, indent: string, statement: string, behind?: string, below?: string) => {
    const result = behind ?? (below as string).replaceAll(/\n *\/\//g, '');
    const expression = /^console\.log\((.*)\)$/.exec(statement)?.[1] ?? statement;
    const code = /^(?:rejects with|throws) (PAXAKOS_\w+)$/.exec(result)?.[1];
    const name = JSON.stringify(statement);
    if (code !== undefined) return `${indent}await shown.fails(${name}, async () => ${expression}, '${code}');`;
    return `${indent}shown.is(${name}, ${expression}, [${valuesIn(result)}], ${results++});`;
  });
}
let results = 0;

const pagesWithoutCode = [
  'backups.md',
  'fake-timers.md',
  'health.md',
  'limits.md',
  'map-files.md',
  'members.md',
  'snapshots.md',
  'versions.md',
];
const guides = ['jobs', 'safe-lock', 'transactions', 'maps', 'lists'].map((name) => `../guides/${name}.md`);

/** Returns the examples of a page as one program, and writes those that name a file. */
function programOf(page: string, folder: UserFolder, adapted: (code: string) => string): string {
  const imports = new Set<string>();
  const steps: string[] = [];
  for (const [, block = ''] of readFileSync(new URL(page, pages), 'utf8').matchAll(/^```js\n(.*?)^```/gms)) {
    const file = /^\/\/ ([\w.]+\.js)\n/.exec(block)?.[1];
    if (file !== undefined) folder.write(file, block);
    else {
      for (const line of block.match(/^import .*/gm) ?? []) imports.add(line);
      const code = adapted(block.replace(/^import .*/gm, ''));
      // The first example declares the replica. Each later one has its own variables.
      steps.push(steps.length === 0 ? code : `{\n${code}}`);
    }
  }
  return [...imports, ...steps].join('\n');
}

test('guides: the examples compile as TypeScript, if a parameter needs no type', async (t) => {
  const folder = new UserFolder(t);
  const withoutRefused = (code: string): string => code.replace(/^.*rejects with PAXAKOS_INVALID$/gm, '');
  for (const page of guides) folder.write(`${basename(page, '.md')}.ts`, programOf(page, folder, withoutRefused));
  const compilerOptions = { module: 'nodenext', lib: ['esnext'], types: ['node'], strict: false, skipLibCheck: true };
  folder.write('tsconfig.json', JSON.stringify({ compilerOptions }));
  t.is(await folder.shell(`${tsc} --noEmit || echo failed`), '');
});

for (const page of [...readdirSync(pages).filter((name) => !pagesWithoutCode.includes(name)), ...guides])
  test(`reference: the examples of ${page} have the results that they show`, async (t) => {
    const folder = new UserFolder(t);
    const program = programOf(page, folder, (code) => checked(withPatientStores(code)));
    folder.write('page.js', `import * as shown from '${checker}';\n${program}\nawait replica.stop();\nshown.report();`);
    const count = program.match(/shown\.(is|fails)\(/g)?.length;
    t.is((await folder.run('page')).at(-1), `${count} results are as shown`);
  });

test('reference: the handler for Retry-After uses the backoff, unless the header names a delay above 0', (t) => {
  const page = readFileSync(new URL('jobs.md', pages), 'utf8');
  const code = [/^const delayMsOf.*/m, /^function push.*?^}/ms].map((part) => part.exec(page)?.[0]).join('\n');
  const now = Date.UTC(2030, 0);
  const dateIn = (ms: number): string => new Date(now + ms).toUTCString();
  const delayOf = (header: string | undefined): unknown => {
    const answers = [
      new Response(null, { status: 429, headers: header === undefined ? {} : { 'Retry-After': header } }),
    ];
    const globals = { answers, RetryAfterError, Date: { parse: Date.parse, now: () => now } };
    return runInNewContext(`${code}\ntry { push(); } catch (error) { error.delayMs ?? error.message; }`, globals);
  };
  t.deepEqual(['2', '1.5', '.25', dateIn(60_000)].map(delayOf), [2_000, 1_500, 250, 60_000]);
  for (const header of ['0', '0.0', '-1', '', 'soon', '1, 2', undefined, dateIn(0), dateIn(-1_000)])
    t.is(delayOf(header), 'the receiver has answered 429', String(header));
});
