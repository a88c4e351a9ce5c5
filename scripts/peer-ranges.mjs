// Raises the range of a peer if a package needs it. changesets leaves a range alone while the new version of the peer is inside it.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { binPath, publicPackagesOf, root } from './bootstrap.mjs';
import { compareVersions, contentsOf, rangeFrom, startOf, upgradedWith } from './pack/contents.mjs';
import { previousPath, unpackArchive } from './releases/releases.mjs';

/** Returns the `paths` with which the compiler finds the entry points of `each` in `copy`. */
const pathsOf = (each, copy) =>
  Object.keys(each.manifest.exports).map((path) => [
    each.manifest.name + path.slice(1),
    [join(copy.folder, copy.manifest?.exports[path]?.types ?? 'absent.d.ts')],
  ]);

/** Returns `{ folder, manifest }` for a package in an unpacked release. It has no manifest if the release lacks it. */
function copyIn(release, name) {
  const [folder, path] = [join(release, name), join(release, name, 'package.json')];
  return { release, folder, manifest: existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : undefined };
}

/**
 * Returns true if the sources of `own` compile with an older copy of one of the built `packages`. The tarball of core also has the code of
 * `requests` and others, so these come from the same release.
 */
function compilesWith(own, older, packages, scratch) {
  const copies = new Map(upgradedWith(older.manifest.name).map((name) => [name, copyIn(older.release, name)]));
  for (const { folder } of copies.values()) {
    // For a file that is missing, the compiler would fall back to the current package.
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, 'absent.d.ts'), 'export {};\n');
  }
  const paths = packages.flatMap((each) => pathsOf(each, copies.get(each.manifest.name) ?? each));
  const compilerOptions = { noEmit: true, composite: false, incremental: false, skipLibCheck: true };
  const config = {
    extends: join(own.folder, 'tsconfig.json'),
    compilerOptions: { ...compilerOptions, paths: Object.fromEntries(paths) },
  };
  writeFileSync(join(scratch, 'tsconfig.json'), JSON.stringify(config));
  return spawnSync(binPath('tsc'), ['--project', scratch]).status === 0;
}

/** A tarball also needs what the packages inside it need, so raises its ranges to theirs. */
function includeCarried({ manifest: { name, peerDependencies: ranges = {} } }, packages) {
  for (const { manifest } of contentsOf(name, packages).carried)
    for (const [peer, range] of Object.entries(manifest.peerDependencies ?? {}))
      if (ranges[peer]?.startsWith('workspace:') && compareVersions(startOf(range), startOf(ranges[peer])) > 0)
        ranges[peer] = range;
}

/**
 * Checks each package whose version differs from the one in `before`. Only the previous release, whose packages are in `archive`, can be
 * checked. So the range of a peer begins at that release if the package compiles with it, and otherwise at the peer's new version.
 */
export function raisePeerRanges(before, workspace = root, archive = previousPath('packages.tar.br')) {
  // Below the root, the compiler finds the types of Node.js.
  mkdirSync(join(root, '.tools'), { recursive: true });
  const scratch = mkdtempSync(join(root, '.tools/peers-'));
  try {
    const release = join(scratch, 'release');
    unpackArchive(archive, release);
    const packages = publicPackagesOf(workspace);
    const raised = packages.filter(({ manifest }) => manifest.version !== before.get(manifest.name));
    for (const own of raised) {
      const { peerDependencies: ranges = {} } = own.manifest;
      for (const { manifest: peer } of packages.filter(({ manifest }) => manifest.name in ranges)) {
        const from = startOf(ranges[peer.name]);
        if (from === peer.version) continue;
        const older = copyIn(release, peer.name);
        const fits = older.manifest !== undefined && compilesWith(own, older, packages, scratch);
        const { version } = fits ? older.manifest : peer;
        if (compareVersions(version, from) > 0) ranges[peer.name] = `workspace:${rangeFrom(version)}`;
      }
    }
    for (const own of raised) {
      includeCarried(own, packages);
      writeFileSync(join(own.folder, 'package.json'), `${JSON.stringify(own.manifest, null, 2)}\n`);
    }
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}
