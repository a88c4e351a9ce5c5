// The `postpack` script of each public package. `npm pack` leaves the `workspace:` ranges in a tarball, so nobody can install it. This
// script replaces that tarball by the one of `npm run pack`. It does nothing under pnpm, with which changesets publishes.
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

if (isNpmPack && env.npm_config_dry_run !== 'true' && existsSync(written)) {
  const scratch = mkdtempSync(join(tmpdir(), 'paxakos-pack-'));
  try {
    mustRun(process.execPath, ['scripts/dev.mjs', 'pack', scratch, manifest.name], root);
    copyFileSync(join(scratch, name), written);
    console.error(`${name} is now the tarball of \`npm run pack\`, so its files differ from those that npm lists`);
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}
