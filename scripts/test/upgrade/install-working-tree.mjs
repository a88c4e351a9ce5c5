// Installs the tarballs of the working tree, without a package manager.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../../bootstrap.mjs';
import { tarballNameOf } from '../../pack/contents.mjs';
import { linkForeignDependencies, unpackArchive } from '../../releases/releases.mjs';
import { link } from '../pack-packages.mjs';
import { vendorFolder } from '../packed-once.mjs';
import { publicPackages } from '../workspace.mjs';

/** Unpacks each tarball of `npm run pack`, so that a program in `consumer` can import it. */
export async function installWorkingTree(consumer) {
  const vendor = await vendorFolder();
  for (const { manifest } of publicPackages) {
    const folder = join(consumer, 'node_modules', manifest.name);
    unpackArchive(join(vendor, tarballNameOf(manifest)), folder, { strip: 1 });
    linkForeignDependencies(JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')), consumer);
  }
  writeFileSync(join(consumer, 'package.json'), '{"private":true,"type":"module"}');
  link(join(root, 'node_modules/@types/node'), join(consumer, 'node_modules/@types/node'));
}
