// The slow tiers start over a thousand processes, and each would spend half of its time on loading hundreds of small files. So a whole
// run of them takes place in a copy of the built workspace, whose packages have the merged modules of their tarballs.
import { spawnSync } from 'node:child_process';
import { chmodSync, cpSync, existsSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { manifests, publicPackagesOf, root } from './bootstrap.mjs';
import { mergeInto } from './pack/bundle.mjs';
import { repositoryPaths } from './tidy/files.mjs';

export class MergedWorkspace {
  folder = mkdtempSync(join(tmpdir(), 'paxakos-merged-'));

  /** The links between packages are relative, so those of the copy stay inside it. */
  async write() {
    // Some tests load the packages as another user.
    chmodSync(this.folder, 0o755);
    const folders = manifests()
      .map((path) => relative(root, dirname(path)))
      .filter((folder) => folder !== '');
    const generated = folders.flatMap((folder) => [join(folder, 'dist'), join(folder, 'node_modules')]);
    for (const path of [...repositoryPaths(root), ...generated].filter((each) => existsSync(join(root, each))))
      cpSync(join(root, path), join(this.folder, path), { recursive: true, verbatimSymlinks: true });
    symlinkSync(join(root, 'node_modules'), join(this.folder, 'node_modules'));
    for (const each of publicPackagesOf(root)) await mergeInto(each, join(this.folder, relative(root, each.folder)));
    // Otherwise, the syncs of the first tests would wait for the writing of this copy, and of the installed tools.
    spawnSync('sync');
  }

  remove() {
    rmSync(this.folder, { recursive: true, force: true });
  }
}
