// Goal: the published types compile with the oldest version of TypeScript that the READMEs promise. Method: check the declarations of all
// entry points with that version.
import { readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import test from 'ava';
import ts from 'oldest-typescript';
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

test('the README promises the oldest TypeScript that @types/node supports, and that version is the tested one', (t) => {
  const { typeScriptVersion } = JSON.parse(readFileSync(join(root, 'node_modules/@types/node/package.json'), 'utf8'));
  t.is(ts.versionMajorMinor, typeScriptVersion);
  t.true(readFileSync(join(root, 'README.md'), 'utf8').includes(`TypeScript ${typeScriptVersion} or newer`));
});

test('the types of all entry points, and those of Node.js, compile with the oldest TypeScript', (t) => {
  const entryPoints = publicPackages.flatMap(({ folder, manifest }) =>
    Object.values(manifest.exports).flatMap(({ types }) => (types === undefined ? [] : [join(folder, types)])),
  );
  const program = ts.createProgram(entryPoints, compilerOptions);
  // The declarations of a driver may need a newer version, and its users can set `skipLibCheck`.
  const isChecked = ({ fileName }) => !fileName.includes('/node_modules/') || fileName.includes('/@types/node/');
  const own = program.getSourceFiles().filter(isChecked);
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
