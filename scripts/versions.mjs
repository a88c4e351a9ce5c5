// Gives a tarball a new version whenever its content changes. `npm run changeset -- version` applies these rules.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { publicPackagesOf, root } from './bootstrap.mjs';
import { contentsOf, tarballNameOf } from './pack/contents.mjs';
import { inlinedIn } from './pack/inlined.mjs';
import { writeTarballs } from './pack/tarballs.mjs';
import { changedTarballs, releasedDigests } from './releases/tarball-digests.mjs';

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

/** Adds a changeset with a patch for each of the packages in `names`. Returns false if there are none. */
function addPatches(names, file, summary, workspace) {
  if (names.length === 0) return false;
  const text = `---\n${names.map((name) => `'${name}': patch\n`).join('')}---\n\n${summary}\n`;
  writeFileSync(join(workspace, '.changeset', file), text);
  return true;
}

/** Adds a changeset for the stale carriers of the packages in `released`. Returns false if there are none. */
export function addCarriersChangeset(released, workspace = root) {
  const summary = 'The tarball carries newer versions of other packages.';
  return addPatches(staleCarriers(released, workspace), `carriers-${released.length}.md`, summary, workspace);
}

/**
 * Packs each package that still has a released version, and adds a changeset for those whose content differs from the release. So a change
 * of a README, of the packer or of the compiler counts too. Resolves to false if there are none. The packages must be built.
 */
export async function addContentsChangeset(workspace = root, released = releasedDigests()) {
  const kept = publicPackagesOf(workspace)
    .map(({ manifest }) => ({ name: manifest.name, file: tarballNameOf(manifest) }))
    .filter(({ file }) => file in released);
  if (kept.length === 0) return false;
  const scratch = mkdtempSync(join(tmpdir(), 'paxakos-contents-'));
  try {
    const namesOf = (list) => list.map(({ name }) => name);
    await writeTarballs(scratch, namesOf(kept), { workspace });
    const changed = changedTarballs(scratch, released);
    const names = namesOf(kept.filter(({ file }) => changed.includes(file)));
    return addPatches(names, 'contents.md', 'The files of the tarball have changed.', workspace);
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

/** Copies the version of `paxakos` into its source, from which a replica reports it. */
export function writeRelease() {
  const file = join(root, 'packages/paxakos/src/release.ts');
  writeFileSync(file, readFileSync(file, 'utf8').replace(/= '.*'/, `= '${versionsOfPackages().get('paxakos')}'`));
}
