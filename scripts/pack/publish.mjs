// Publishes the tarballs of the packer. `changeset publish` would publish the folders of the workspace, which lack all that the packer adds.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { mustRun, publicPackagesOf, root } from '../bootstrap.mjs';
import { releasedVersions } from '../releases/tarball-digests.mjs';
import { writeTarballs } from './tarballs.mjs';

function isPublished({ name, version }, flags) {
  const args = ['view', `${name}@${version}`, 'version', '--json', '--prefer-online', ...flags];
  const { status, stdout, stderr } = spawnSync('npm', args, { cwd: root, encoding: 'utf8' });
  if (status === 0) return stdout.trim() !== '';
  if (JSON.parse(stdout || '{}').error?.code === 'E404') return false;
  throw new Error(`the registry does not tell whether it has ${name} ${version}:\n${stderr}`);
}

export const unpublishedPackages = (flags) =>
  publicPackagesOf(root).filter(({ manifest }) => !isPublished(manifest, flags));

/** Publishes each version that the registry lacks, so a second call completes an interrupted one. npm gets the `flags`. */
export async function publishPackages(flags) {
  const lacking = unpublishedPackages(flags);
  if (lacking.length === 0) return;
  const scratch = mkdtempSync(join(tmpdir(), 'paxakos-publish-'));
  try {
    const names = lacking.map(({ manifest }) => manifest.name);
    for (const file of await writeTarballs(scratch, names, { released: releasedVersions() }))
      mustRun('npm', ['publish', file, '--access=public', '--loglevel=warn', ...flags], root);
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}
