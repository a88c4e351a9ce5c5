// A link leads an import to the first installed tarball that holds a shared package, so that a process loads only one copy. An ES module
// cannot catch a failed import. But a package whose `main` is missing falls back to its `index.js`, so a link is a chain of tiny packages.
// See docs/decisions/0032-one-tarball-holds-the-shared-code.md.
import { posix } from 'node:path';

const reExport = (specifier) => `export * from '${specifier}';\n`;

/** Returns the name under which a tarball imports a link. No registry accepts a name that begins with an underscore. */
export const linkNameOf = (specifier) => specifier.replace('@paxakos/', '_').replaceAll('/', '.');

/** Returns the file that CommonJS requires instead of a link. */
export const commonJsLinkOf = (name) => `dist/links/${name}.cjs`;

function commonJsText({ holders, folder, isCarried, needed }) {
  const attempts = holders.map(
    (holder) =>
      `  try { return require('${holder}/${folder}'); } catch (error) { if (error.code !== 'MODULE_NOT_FOUND') throw error; }\n`,
  );
  // The tarballs of the small packages beside core have no code of their own.
  const lack = holders.includes(needed)
    ? 'is not installed: install it'
    : `is missing or too old: install ${holders.at(-1)}`;
  const problem = `${needed} ${lack} from the same source as this package (see docs/packages.md)`;
  const last = isCarried ? `return require('../${folder}/index.cjs')` : `throw new Error('${problem}')`;
  return `module.exports = (() => {\n${attempts.join('')}  ${last};\n})();\n`;
}

/**
 * Yields `[path, text]` for each file of a link in the tarball `from`. The link `name` stands for an entry point of the package `needed`,
 * which lies in `dist/${folder}` of each of the `holders`, and of `from` itself if `isCarried`. `names` are the exports that `from` uses.
 */
export function* linkFiles(from, link) {
  const { name, holders, folder, isCarried, names } = link;
  const stepOf = (at) => (at === 0 ? name : `${name}.${at}`);
  const indexIn = (holder) => posix.relative(`/${from}/dist/node_modules/${name}`, `/${holder}/dist/${folder}/index`);
  // The holder can also lie in another `node_modules`, where only `require` can look for it.
  const last = isCarried
    ? reExport(`${indexIn(from)}.js`)
    : `import found from '../../../${commonJsLinkOf(name)}';\nexport const { ${names.join(', ')} } = found;\n`;
  const types = holders.map((holder) => `${indexIn(holder)}.d.ts`);
  types.push(isCarried ? `${indexIn(from)}.d.ts` : 'elsewhere.d.mts');

  for (const [at, holder] of holders.entries()) {
    // With `"type": "module"`, Node.js would warn of the missing `main`.
    const manifest = { main: `${indexIn(holder)}.js`, sideEffects: false };
    if (at === 0) Object.assign(manifest, { types: 'first', typesVersions: { '*': { first: types } } });
    yield [`dist/node_modules/${stepOf(at)}/package.json`, `${JSON.stringify(manifest)}\n`];
    yield [`dist/node_modules/${stepOf(at)}/index.js`, at + 1 < holders.length ? reExport(stepOf(at + 1)) : last];
  }
  if (!isCarried) yield [`dist/node_modules/${name}/elsewhere.d.mts`, reExport(`paxakos/${folder}`)];
  yield [commonJsLinkOf(name), commonJsText(link)];
}
