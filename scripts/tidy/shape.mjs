// Rules about the depth of folders, and about entry points. knip finds the files that nothing imports.
import { fileRule, isIndex, isSource } from './rule.mjs';
import { exportsOf, parse } from './source.mjs';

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
];
