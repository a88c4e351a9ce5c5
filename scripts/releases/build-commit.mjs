// Builds the packages of a commit, with the tools of that commit.
import { cpSync, existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { mustRun, publicPackagesOf, root } from '../bootstrap.mjs';
import { filesOf } from '../pack/bundle.mjs';
import { contentsOf } from '../pack/contents.mjs';
import { writeArchive } from '../pack/tarballs.mjs';

/** Checks out a commit below `scratch`, and builds it. Returns the folder of its workspace. */
export function buildCommit(commit, scratch) {
  const workspace = join(scratch, 'checkout');
  mkdirSync(workspace, { recursive: true });
  const archive = join(scratch, 'checkout.tar');
  mustRun('git', ['archive', `--output=${archive}`, commit], root);
  mustRun('tar', ['-xf', archive], workspace);
  // This copy saves a download. If the commit needs a different version of pnpm, its scripts install that version.
  const pnpm = join(root, '.tools/node_modules');
  if (existsSync(pnpm))
    cpSync(pnpm, join(workspace, '.tools/node_modules'), { recursive: true, verbatimSymlinks: true });
  mustRun(process.execPath, ['scripts/dev.mjs', 'run', 'build', '--filter=./packages/**'], workspace);
  return workspace;
}

/**
 * Writes the public packages of a built workspace into one archive, for `installRelease`. The archive contains the declarations of all
 * packages, and the code of those that the nodes of a mixed cluster and the data program run.
 */
export function archivePackages(workspace, file) {
  const modules = join(workspace, 'archived');
  const packages = publicPackagesOf(workspace);
  // The host of a replica loads admin for the commands of operators. The data program runs the command line.
  const buses = ['nats', 'redis', 'zmq'].map((bus) => `@paxakos/transport-${bus}`);
  const names = ['paxakos', '@paxakos/authenticated', '@paxakos/admin', '@paxakos/cli', ...buses];
  const running = names.flatMap((name) => contentsOf(name, packages).carried);
  for (const each of packages)
    for (const file of [
      'package.json',
      ...filesOf(each).filter((path) => running.includes(each) || path.endsWith('.d.ts')),
    ])
      cpSync(join(each.folder, file), join(modules, each.manifest.name, file));
  writeArchive(file, modules, { brotli: true });
}
