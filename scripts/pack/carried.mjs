// Tells the code of `paxakos` what its tarball carries.
import { contentsOf } from './contents.mjs';
import { adapters, inlinedIn, inlinedPathOf } from './inlined.mjs';

/** Returns the version of each package inside `paxakos`, by name. */
export function carriedVersionsOf(packages) {
  // An installed transport or command line always comes first, so their versions do not matter.
  const libraries = inlinedIn('paxakos', packages).filter(({ manifest }) => inlinedPathOf(manifest.name) !== undefined);
  const inside = [...contentsOf('paxakos', packages).carried, ...libraries].map(({ manifest }) => manifest);
  return Object.fromEntries(
    inside.filter(({ name }) => name !== 'paxakos').map(({ name, version }) => [name, version]),
  );
}

/** Returns the texts that replace modules of a package in its tarball, by path. */
export function replacedModulesOf({ manifest: { name } }, packages) {
  if (name !== 'paxakos') return undefined;
  const versions = JSON.stringify(carriedVersionsOf(packages));
  const loaders = adapters.map((each) => `'${each.name}': () => import('${each.specifier}')`);
  const text = `export const carriedVersions = ${versions};\nexport const carriedAdapters = { ${loaders.join()} };\n`;
  return { 'dist/packages/carried-packages.js': text };
}
