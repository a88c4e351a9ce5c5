// Cuts the declarations of a package down to those that its entry points reach. An inner class beside a public type would bring along the
// files of all its parts, and each file takes a block of the disk.
import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { parseSync } from 'oxc-parser';
import { specifiersOf } from './specifiers.mjs';

const everything = '*';

/** Only the compiled code of other packages imports these entry points, so no compiler of a user needs their types. */
const untyped = ['@paxakos/storage-fs/shared'];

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

/**
 * Returns a map from the path of each needed declaration file to its text. Each word of a statement counts as a use of that name.
 * @type {(each: { folder: string, manifest: { name: string, exports: object } }) => Map<string, string>}
 */
export function declarationsOf({ folder, manifest }) {
  const files = new Map();
  function need(file, names) {
    if (!files.has(file)) files.set(file, statementsOf(file, readFileSync(join(folder, file), 'utf8')));
    for (const statement of files.get(file)) {
      const isUsed = names.includes(everything) || statement.names.some((name) => names.includes(name));
      if (statement.isKept || !(isUsed || statement.names.length === 0 || statement.text.includes('/// <'))) continue;
      statement.isKept = true;
      need(file, statement.code.match(/[\w$]+/g));
      for (const { value } of specifiersOf(file, statement.code).filter((each) => each.value.startsWith('.')))
        need(
          posix.join(posix.dirname(file), value.replace(/\.[jt]s$/, '.d.ts')),
          statement.asked?.length > 0 ? statement.asked : [everything],
        );
    }
  }
  for (const [path, { types }] of Object.entries(manifest.exports)) {
    if (untyped.includes(posix.join(manifest.name, path)))
      files.set(posix.normalize(types), statementsOf(types, 'export {};\n'));
    if (types) need(posix.normalize(types), [everything]);
  }
  const textOf = (statements) =>
    statements
      .map(({ isKept, text }) => (isKept ? text : ''))
      .join('')
      .trimStart();
  return new Map(Array.from(files, ([file, statements]) => [file, textOf(statements)]));
}
