// Goal: the published types compile with the oldest version of TypeScript that the READMEs promise. Method: check the declarations of all
// entry points with that version.
import { join, sep } from 'node:path';
import test from 'ava';
import ts from 'typescript-5.4';
import { root } from '../../bootstrap.mjs';
import { publicPackages } from '../workspace.mjs';

const compilerOptions = {
  lib: ['lib.es2023.d.ts', 'lib.esnext.disposable.d.ts'],
  module: ts.ModuleKind.NodeNext,
  noEmit: true,
  strict: true,
  target: ts.ScriptTarget.ES2022,
  typeRoots: [join(root, 'packages/core/node_modules/@types')],
  types: ['node'],
};

test('the types of all entry points compile with TypeScript 5.4', (t) => {
  const entryPoints = publicPackages.flatMap(({ folder, manifest }) =>
    Object.values(manifest.exports).flatMap(({ types }) => (types === undefined ? [] : [join(folder, types)])),
  );
  const program = ts.createProgram(entryPoints, compilerOptions);
  // The declarations of other projects are ignored. They may need a newer version, and users can set `skipLibCheck`.
  const own = program.getSourceFiles().filter(({ fileName }) => !fileName.split(/[\\/]/).includes('node_modules'));
  t.true(own.length > entryPoints.length);
  const problems = own.flatMap((file) => ts.getPreEmitDiagnostics(program, file));
  t.is(
    ts.formatDiagnostics([...new Set(problems)], {
      getCanonicalFileName: (name) => name,
      getCurrentDirectory: () => root + sep,
      getNewLine: () => '\n',
    }),
    '',
  );
});
