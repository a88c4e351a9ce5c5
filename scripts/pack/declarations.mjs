// Cuts the declarations of a package down to those that its entry points reach. An inner class beside a public type would bring along the
// files of all its parts, and each file takes a block of the disk.
import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { parseSync } from 'oxc-parser';
import { replaceSpecifiers, specifiersOf } from './specifiers.mjs';

const everything = '*';

/** Only the compiled code of other packages imports these entry points, so no compiler of a user needs their types. */
const untyped = ['@paxakos/storage-fs/internal'];

/** Returns the names that a statement declares, imports or exports. A statement without any is always kept. */
function namesOf(statement) {
  if (statement.specifiers?.length > 0)
    return statement.specifiers.map(({ exported, local }) => (exported ?? local).name);
  const declared = statement.type === 'ExportNamedDeclaration' ? statement.declaration : statement;
  if (!declared || declared.type === 'TSModuleDeclaration') return [];
  return (declared.declarations ?? [declared]).flatMap(({ id }) => id?.name ?? []);
}

/** Returns the statements of a file, each with the comments before it. */
function statementsOf(file, text) {
  const { body } = parseSync(file, text).program;
  return body.map((statement, at) => ({
    names: namesOf(statement),
    code: text.slice(statement.start, statement.end),
    text: text.slice(body[at - 1]?.end ?? 0, at === body.length - 1 ? text.length : statement.end),
    asked: statement.specifiers?.map(({ type, imported, local }) =>
      type === 'ExportSpecifier' ? local.name : (imported?.name ?? everything),
    ),
    isKept: false,
  }));
}

const declarationAt = (file, specifier) => posix.join(posix.dirname(file), specifier.replace(/\.[jt]s$/, '.d.ts'));

const leavesFile = 'dist/leaves.d.ts';

/**
 * Returns the files that can share one: they import nothing, and none uses a name that another declares. A file that needs the types of
 * Node.js stays apart, because an entry point for browsers must compile without them.
 */
function leavesAmong(files) {
  const [leaves, declared, used] = [new Set(), new Set(), new Set()];
  for (const [file, all] of files) {
    const statements = all.filter(({ isKept }) => isKept);
    const code = statements.map((statement) => statement.code.replace(/\/\*.*?\*\//gs, '')).join('\n');
    const [names, words] = [statements.flatMap((statement) => statement.names), code.match(/[\w$]+/g) ?? []];
    if (specifiersOf(file, code).length > 0 || all.some(({ text }) => text.includes('/// <'))) continue;
    if (/\b(NodeJS|Buffer|default|global)\b|[dD]ispos/.test(code)) continue;
    if (names.some((name) => used.has(name)) || words.some((word) => declared.has(word))) continue;
    leaves.add(file);
    for (const name of names) declared.add(name);
    for (const word of words) used.add(word);
  }
  return leaves;
}

const textOf = (statements) =>
  statements
    .map(({ isKept, text }) => (isKept ? text : ''))
    .join('')
    .trimStart();

/** Joins the leaves, and moves `dist/a/b.d.ts` to `dist/a.b.d.ts`, because a folder takes a block too. `whole` files keep their place. */
function compacted(files, whole) {
  const leaves = leavesAmong([...files].filter(([file]) => !whole.has(file)));
  const pathOf = (file) =>
    whole.has(file) ? file : leaves.has(file) ? leavesFile : file.replace(/(?<!^dist)\//g, '.');
  const texts = new Map();
  for (const [file, statements] of files) {
    const text = replaceSpecifiers(file, textOf(statements), (specifier) => {
      if (!specifier.startsWith('.')) return specifier;
      const path = posix.relative(posix.dirname(pathOf(file)), pathOf(declarationAt(file, specifier)));
      return `${path.startsWith('../') ? '' : './'}${path.replace(/\.d\.ts$/, posix.extname(specifier))}`;
    });
    texts.set(pathOf(file), texts.has(pathOf(file)) ? `${texts.get(pathOf(file))}\n${text}` : text);
  }
  return texts;
}

/**
 * Returns a map from the path of each needed declaration file to its text. Each word of a statement counts as a use of that name.
 * @type {(each: { folder: string, manifest: { name: string, exports: object } }) => Map<string, string>}
 */
export function declarationsOf({ folder, manifest }) {
  const files = new Map();
  /** The entry points, and the files of which another one takes all names. */
  const whole = new Set();
  function need(file, names) {
    if (names.includes(everything)) whole.add(file);
    if (!files.has(file)) files.set(file, statementsOf(file, readFileSync(join(folder, file), 'utf8')));
    for (const statement of files.get(file)) {
      const isUsed = names.includes(everything) || statement.names.some((name) => names.includes(name));
      if (statement.isKept || !(isUsed || statement.names.length === 0 || statement.text.includes('/// <'))) continue;
      statement.isKept = true;
      need(file, statement.code.match(/[\w$]+/g));
      for (const { value } of specifiersOf(file, statement.code).filter((each) => each.value.startsWith('.')))
        need(declarationAt(file, value), statement.asked?.length > 0 ? statement.asked : [everything]);
    }
  }
  for (const [path, { types }] of Object.entries(manifest.exports)) {
    if (untyped.includes(posix.join(manifest.name, path)))
      files.set(posix.normalize(types), statementsOf(types, 'export {};\n'));
    if (types) need(posix.normalize(types), [everything]);
  }
  return compacted(files, whole);
}
