// Tells the code of `paxakos` what its tarball carries.
import { contentsOf } from './contents.mjs';
import { adapters, inlinedIn, inlinedPathOf } from './inlined.mjs';

/** Returns the texts that replace modules of a package in its tarball, by path. */
export function replacedModulesOf({ manifest: { name } }, packages) {
  if (name !== 'paxakos') return undefined;
  // An installed transport or command line always comes first, so their versions do not matter.
  const libraries = inlinedIn(name, packages).filter(({ manifest }) => inlinedPathOf(manifest.name) !== undefined);
  const inside = [...contentsOf(name, packages).carried, ...libraries].filter(({ manifest }) => manifest.name !== name);
  const versions = inside.map(({ manifest }) => `'${manifest.name}': '${manifest.version}'`).sort();
  const loaders = adapters.map((each) => `'${each.name}': () => import('${each.specifier}')`);
  const text = `export const carriedVersions = { ${versions.join()} };\nexport const carriedAdapters = { ${loaders.join()} };\n`;
  return { 'dist/packages/carried-packages.js': text };
}
