// Goal: each page of the manual that a message of a release names still exists, with its anchor and its title. Method: search the code of each
// recorded release, and of the working tree.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { list } from 'tar';
import { root } from '../bootstrap.mjs';
import { releasesWith } from '../releases/releases.mjs';
import { anchorsOf } from '../tidy/links.mjs';
import { publicPackages } from './workspace.mjs';

const isCode = (path) => /\.([cm]?[jt]s|yml)$/.test(path);
const read = (path) => readFileSync(path, 'utf8');
const guides = readdirSync(join(root, 'docs/guides')).map((name) => read(join(root, 'docs/guides', name)));
const titles = guides.map((text) => text.slice(0, text.indexOf('\n')).toLowerCase());

/** Returns the paths of pages that some code names, and the titles of guides, which it writes as `the guide "Title"`. */
function linksIn(code) {
  const all = (pattern) => [...new Set(code.match(pattern))];
  return { paths: all(/\bdocs\/[\w/-]+\.md(#[\w-]+)?/g), named: all(/(?<=the guide ")[^"]+/g) };
}

function resolves(link) {
  const [path, anchor] = link.split('#');
  // A package can have a folder `docs` of its own.
  const file = [root, ...publicPackages.map(({ folder }) => folder)].map((at) => join(at, path)).find(existsSync);
  return file !== undefined && (anchor === undefined || anchorsOf(read(file)).has(anchor));
}

function brokenLinksIn(code) {
  const { paths, named } = linksIn(code);
  const hasTitle = (name) => titles.some((title) => title.includes(name.toLowerCase()));
  return [...paths.filter((path) => !resolves(path)), ...named.filter((name) => !hasTitle(name))];
}

function codeOfRelease(file) {
  const chunks = [];
  const onReadEntry = (entry) => isCode(entry.path) && entry.on('data', (chunk) => chunks.push(chunk));
  void list({ file, sync: true, brotli: true, onReadEntry });
  return Buffer.concat(chunks).toString('latin1');
}

function codeOfWorkingTree() {
  const folders = publicPackages.flatMap(({ folder }) => ['src', 'bin', 'monitoring'].map((at) => join(folder, at)));
  const filesIn = (folder) => readdirSync(folder, { recursive: true }).map((name) => join(folder, name));
  return folders.filter(existsSync).flatMap(filesIn).filter(isCode).map(read).join('\n');
}

for (const [name, codeOf] of [
  ...releasesWith('packages.tar.br').map(({ name, path }) => [`release ${name}`, () => codeOfRelease(path)]),
  ['the working tree', codeOfWorkingTree],
])
  test(`${String(name)}: each page that its code names still resolves`, (t) => {
    const code = codeOf();
    t.not(linksIn(code).paths.length, 0);
    t.deepEqual(brokenLinksIn(code), []);
  });

test('brokenLinksIn: names a missing page, anchor or title, and accepts existing ones', (t) => {
  const paths = ['docs/guides/absent.md', 'docs/packages.md#absent'];
  const sound = 'see docs/packages.md#install-from-git, or the guide "Recover from lost disks"';
  t.deepEqual(brokenLinksIn(`${sound} (${paths.join(', ')}), or the guide "Absent"`), [...paths, 'Absent']);
});
