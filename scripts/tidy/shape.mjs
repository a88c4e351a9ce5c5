// Rules about files and folders: their size and depth, and files that nothing imports.
import { posix } from 'node:path';
import { fileRule, isIndex, isOwnCode, isScript, isSource, packageOf } from './rule.mjs';
import { exportsOf, importsOf, parse, resolveRelative } from './source.mjs';

export const shapeRules = [
  fileRule({
    title: 'src has at most two levels of folders',
    where: isSource,
    check: (path) => (path.replace(/^.*?\/src\//, '').split('/').length > 3 ? [': too deep'] : []),
    bad: [['packages/core/src/a/b/c/d.ts', '']],
    good: [['packages/core/src/a/b/c.ts', '']],
  }),
  fileRule({
    title: 'an index.ts holds no logic: export statements and comments only',
    where: (path) => isSource(path) && isIndex(path),
    check: (path, text) =>
      parse(path, text).body.flatMap((node) => {
        const isExport =
          node.type === 'ExportAllDeclaration' || (node.type === 'ExportNamedDeclaration' && !node.declaration);
        return isExport ? [] : [`: ${text.slice(node.start, node.end).split('\n')[0]}`];
      }),
    bad: [
      ['packages/core/src/index.ts', 'export const a = 1;'],
      ['packages/core/src/index.ts', "import { a } from './a.ts';"],
      ['packages/core/src/a/index.ts', 'export default 1;'],
    ],
    good: [
      ['packages/core/src/index.ts', "// A comment.\nexport { a } from './a.ts';\nexport type { B } from './b.ts';"],
    ],
  }),
  fileRule({
    title: 'the main entry point of core lists each export by name',
    where: (path) => path === 'packages/core/src/index.ts',
    check: (path, text) => exportsOf(path, text).flatMap((name) => (name === '*' ? [': has an `export *`'] : [])),
    bad: [['packages/core/src/index.ts', "export * from './a.ts';"]],
    good: [['packages/core/src/index.ts', "export { a } from './a.ts';"]],
  }),
  reachableRule(),
  crowdedRule(),
];

function crowdedRule() {
  const filesMax = 20;
  const folderWith = (count) => Array.from({ length: count }, (_, at) => [`packages/core/src/node/a/${at}.ts`, '']);
  const check = (files) => {
    const folders = [...files.keys()]
      .filter((path) => /^packages\/core\/src\/(protocol|node)\//.test(path))
      .map((path) => posix.dirname(path));
    return [...new Set(folders)]
      .filter((folder) => folders.filter((each) => each === folder).length > filesMax)
      .map((folder) => `${folder}: split it by concept`);
  };
  const title = `no folder of core/protocol or core/node has more than ${filesMax} files`;
  return { title, check, bad: [folderWith(filesMax + 1)], good: [folderWith(filesMax)] };
}

/** Returns the sources from which the entry points and the programs of a package are built. */
function entryPointsOf(folder, manifest) {
  const targets = [];
  const collect = (value) => {
    if (typeof value === 'string') targets.push(value);
    else for (const each of Object.values(value ?? {})) collect(each);
  };
  collect(manifest.exports);
  collect(manifest.bin);
  if (['@paxakos/bench', '@paxakos/integration'].includes(manifest.name)) targets.push('dist/main.js');
  if (manifest.name === '@paxakos/playground') targets.push('src/main.tsx');
  if (manifest.name === '@paxakos/site') targets.push('.vitepress/config.ts');
  if (manifest.name === '@paxakos/simulator') targets.push('bin/fuzz.js');
  return [...new Set(targets.map((target) => sourceOf(posix.join(folder, target))))];
}

/** Returns the source of a built file. `packages/core/dist/a.js` becomes `packages/core/src/a.ts`. */
const sourceOf = (path) => path.replace(/^(.*?)\/dist\/(.*?)(\.d\.ts|\.js)$/, '$1/src/$2.ts');

function reachableFrom(files, entryPoints) {
  const seen = new Set();
  const open = [...entryPoints];
  while (open.length > 0) {
    const path = open.pop();
    if (seen.has(path) || !files.has(path) || !isScript(path)) continue;
    seen.add(path);
    for (const { specifier } of importsOf(path, files.get(path))) {
      if (specifier.startsWith('.'))
        open.push(
          sourceOf(resolveRelative(path, specifier)),
          sourceOf(resolveRelative(path, specifier)).replace(/\.js$/, '.ts'),
        );
    }
  }
  return seen;
}

function deadFiles(files) {
  return [...files.keys()]
    .filter((path) => path.endsWith('/package.json') && packageOf(path) === posix.dirname(path))
    .flatMap((path) => {
      const folder = posix.dirname(path);
      const alive = reachableFrom(files, entryPointsOf(folder, JSON.parse(files.get(path))));
      const own = [...files.keys()].filter(
        (file) => file.startsWith(`${folder}/src/`) && isOwnCode(file) && packageOf(file) === folder,
      );
      return own
        .filter((file) => !alive.has(file) && !file.endsWith('.d.ts'))
        .map((file) => `${file}: is not reachable from any entry point`);
    });
}

function reachableRule() {
  const manifest = [
    'packages/a/package.json',
    '{"exports":{".":{"default":"./dist/index.js"}},"bin":{"a":"bin/a.js"}}',
  ];
  const index = ['packages/a/src/index.ts', "export { b } from './b.ts';"];
  return {
    title: 'each source is reachable from an entry point or a program of its package',
    check: deadFiles,
    bad: [[manifest, index, ['packages/a/src/b.ts', ''], ['packages/a/src/c.ts', '']]],
    good: [
      [
        manifest,
        index,
        ['packages/a/src/b.ts', "const url = new URL('./c.ts', import.meta.url);"],
        ['packages/a/src/c.ts', ''],
      ],
      [manifest, ['packages/a/bin/a.js', "import '../dist/d.js';"], ['packages/a/src/d.ts', '']],
    ],
  };
}
