// Raises the range of a peer if a package needs it. changesets leaves a range alone while the new version of the peer is inside it.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { binPath, publicPackagesOf, root } from './bootstrap.mjs';
import { contentsOf, upgradedWith } from './pack/contents.mjs';
import { releasesWith, unpackArchive } from './releases/releases.mjs';

const compareVersions = (one, other) => one.localeCompare(other, 'en', { numeric: true });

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

/** Returns the recorded copies of a package from the version `from` on, the oldest first. */
const copiesOf = (name, from, releases) =>
  releases
    .map((release) => copyIn(release, name))
    .filter(({ manifest }) => manifest !== undefined && compareVersions(manifest.version, from) >= 0)
    .sort((one, other) => compareVersions(one.manifest.version, other.manifest.version));

const startOf = (range) => />=(\S+)/.exec(range)[1];

/** A tarball also needs what the packages inside it need, so raises its ranges to theirs. */
function includeCarried({ manifest: { name, peerDependencies: ranges = {} } }, packages) {
  for (const { manifest } of contentsOf(name, packages).carried)
    for (const [peer, range] of Object.entries(manifest.peerDependencies ?? {}))
      if (ranges[peer]?.startsWith('workspace:') && compareVersions(startOf(range), startOf(ranges[peer])) > 0)
        ranges[peer] = range;
}

/**
 * Checks each package whose version differs from the one in `before`. If it no longer compiles with the oldest recorded release in the
 * range of a peer, the range begins at the first version with which it does. `archives` are the packages of the releases.
 */
export function raisePeerRanges(before, workspace = root, archives = releasesWith('packages.tar.br')) {
  // Below the root, the compiler finds the types of Node.js.
  mkdirSync(join(root, '.tools'), { recursive: true });
  const scratch = mkdtempSync(join(root, '.tools/peers-'));
  try {
    const releases = archives.map((_, at) => join(scratch, `${at}`));
    for (const [at, { path }] of archives.entries()) unpackArchive(path, releases[at]);
    const packages = publicPackagesOf(workspace);
    const raised = packages.filter(({ manifest }) => manifest.version !== before.get(manifest.name));
    for (const own of raised) {
      const { name, peerDependencies: ranges = {} } = own.manifest;
      for (const { manifest: peer } of packages.filter(({ manifest }) => manifest.name in ranges)) {
        const from = startOf(ranges[peer.name]);
        if (from === peer.version) continue;
        const copies = copiesOf(peer.name, from, releases);
        if (copies.length === 0) console.error(`${peer.name} ${from} has no record: check that ${name} works with it`);
        const fit = copies.find((copy) => compilesWith(own, copy, packages, scratch));
        if (fit === copies[0]) continue;
        const { version } = fit?.manifest ?? peer;
        ranges[peer.name] = `workspace:>=${version} <${Number.parseInt(peer.version, 10) + 1}.0.0`;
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
