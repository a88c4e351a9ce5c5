// Finds what the entry points of today lack, compared with the declarations of a release.
import { join } from 'node:path';
import ts from 'typescript-5.4';
import { root } from '../bootstrap.mjs';
import { TypeComparison } from './type-comparison.mjs';

/** These entry points are outside the promise, as the README of core says. */
const unpromised = new Set([
  '@paxakos/core/protocol',
  '@paxakos/core/formats',
  '@paxakos/coordination/jobs',
  '@paxakos/link/wire',
  '@paxakos/settings/certificates',
  '@paxakos/simulator/browser',
]);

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

/** Returns the symbols that only the entry points outside the promise export. */
function exemptSymbols({ checker, modules }) {
  const symbolsOf = (isPromised) =>
    [...modules]
      .filter(([name]) => unpromised.has(name) !== isPromised)
      .flatMap(([, module]) => [...exportsOf(checker, module).values()].map(({ symbol }) => symbol));
  const promised = new Set(symbolsOf(true));
  return new Set(symbolsOf(false).filter((symbol) => !promised.has(symbol)));
}

/** Returns one line for each thing that a program can use in `released`, but not in `present`. Both are results of `apiOf`. */
export function apiBreaks(released, present) {
  const comparison = new TypeComparison(released.checker, present.checker, exemptSymbols(released));
  const isType = ({ symbol }) => (symbol.flags & ts.SymbolFlags.Type) !== 0;
  function* exportBreaks(entryPoint, name, old, now) {
    if (now === undefined) return yield `${entryPoint}: no longer exports ${name}`;
    if (old.isValue && !now.isValue) return yield `${entryPoint}: exports ${name} only as a type`;
    if (isType(old) && !isType(now)) return yield `${entryPoint}: exports ${name} only as a value`;
    const flow = old.symbol.flags & ts.SymbolFlags.Interface ? 'fake' : 'any';
    if (isType(old)) yield* comparison.declarations(old.symbol, now.symbol, flow);
    if (!old.isValue) return;
    yield* comparison.types(
      released.checker.getTypeOfSymbol(old.symbol),
      present.checker.getTypeOfSymbol(now.symbol),
      'out',
      name,
    );
  }
  const breaks = [...released.modules].flatMap(([entryPoint, module]) => {
    if (unpromised.has(entryPoint)) return [];
    if (!present.modules.has(entryPoint)) return [`${entryPoint}: is removed`];
    const nows = exportsOf(present.checker, present.modules.get(entryPoint));
    return [...exportsOf(released.checker, module)].flatMap(([name, old]) => [
      ...exportBreaks(entryPoint, name, old, nows.get(name)),
    ]);
  });
  return [...new Set(breaks)];
}
