// The `postpack` script of each public package. `npm pack` leaves the `workspace:` ranges in a tarball, so nobody can install it. This
// script replaces that tarball by the one of `npm run pack`. It also keeps a package manager from publishing the folder.
import { copyFileSync, existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { mustRun, root } from '../bootstrap.mjs';
import { tarballNameOf } from './contents.mjs';

const { env } = process;
const manifest = JSON.parse(readFileSync('package.json', 'utf8'));
const name = tarballNameOf(manifest);
const written = resolve(env.INIT_CWD ?? '.', env.npm_config_pack_destination ?? '.', name);
const isNpmPack = env.npm_command === 'pack' && env.npm_execpath?.endsWith('npm-cli.js');

if (env.npm_command === 'publish') {
  console.error(
    `the folder of ${manifest.name} lacks what the packer adds: run "npm run changeset -- publish" in the root`,
  );
  process.exitCode = 1;
} else if (isNpmPack && env.npm_config_dry_run !== 'true' && existsSync(written)) {
  const scratch = mkdtempSync(join(tmpdir(), 'paxakos-pack-'));
  try {
    mustRun(process.execPath, ['scripts/dev.mjs', 'pack', scratch, manifest.name], root);
    copyFileSync(join(scratch, name), written);
    console.error(`${name} is now the tarball of \`npm run pack\`, so its files differ from those that npm lists`);
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}
