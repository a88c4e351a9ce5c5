// The slow tiers start over a thousand processes, and each would spend half of its time on loading hundreds of small files. So a whole
// run of them takes place in a copy of the built workspace, whose packages have the merged modules of their tarballs.
import { spawnSync } from 'node:child_process';
import {
  chmodSync,
  closeSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readFileSync,
  rmSync,
  symlinkSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join, relative } from 'node:path';
import { environment, manifests, publicPackagesOf, root } from './bootstrap.mjs';
import { runForeground } from './foreground.mjs';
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

  /** Runs a task of the package in `folder`, and writes its output to `log`. pnpm would take the copy for a workspace to install. */
  async run({ folder, log, task }) {
    const cwd = join(this.folder, folder);
    const { scripts } = JSON.parse(readFileSync(join(cwd, 'package.json'), 'utf8'));
    const { PATH, ...inherited } = environment();
    const env = { ...inherited, PATH: [join(cwd, 'node_modules', '.bin'), PATH].join(delimiter), INIT_CWD: cwd };
    mkdirSync(dirname(log), { recursive: true });
    const output = openSync(log, 'w');
    try {
      // With `exec`, a signal reaches AVA and not its shell.
      const command = `${scripts[task].replace(/\bava /, 'exec ava ')} --tap`;
      return await runForeground('sh', ['-c', command], { cwd, env, stdio: ['ignore', output, output] });
    } finally {
      closeSync(output);
    }
  }

  remove() {
    rmSync(this.folder, { recursive: true, force: true });
  }
}
