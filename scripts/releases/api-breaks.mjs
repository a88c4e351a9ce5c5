// Finds what the entry points of today lack, compared with the documented declarations of a release.
import { join } from 'node:path';
import ts from 'oldest-typescript';
import { root } from '../bootstrap.mjs';
import { isDeprecated, TypeComparison } from './type-comparison.mjs';

const options = {
  target: ts.ScriptTarget.ES2022,
  lib: ['lib.es2023.d.ts', 'lib.esnext.disposable.d.ts'],
  module: ts.ModuleKind.NodeNext,
  strict: true,
  types: ['node'],
  typeRoots: [join(root, 'packages/core/node_modules/@types')],
};

/** All compilations share the parsed files of the language and of Node.js. */
const host = ts.createCompilerHost(options);
const parsed = new Map();
const getSourceFile = host.getSourceFile.bind(host);
host.getSourceFile = (path, ...rest) => {
  if (!parsed.has(path)) parsed.set(path, getSourceFile(path, ...rest));
  return parsed.get(path);
};

/** Compiles the declarations of packages. Returns `{ checker, modules }`, where `modules` has the symbol of each entry point by name. */
export function apiOf(packages) {
  const files = packages.flatMap(({ folder, manifest }) =>
    Object.entries(manifest.exports)
      .filter(([, target]) => target.types !== undefined)
      .map(([path, target]) => [manifest.name + path.slice(1), join(folder, target.types)]),
  );
  const program = ts.createProgram(
    files.map(([, file]) => file),
    options,
    host,
  );
  const checker = program.getTypeChecker();
  const moduleOf = (file) => checker.getSymbolAtLocation(program.getSourceFile(file));
  return { checker, modules: new Map(files.map(([name, file]) => [name, moduleOf(file)])) };
}

/** Returns `{ symbol, isValue }` for each export of a module, by name. */
function exportsOf(checker, module) {
  const values = checker.getTypeOfSymbol(module);
  const described = (each) => ({
    symbol: each.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(each) : each,
    isValue: checker.getPropertyOfType(values, each.name) !== undefined,
  });
  return new Map(checker.getExportsOfModule(module).map((each) => [each.name, described(each)]));
}

/**
 * Returns one line for each documented thing that a program can use in `released`, but not in `present`. Both are results of `apiOf`, and
 * the last argument is a result of `documentedIn`. Each line begins with the place of the break and a colon.
 */
export function apiBreaks(released, present, { entryPoints, words }) {
  const shown = new Set(words);
  const comparison = new TypeComparison(released.checker, present.checker, shown);
  const isType = ({ symbol }) => (symbol.flags & ts.SymbolFlags.Type) !== 0;
  function* exportBreaks(entryPoint, name, old, now) {
    if (now === undefined) return yield `${entryPoint} ${name}: is no longer exported`;
    if (old.isValue && !now.isValue) return yield `${entryPoint} ${name}: is exported only as a type`;
    if (isType(old) && !isType(now)) return yield `${entryPoint} ${name}: is exported only as a value`;
    if (isType(old)) yield* comparison.declarations(old.symbol, now.symbol, 'any');
    if (!old.isValue) return;
    yield* comparison.types(
      released.checker.getTypeOfSymbol(old.symbol),
      present.checker.getTypeOfSymbol(now.symbol),
      'out',
      name,
    );
  }
  const breaks = [...released.modules].flatMap(([entryPoint, module]) => {
    if (!entryPoints.includes(entryPoint)) return [];
    if (!present.modules.has(entryPoint)) return [`${entryPoint}: is removed`];
    const nows = exportsOf(present.checker, present.modules.get(entryPoint));
    return [...exportsOf(released.checker, module)]
      .filter(([name, { symbol }]) => shown.has(name) && !isDeprecated(symbol))
      .flatMap(([name, old]) => [...exportBreaks(entryPoint, name, old, nows.get(name))]);
  });
  return [...new Set(breaks)];
}
