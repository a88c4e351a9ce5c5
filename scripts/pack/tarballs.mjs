// Writes tarballs that can be installed without a registry. The packages must be built.
import { mkdirSync, mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createSync } from 'tar';
import { publicPackagesOf, root } from '../bootstrap.mjs';
import { writeBundle } from './bundle.mjs';
import { tarballNameOf } from './contents.mjs';

function ignoreUmask(entry) {
  entry.mode = entry.mode & 0o100 ? 0o755 : 0o644;
}

/** Archives the files of a folder. Equal files give equal bytes, so the checksum in the lock file of a user stays valid. */
export function writeArchive(file, folder, options) {
  const paths = readdirSync(folder, { recursive: true }).filter((path) => statSync(join(folder, path)).isFile());
  paths.sort((a, b) => (a < b ? -1 : 1));
  // To tar, a path that begins with @ is another archive.
  const escaped = paths.map((path) => path.replace(/^@/, './@'));
  const settings = { portable: true, mtime: new Date('2000-01-01'), onWriteEntry: ignoreUmask };
  createSync({ file, cwd: folder, ...settings, ...options }, escaped);
}

/** Writes the tarball of each public package into `destination`, or only those of `names`. Resolves to their paths. */
export async function writeTarballs(destination, names = [], { workspace = root, ...options } = {}) {
  mkdirSync(destination, { recursive: true });
  const packages = publicPackagesOf(workspace);
  const wanted = packages.filter(({ manifest }) => names.length === 0 || names.includes(manifest.name));
  const written = wanted.map(async (each) => {
    const file = join(destination, tarballNameOf(each.manifest));
    const folder = mkdtempSync(join(tmpdir(), 'paxakos-pack-'));
    try {
      await writeBundle(each, packages, folder, options);
      writeArchive(file, folder, { gzip: true, prefix: 'package' });
      return file;
    } finally {
      rmSync(folder, { recursive: true, force: true });
    }
  });
  return await Promise.all(written);
}
