// Gives a tarball a new version with each package that it carries. `npm run changeset -- version` applies this rule.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { publicPackagesOf, root } from './bootstrap.mjs';
import { contentsOf } from './pack/contents.mjs';
import { inlinedIn } from './pack/inlined.mjs';

/** Returns the version of each public package by name. */
export const versionsOfPackages = (workspace = root) =>
  new Map(publicPackagesOf(workspace).map(({ manifest }) => [manifest.name, manifest.version]));

/**
 * Returns the names of the packages that would keep their versions, although their tarballs carry a package in `released`. changesets
 * knows nothing of these copies, so one file name would stand for two contents.
 */
function staleCarriers(released, workspace) {
  const packages = publicPackagesOf(workspace);
  const isReleased = ({ manifest }) => released.includes(manifest.name);
  const inside = ({ manifest: { name } }) => [...contentsOf(name, packages).carried, ...inlinedIn(name, packages)];
  return packages
    .filter((each) => !isReleased(each) && inside(each).some(isReleased))
    .map(({ manifest }) => manifest.name);
}

/** Adds a changeset for the stale carriers of the packages in `released`. Returns false if there are none. */
export function addCarriersChangeset(released, workspace = root) {
  const names = staleCarriers(released, workspace);
  if (names.length === 0) return false;
  const text = `---\n${names.map((name) => `'${name}': patch\n`).join('')}---\n\nThe tarball carries newer versions of other packages.\n`;
  writeFileSync(join(workspace, `.changeset/carriers-${released.length}.md`), text);
  return true;
}

/** Copies the version of `paxakos` into its source, from which a replica reports it. */
export function writeRelease() {
  const file = join(root, 'packages/paxakos/src/release.ts');
  writeFileSync(file, readFileSync(file, 'utf8').replace(/= '.*'/, `= '${versionsOfPackages().get('paxakos')}'`));
}
