// Packs the public packages, and installs them in an empty folder, as a user does.
import { mkdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { extractSync } from 'tar';
import { binPath, root } from '../bootstrap.mjs';
import { tarballNameOf } from '../pack/contents.mjs';
import { packedOnce } from './packed-once.mjs';
import { publicPackages, succeeds } from './workspace.mjs';

export function link(target, path) {
  mkdirSync(dirname(path), { recursive: true });
  symlinkSync(realpathSync(target), path);
}

/** Unpacks a package into `node_modules`, and links its dependencies on packages of other projects. */
function unpack({ folder, manifest }, tarball, consumer, own) {
  const target = join(consumer, 'node_modules', manifest.name);
  mkdirSync(target, { recursive: true });
  extractSync({ file: tarball, cwd: target, strip: 1 });
  const foreignPeers = Object.keys(manifest.peerDependencies ?? {}).filter((name) => !/^@?paxakos\b/.test(name));
  for (const name of [...Object.keys(manifest.dependencies ?? {}), ...foreignPeers]) {
    if (!own.has(name)) link(join(folder, 'node_modules', name), join(target, 'node_modules', name));
  }
}

/**
 * Packs every public package without the code that its tarball carries, unpacks them in the folder `consumer`, and adds the paths of their tarballs to
 * the map `tarballs`.
 */
export async function packPackages(t, { consumer, tarballs = new Map() }) {
  const own = new Set(publicPackages.map(({ manifest }) => manifest.name));
  const filters = publicPackages.map(({ folder }) => `--filter=./${relative(root, folder)}`);
  const packed = await packedOnce('published', (folder) =>
    succeeds(t, binPath('pnpm'), [...filters, 'pack', '--pack-destination', folder]),
  );
  for (const each of publicPackages) {
    const tarball = join(packed, tarballNameOf(each.manifest));
    tarballs.set(each.manifest.name, tarball);
    unpack(each, tarball, consumer, own);
  }
  writeFileSync(join(consumer, 'package.json'), '{"name":"consumer","private":true,"type":"module"}');
  link(join(root, 'packages/core/node_modules/@types/node'), join(consumer, 'node_modules/@types/node'));
}
