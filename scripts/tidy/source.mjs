// Parses source files for the rules, and finds their imports, exports and identifiers.
import { posix } from 'node:path';
import { parseSync, visitorKeys } from 'oxc-parser';

const parsed = new Map();
const imports = new Map();

/** Returns the syntax tree of a file. The same text is parsed only once. */
export function parse(path, text) {
  const key = `${path}\0${text}`;
  if (!parsed.has(key)) {
    const { program, errors } = parseSync(path, text);
    if (errors.length > 0) throw new SyntaxError(`${path}: ${errors[0].message}`);
    parsed.set(key, program);
  }
  return parsed.get(key);
}

/** Calls `visit(node, parent, key)` for every node of a tree. */
export function walk(node, visit, parent, key) {
  visit(node, parent, key);
  for (const name of visitorKeys[node.type] ?? []) {
    const child = node[name];
    for (const each of Array.isArray(child) ? child : [child]) if (each) walk(each, visit, node, name);
  }
}

const lineOf = (text, offset) => text.slice(0, offset).split('\n').length;

const isTypeOnly = (node) =>
  node.importKind === 'type' ||
  node.exportKind === 'type' ||
  (node.specifiers?.length > 0 && node.specifiers.every((s) => s.importKind === 'type' || s.exportKind === 'type'));

/**
 * Returns every module that a file imports, as `{ specifier, isType, line }`. This includes re-exports, `import()` and type imports.
 * It also includes `new URL('./x.ts', import.meta.url)`, because workers and child processes are started in this way.
 */
export function importsOf(path, text) {
  const program = parse(path, text);
  if (imports.has(program)) return imports.get(program);
  const found = [];
  imports.set(program, found);
  const add = (node, isType) =>
    typeof node?.value === 'string' && found.push({ specifier: node.value, isType, line: lineOf(text, node.start) });
  walk(program, (node) => {
    if (node.type === 'ImportDeclaration' || node.type.startsWith('Export')) add(node.source, isTypeOnly(node));
    if (node.type === 'ImportExpression') add(node.source, false);
    if (node.type === 'TSImportType') add(node.source ?? node.argument, true);
    const isUrl = node.type === 'NewExpression' && node.callee.name === 'URL' && node.arguments.length === 2;
    if (isUrl && /^\.{1,2}\/.*\.[mc]?[jt]s$/.test(node.arguments[0].value ?? '')) add(node.arguments[0], false);
  });
  return found;
}

function declaredNames(declaration) {
  if (declaration.type !== 'VariableDeclaration') return declaration.id ? [declaration.id.name] : [];
  return declaration.declarations.flatMap(({ id }) => (id.type === 'Identifier' ? [id.name] : []));
}

/** Returns the names that a file exports. `export * from` counts as the name `*`. */
export function exportsOf(path, text) {
  return parse(path, text).body.flatMap((node) => {
    if (node.type === 'ExportAllDeclaration') return [node.exported?.name ?? '*'];
    if (node.type === 'ExportDefaultDeclaration') return ['default'];
    if (node.type !== 'ExportNamedDeclaration') return [];
    const own = node.declaration ? declaredNames(node.declaration) : [];
    return [...own, ...node.specifiers.map((s) => s.exported.name ?? s.exported.value)];
  });
}

/** Returns true if an identifier is the name of a property, and not of a variable or type. */
function isMemberName(parent, key) {
  if (parent === undefined) return false;
  if (key === 'property') return parent.type === 'MemberExpression' && !parent.computed;
  if (key === 'key') return !parent.computed && !parent.shorthand;
  if (key === 'right') return parent.type === 'TSQualifiedName';
  return key === 'imported' || (key === 'exported' && parent.type === 'ExportSpecifier') || key === 'label';
}

/** Returns the variables and types that a file uses, as `{ name, line }`. A property is included with its object, as in `Math.random`. */
export function mentionsOf(path, text) {
  const found = [];
  const add = (name, node) => found.push({ name, line: lineOf(text, node.start) });
  walk(parse(path, text), (node, parent, key) => {
    // The name in `declare global` is a keyword.
    if (parent?.type === 'TSModuleDeclaration' && key === 'id') return;
    if (node.type === 'Identifier' && !isMemberName(parent, key)) add(node.name, node);
    if (node.type === 'MemberExpression' && node.object.type === 'Identifier') {
      const member = node.computed ? node.property.value : node.property.name;
      const object = node.object.name === 'globalThis' ? '' : `${node.object.name}.`;
      add(`${object}${member}`, node);
    }
    if (node.async === true || node.type === 'AwaitExpression') add('async', node);
  });
  return found;
}

/** Returns the path of the file to which a relative import in `path` refers. */
export const resolveRelative = (path, specifier) => posix.join(posix.dirname(path), specifier);
