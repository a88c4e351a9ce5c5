// A package manager reads the root `package.json` of a git repository before it runs a script. So this committed file must already
// describe the package `paxakos`. npm knows no `catalog:`, so the file also has copies of the versions in the catalog.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { publicPackagesOf, root } from '../bootstrap.mjs';
import { catalog } from '../catalog.mjs';
import { bundleManifest } from './contents.mjs';

const path = join(root, 'package.json');
const fields = [
  'name',
  'version',
  'description',
  'sideEffects',
  'exports',
  'types',
  'typesVersions',
  'bin',
  'files',
  'dependencies',
  'optionalDependencies',
  'peerDependencies',
  'peerDependenciesMeta',
];

export const rootManifestText = () => readFileSync(path, 'utf8');

/** Returns the text that the root `package.json` must have. */
export function wantedRootManifestText() {
  const packages = publicPackagesOf(root);
  const own = packages.find(({ manifest }) => manifest.name === 'paxakos');
  const bundled = bundleManifest(own, packages);
  const copied = Object.fromEntries(fields.map((field) => [field, bundled[field]]));
  const manifest = JSON.parse(rootManifestText());
  const tools = Object.entries(manifest.devDependencies).map(([name, version]) => [name, catalog.get(name) ?? version]);
  return `${JSON.stringify({ ...manifest, ...copied, devDependencies: Object.fromEntries(tools) }, null, 2)}\n`;
}

export const updateRootManifest = () => writeFileSync(path, wantedRootManifestText());
