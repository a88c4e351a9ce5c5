// Decides what a tarball contains, and writes its manifest. No manifest depends on a package of this project, because a package manager
// would ask a registry for that name. See docs/decisions/0032-one-tarball-holds-the-shared-code.md.
import { withVersions } from '../catalog.mjs';

/** The entry points through which the other tarballs, and the compiler, reach the shared packages inside a tarball. */
const bundledExports = {
  './bundled/*': { types: './dist/bundled/*/index.d.ts', default: './dist/bundled/*/index.js' },
};

/** Returns the names of a package of this project, and of all such packages on which it depends. */
function closureOf(name, packages, found = new Set()) {
  const each = packages.find(({ manifest }) => manifest.name === name);
  if (each === undefined || found.has(name)) return found;
  found.add(name);
  for (const dependency of Object.keys(each.manifest.dependencies ?? {})) closureOf(dependency, packages, found);
  return found;
}

const core = '@paxakos/core';
/** Most plugins need these small packages, so the tarball of core carries them. */
const besideCore = [core, '@paxakos/errors', '@paxakos/requests', '@paxakos/settings'];

/** Returns the names of the packages that a user can upgrade only together with this one. */
export const upgradedWith = (name) => (name === core ? besideCore : [name]);

/** The driver of each transport that `paxakos` inlines, and the names that the transport imports from it. */
export const drivers = {
  '@paxakos/transport-nats': {
    driver: '@nats-io/transport-node',
    names: [
      'AuthorizationError',
      'UserAuthenticationExpiredError',
      'connect',
      'credsAuthenticator',
      'nkeyAuthenticator',
    ],
  },
  '@paxakos/transport-redis': { driver: 'ioredis', names: ['Redis'] },
  '@paxakos/transport-zmq': { driver: 'zeromq', names: ['Context', 'Pull', 'Push', 'Reply', 'curveKeyPair'] },
};

/** `loadFeatures` loads these decorations, and no other package shares their classes. So a process may have two copies of them. */
const replaceable = [
  'autofill',
  'catch-up',
  'delegation',
  'ensure-leadership',
  'heartbeats',
  'leadership',
  'master-leases',
  'track-leadership',
  'verify',
];

/** Returns true if the tarball of a package exports its own code, which `paxakos` prefers to an older copy. */
export const isReplaceable = (name) => replaceable.includes(name.replace('@paxakos/', ''));

/** Returns true if a package cannot work without `paxakos`. Its tarball imports all shared code from there. */
export const needsPreset = (name, packages) => name !== 'paxakos' && closureOf(name, packages).has('paxakos');

/** Returns the names of the tarballs that carry a shared package. A process uses the copy in the first one that is installed. */
function holdersOf(name, packages) {
  if (name === 'paxakos') return [name];
  if (besideCore.includes(name)) return ['paxakos', core];
  const others = packages
    .map(({ manifest }) => [manifest.name, closureOf(manifest.name, packages)])
    .filter(([, needed]) => needed.has(name) && !needed.has('paxakos'))
    .sort(([, a], [, b]) => a.size - b.size);
  return ['paxakos', ...others.map(([holder]) => holder)];
}

/** Returns the names of the tarballs whose copy of the shared package `name` the tarball `from` prefers to its own. */
export function holdersBefore(from, name, packages) {
  if (needsPreset(from, packages)) return ['paxakos'];
  const holders = holdersOf(name, packages);
  return holders.includes(from) ? holders.slice(0, holders.indexOf(from)) : holders;
}

/**
 * Returns `{ carried, shared }`, two lists of packages. The tarball of `name` carries the code of the first. It looks for the second in
 * other tarballs first, so that a process has only one copy of them.
 */
export function contentsOf(name, packages) {
  const shared = name === 'paxakos' ? new Set() : closureOf('paxakos', packages);
  const needed = closureOf(name, packages);
  const isCarried = (each) => (shared.has(each) ? holdersOf(each, packages).includes(name) : needed.has(each));
  return {
    carried: packages.filter(({ manifest }) => isCarried(manifest.name)),
    shared: packages.filter(({ manifest }) => shared.has(manifest.name)),
  };
}

/** Merges a field such as `dependencies` of several packages. Returns only the names that `isKept` accepts. */
function merged(packages, field, isKept) {
  const all = new Map();
  for (const { manifest } of packages)
    for (const [name, value] of Object.entries(manifest[field] ?? {}).filter(([each]) => isKept(each))) {
      if (all.has(name) && JSON.stringify(all.get(name)) !== JSON.stringify(value))
        throw new Error(
          `${manifest.name} and another package of its tarball differ in ${field}.${name}: make them equal`,
        );
      all.set(name, value);
    }
  return Object.fromEntries(all);
}

const unlessEmpty = (object) => (Object.keys(object).length === 0 ? undefined : object);

/** Offers the CommonJS copy of an entry point. Node.js, Bun and bundlers can require the ES module, and so never load two copies. */
function withCommonJs(target) {
  const { types, default: file } = target;
  if (!file?.endsWith('.js')) return target;
  return {
    types: { require: file.replace(/js$/, 'd.cts'), default: types },
    'module-sync': file,
    module: file,
    bun: file,
    require: file.replace(/js$/, 'cjs'),
    default: file,
  };
}

/** Returns the `typesVersions` for a compiler that ignores `exports`, as it does under ts-jest. */
const typesVersionsOf = (exports) => ({
  '*': Object.fromEntries(
    Object.entries(exports).flatMap(([path, { types }]) => (types && path !== '.' ? [[path.slice(2), [types]]] : [])),
  ),
});

