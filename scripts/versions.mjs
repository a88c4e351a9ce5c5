// Gives a tarball a new version whenever its content changes. `npm run changeset -- version` applies this rule.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { publicPackagesOf, root } from './bootstrap.mjs';
import { tarballNameOf } from './pack/contents.mjs';
import { writeTarballs } from './pack/tarballs.mjs';
import { changedTarballs, releasedDigests } from './releases/tarball-digests.mjs';

/** Returns the version of each public package by name. */
export const versionsOfPackages = (workspace = root) =>
  new Map(publicPackagesOf(workspace).map(({ manifest }) => [manifest.name, manifest.version]));

/**
 * Packs each package that still has a released version, and adds a changeset for those whose content differs from the release. So a change
 * of a carried package, of a README, of the packer or of the compiler counts too, and no other changeset has to name a package only to raise it.
 * Resolves to false if there are none. The packages must be built.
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
    if (names.length === 0) return false;
    const patches = names.map((name) => `'${name}': patch\n`).join('');
    const text = `---\n${patches}---\n\nThe files of the tarball have changed.\n`;
    writeFileSync(join(workspace, '.changeset/contents.md'), text);
    return true;
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

/** Copies the version of `paxakos` into its source, from which a replica reports it. */
export function writeRelease() {
  const file = join(root, 'packages/paxakos/src/release.ts');
  writeFileSync(file, readFileSync(file, 'utf8').replace(/= '.*'/, `= '${versionsOfPackages().get('paxakos')}'`));
}
