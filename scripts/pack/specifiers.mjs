// Finds and changes the modules that a script or a declaration file imports. Comments and other strings stay as they are.
import { parseSync, Visitor } from 'oxc-parser';

const importers = [
  'ImportDeclaration',
  'ImportExpression',
  'ExportAllDeclaration',
  'ExportNamedDeclaration',
  'TSImportType',
];

/** Returns the nodes of the syntax tree that import a module by a literal. */
function importNodesOf(path, text) {
  const { program, errors } = parseSync(path, text);
  if (errors.length > 0) throw new Error(`${path}: ${errors[0].message}`);
  const nodes = [];
  const note = (node) => typeof node.source?.value === 'string' && nodes.push(node);
  new Visitor(Object.fromEntries(importers.map((type) => [type, note]))).visit(program);
  return nodes;
}

/** Returns `{ value, start, end }` for each specifier in `text`. */
export const specifiersOf = (path, text) => importNodesOf(path, text).map(({ source }) => source);

/** Stands for all exports of a module, which `import *`, `export *` and `import()` take. */
export const allNames = '*';

/** Returns `{ specifier, name }` for each name that a script imports. */
export const importedNamesOf = (path, text) =>
  importNodesOf(path, text).flatMap(({ source, specifiers = [{}] }) =>
    specifiers.map(({ type, imported, local }) => ({
      specifier: source.value,
      name: (type === 'ExportSpecifier' ? local : imported)?.name ?? allNames,
    })),
  );

/** Returns `text`, with `replace(specifier)` in the place of each specifier. */
export const replaceSpecifiers = (path, text, replace) =>
  specifiersOf(path, text)
    .toSorted((a, b) => b.start - a.start)
    .reduce((rest, { start, end, value }) => rest.slice(0, start + 1) + replace(value) + rest.slice(end - 1), text);

/** Returns true if the code in `text` uses `import.meta`. */
export const usesImportMeta = (path, text) =>
  text.includes('import.meta') && parseSync(path, text).module.importMetas.length > 0;
