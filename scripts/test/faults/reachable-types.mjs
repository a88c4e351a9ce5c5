// Finds the named types of all values that a program can get from `paxakos`: results, properties, and the arguments of its callbacks.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'oldest-typescript';

/** `ReturnType` replaces each type parameter by its constraint, so the node has the APIs of all options, also of future ones. */
const roots = `import * as paxakos from 'paxakos';
import * as contracts from 'paxakos/bundled/core/dist/contracts';
export declare const all: [
  typeof paxakos,
  ReturnType<typeof paxakos.startNode>,
  paxakos.StartedNode<{ state: paxakos.AnyState; elections: true; maps: { a: number }; features: paxakos.Features }>,
  paxakos.Client<{ a: number }>,
  paxakos.ErrorsByCode[keyof paxakos.ErrorsByCode],
];`;

/** A generic type can expand without end. */
const depthMax = 24;

const fileOf = (symbol) => symbol?.declarations?.[0]?.getSourceFile().fileName ?? '';
const isOurs = (symbol) => fileOf(symbol).includes('/node_modules/paxakos/');
const isPrivate = ({ name, valueDeclaration }) =>
  name.startsWith('#') ||
  (valueDeclaration && ts.getCombinedModifierFlags(valueDeclaration) & ts.ModifierFlags.NonPublicAccessibilityModifier);

/** Returns the symbol by which a declaration file must name the type. The compiler spells out an alias that its module does not export. */
function nameOf({ aliasSymbol, symbol, flags }) {
  if (flags & (ts.TypeFlags.Instantiable | ts.TypeFlags.Never)) return undefined;
  if (aliasSymbol?.declarations[0].modifiers?.some(({ kind }) => kind === ts.SyntaxKind.ExportKeyword))
    return aliasSymbol;
  return symbol?.flags & (ts.SymbolFlags.Interface | ts.SymbolFlags.Class) ? symbol : undefined;
}

/** Returns `[type, step, isTurned]` for each part of a type. A parameter turns the direction in which values flow. */
function partsOf(checker, type, opened) {
  if (type.isUnionOrIntersection()) return type.types.map((each) => [each, '']);
  if (type.flags & ts.TypeFlags.Instantiable) return [[checker.getBaseConstraintOfType(type), '']];
  if (!(type.flags & ts.TypeFlags.Object)) return [];
  const isReference = type.objectFlags & ts.ObjectFlags.Reference;
  const parts = isReference ? checker.getTypeArguments(type).map((each) => [each, '<>']) : [];
  if (isReference || type.objectFlags & ts.ObjectFlags.Interface) {
    if (!isOurs(type.symbol) || opened.has(type.symbol)) return parts;
    opened.add(type.symbol);
  }
  for (const property of type.getProperties().filter((each) => !isPrivate(each)))
    parts.push([checker.getTypeOfSymbol(property), `.${property.name}`]);
  for (const info of checker.getIndexInfosOfType(type)) parts.push([info.type, '[]']);
  for (const signature of type.getCallSignatures()) {
    parts.push([signature.getReturnType(), '()']);
    for (const parameter of signature.parameters)
      parts.push([checker.getTypeOfSymbol(parameter), `(${parameter.name})`, true]);
  }
  return parts;
}

/** Returns `{ name, path, isExported }` for each such type. `folder` is a project that has installed `paxakos`. */
export function reachableTypes(folder) {
  const file = join(folder, 'roots.mts');
  writeFileSync(file, roots);
  const program = ts.createProgram([file], {
    strict: true,
    module: ts.ModuleKind.NodeNext,
    target: ts.ScriptTarget.ES2022,
    types: [],
  });
  const checker = program.getTypeChecker();
  const [main, contracts, { declarationList }] = program.getSourceFile(file).statements;
  const exportsOf = ({ moduleSpecifier }) =>
    checker
      .getExportsOfModule(checker.getSymbolAtLocation(moduleSpecifier))
      .map((each) => (each.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(each) : each));
  // Only the authors of plugins handle the messages of the protocol, and they import these names from `@paxakos/core/contracts`.
  const messages = exportsOf(contracts).filter((each) => fileOf(each).endsWith('/message.d.ts'));
  const exported = [...exportsOf(main), ...messages];
  const found = new Map();
  const seen = { true: new Set(), false: new Set() };
  const queue = [
    { type: checker.getTypeAtLocation(declarationList.declarations[0]), path: '', isOutput: true, depth: 0 },
  ];
  for (const { type, path, isOutput, depth } of queue) {
    if (type === undefined || depth > depthMax || seen[isOutput].has(type)) continue;
    seen[isOutput].add(type);
    const symbol = nameOf(type);
    if (isOutput && isOurs(symbol) && !found.has(symbol))
      found.set(symbol, { name: symbol.name, path, isExported: exported.includes(symbol) });
    for (const [part, step, isTurned = false] of partsOf(checker, type, seen[isOutput]))
      queue.push({ type: part, path: path + step, isOutput: isOutput !== isTurned, depth: depth + 1 });
  }
  return [...found.values()];
}
