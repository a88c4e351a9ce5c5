// Eight test files need the tarballs of the working tree, and packing takes longer than most of them. So they share one result.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../bootstrap.mjs';
import { writeTarballs } from '../pack/tarballs.mjs';
import { publicPackages } from './workspace.mjs';

const filesAt = (path) =>
  statSync(path).isFile() ? [path] : readdirSync(path).flatMap((name) => filesAt(join(path, name)));

/** Returns a hash of everything that can end up in a tarball, or that decides about its content. */
function fingerprint() {
  const inPackages = publicPackages.flatMap(({ folder, manifest }) =>
    [...manifest.files, 'package.json', 'README.md', 'CHANGELOG.md'].map((path) => join(folder, path)),
  );
  const shared = ['LICENSE', 'pnpm-lock.yaml', 'scripts/pack'].map((path) => join(root, path));
  const hash = createHash('sha256');
  for (const file of [...inPackages, ...shared].filter(existsSync).flatMap(filesAt))
    hash.update(file).update(readFileSync(file));
  return hash.digest('hex').slice(0, 16);
}

/** Resolves to a folder that `pack(folder)` has filled from the present sources, in this process or another one. Only read it. */
export async function packedOnce(kind, pack) {
  const cache = join(root, 'node_modules/.cache/packed', kind);
  const name = fingerprint();
  const folder = join(cache, name);
  if (existsSync(folder)) return folder;
  mkdirSync(cache, { recursive: true });
  for (const older of readdirSync(cache).filter((each) => !each.startsWith(name)))
    rmSync(join(cache, older), { recursive: true, force: true });
  const draft = mkdtempSync(`${folder}-`);
  try {
    await pack(draft);
    // Another test file may have been quicker.
    if (!existsSync(folder)) renameSync(draft, folder);
  } finally {
    rmSync(draft, { recursive: true, force: true });
  }
  return folder;
}

/** Resolves to a folder with the tarballs of `npm run pack`. */
export const vendorFolder = () => packedOnce('vendor', writeTarballs);