export const compareVersions = (one, other) => one.localeCompare(other, 'en', { numeric: true });
export const rangeFrom = (version) => `>=${version} <${Number.parseInt(version, 10) + 1}.0.0`;
export const startOf = (range) => />=(\S+)/.exec(range)[1];

/** Returns the range of each package of this project that a package needs. That of a dependency begins at its current version. */
function needsOf({ dependencies, peerDependencies }, packages) {
  const ranges = Object.entries({ ...dependencies, ...peerDependencies }).flatMap(([name, range]) => {
    const { version } = packages.find(({ manifest }) => manifest.name === name)?.manifest ?? {};
    if (version === undefined) return [];
    return [[name, range === 'workspace:^' ? rangeFrom(version) : range.replace('workspace:', '')]];
  });
  return Object.fromEntries(ranges);
}

/** Returns the manifest in the tarball of a package. */
export function bundleManifest({ manifest }, packages) {
  const { scripts: _scripts, devDependencies: _tools, publishConfig: _publishing, ...kept } = manifest;
  const { carried, shared } = contentsOf(manifest.name, packages);
  const isIn = (list, name) => list.some((each) => each.manifest.name === name);
  const isForeign = (name) => !isIn(packages, name);
  const peers = carried.flatMap((each) => Object.keys(each.manifest.peerDependencies ?? {}));
  const ownPeers = peers.filter((name) => !isForeign(name) && !isIn([...carried, ...shared], name));
  const holders = [...closureOf(manifest.name, packages), ...peers]
    .filter((name) => isIn(shared, name))
    .flatMap((name) => holdersBefore(manifest.name, name, packages));
  const isHolder = manifest.name === 'paxakos' || carried.some((each) => shared.includes(each));
  // npm asks the registry even for an optional peer. It ignores a peer that only `peerDependenciesMeta` names, and pnpm links such a peer.
  const unasked = [...holders, ...ownPeers];
  if (manifest.name === 'paxakos') unasked.push(...Object.values(drivers).map(({ driver }) => driver));
  const exports = { ...manifest.exports, ...(isHolder && bundledExports) };
  const offered = Object.entries(exports).map(([path, target]) => [path, withCommonJs(target)]);
  const forwarding = isIn(shared, manifest.name) ? { forwards: true } : undefined;
  return {
    ...kept,
    private: true,
    paxakos: isReplaceable(manifest.name) ? { needs: needsOf(manifest, packages) } : forwarding,
    exports: Object.fromEntries(offered),
    types: exports['.']?.types,
    typesVersions: typesVersionsOf(exports),
    dependencies: unlessEmpty(withVersions(merged(carried, 'dependencies', isForeign))),
    optionalDependencies: unlessEmpty(withVersions(merged(carried, 'optionalDependencies', isForeign))),
    peerDependencies: unlessEmpty(merged(carried, 'peerDependencies', isForeign)),
    peerDependenciesMeta: unlessEmpty({
      ...merged(carried, 'peerDependenciesMeta', isForeign),
      ...Object.fromEntries(unasked.map((name) => [name, { optional: true }])),
    }),
  };
}

/** Returns the packages of this project from which the tarball of `own` may take code. */
function suppliersOf(own, packages) {
  const { peerDependenciesMeta = {} } = bundleManifest(own, packages);
  return packages.filter(({ manifest }) => manifest.name in peerDependenciesMeta);
}

/** Returns true if the `released` versions have all the shared code that the tarball of `own` takes from other tarballs. */
function worksWithRelease(own, packages, released) {
  const { name, version } = own.manifest;
  const { carried, shared } = contentsOf(name, packages);
  const needs = [own, ...carried].flatMap(({ manifest }) => Object.entries(needsOf(manifest, packages)));
  if (!isReplaceable(name)) needs.push([name, rangeFrom(version)]);
  return needs
    .filter(([needed]) => shared.some(({ manifest }) => manifest.name === needed))
    .every(([needed, range]) => released.has(needed) && compareVersions(startOf(range), released.get(needed)) <= 0);
}

/**
 * Returns the manifest for a registry. It has our names, so peers get their ranges, and a package that needs `paxakos` brings it along.
 * `released` has the version of each package in the previous release.
 *
 * Internal entry points change in any release, but the ranges of a published plugin cannot. So a tarball also names the packages that take
 * code from it, and refuses their older versions.
 */
export function registryManifest(own, packages, released) {
  const { private: _, ...manifest } = bundleManifest(own, packages);
  const isReleaseEnough = worksWithRelease(own, packages, released);
  const suppliers = suppliersOf(own, packages).map(({ manifest: { name, version } }) => [
    name,
    rangeFrom(isReleaseEnough ? (released.get(name) ?? version) : version),
  ]);
  const users = packages
    .filter((each) => each.manifest.name !== 'paxakos' && suppliersOf(each, packages).includes(own))
    .map(({ manifest: { name, version } }) => [name, rangeFrom(version)]);
  const optional = { ...manifest.peerDependenciesMeta };
  const ranges = Object.entries(needsOf(own.manifest, packages)).filter(([name]) => name in optional);
  for (const [name] of users) optional[name] = { optional: true };
  if (ranges.some(([name]) => name === 'paxakos')) delete optional.paxakos;
  return {
    ...manifest,
    peerDependencies: unlessEmpty({
      ...manifest.peerDependencies,
      ...Object.fromEntries([...suppliers, ...ranges, ...users]),
    }),
    peerDependenciesMeta: unlessEmpty(optional),
  };
}

/** Returns the file name of the tarball of a package, which is the one that npm chooses. */
export const tarballNameOf = ({ name, version }) => `${name.replace('@', '').replace('/', '-')}-${version}.tgz`;
