// Packs the public packages, and installs them in an empty folder, as a user does.
import { mkdirSync, readdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import pLimit from 'p-limit';
import { binPath, root } from '../bootstrap.mjs';
import { publicPackages, succeeds } from './workspace.mjs';

export function link(target, path) {
  mkdirSync(dirname(path), { recursive: true });
  symlinkSync(realpathSync(target), path);
}

/** Unpacks a package into `node_modules`, and links its dependencies on packages of other projects. */
async function unpack(t, { folder, manifest }, tarball, consumer, own) {
  const target = join(consumer, 'node_modules', manifest.name);
  mkdirSync(target, { recursive: true });
  await succeeds(t, 'tar', ['-xzf', tarball, '--strip-components=1', '-C', target]);
  const foreignPeers = Object.keys(manifest.peerDependencies ?? {}).filter((name) => !/^@?paxakos\b/.test(name));
  for (const name of [...Object.keys(manifest.dependencies ?? {}), ...foreignPeers]) {
    if (!own.has(name)) link(join(folder, 'node_modules', name), join(target, 'node_modules', name));
  }
}

/**
 * Packs packages into `scratch`, unpacks them in the folder `consumer`, and adds the paths of their tarballs to the map
 * `tarballs`. By default, packs every public package.
 */
export async function packPackages(t, { scratch, consumer, tarballs = new Map(), packages = publicPackages }) {
  const oneAtATime = pLimit(1);
  const own = new Set(packages.map(({ manifest }) => manifest.name));
  const pack = async (each) => {
    const destination = join(scratch, each.manifest.name.replace('/', '-'));
    await succeeds(t, binPath('pnpm'), ['pack', '--pack-destination', destination], { cwd: each.folder });
    const tarball = join(destination, readdirSync(destination)[0]);
    tarballs.set(each.manifest.name, tarball);
    await unpack(t, each, tarball, consumer, own);
  };
  await Promise.all(packages.map((each) => oneAtATime(() => pack(each))));
  writeFileSync(join(consumer, 'package.json'), '{"name":"consumer","private":true,"type":"module"}');
  link(join(root, 'packages/core/node_modules/@types/node'), join(consumer, 'node_modules/@types/node'));
}
