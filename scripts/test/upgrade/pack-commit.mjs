// Packs the packages of a commit, or those of the working tree.
import { copyFileSync, cpSync, existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../../bootstrap.mjs';
import { packPackages } from '../pack-packages.mjs';
import { publicPackagesOf, succeeds } from '../workspace.mjs';

/** Returns a package and all packages of the workspace on which it depends. */
function withDependencies(name, packages, found = new Set()) {
  const each = packages.find(({ manifest }) => manifest.name === name);
  if (each === undefined || found.has(each)) return found;
  found.add(each);
  for (const dependency of Object.keys(each.manifest.dependencies ?? {})) withDependencies(dependency, packages, found);
  return found;
}

/** Packs the packages of a workspace, which must be built. Returns a folder in which programs can import them. */
export async function packWorkspace(t, workspace, scratch) {
  const folder = join(scratch, 'consumer');
  const all = publicPackagesOf(workspace);
  // ZeroMQ connects a release to one that has no TCP transport yet.
  const packages = [...withDependencies('@paxakos/transport-zmq', all, withDependencies('paxakos', all))];
  await packPackages(t, { scratch, consumer: folder, packages });
  copyFileSync(join(root, 'scripts/test/upgrade/upgrade-node.mjs'), join(folder, 'upgrade-node.mjs'));
  return folder;
}

/** Checks out a commit, builds its packages with the tools of that commit, and packs them. */
export async function packCommit(t, commit, scratch) {
  const workspace = join(scratch, 'checkout');
  mkdirSync(workspace, { recursive: true });
  const archive = join(scratch, 'checkout.tar');
  await succeeds(t, 'git', ['archive', `--output=${archive}`, commit]);
  await succeeds(t, 'tar', ['-xf', archive, '-C', workspace]);
  // This copy saves a download. If the commit needs a different version of pnpm, its scripts install that version.
  const pnpm = join(root, '.tools/node_modules');
  if (existsSync(pnpm))
    cpSync(pnpm, join(workspace, '.tools/node_modules'), { recursive: true, verbatimSymlinks: true });
  await succeeds(t, process.execPath, ['scripts/dev.mjs', 'run', 'build', '--filter=paxakos'], { cwd: workspace });
  return await packWorkspace(t, workspace, scratch);
}
