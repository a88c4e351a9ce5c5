#!/usr/bin/env node
// If `@paxakos/cli` is installed too, the package manager links either program. That package comes first, because it has the simulator.
import { existsSync } from 'node:fs';
import { loadPackage } from '../dist/bus/load-package.js';

// Only the tarball and an installation from git have this copy.
const inlined = new URL('../dist/inlined/cli.js', import.meta.url);
const cli =
  (await loadPackage(['@paxakos/cli']))?.exports ?? (existsSync(inlined) ? await import(inlined.href) : undefined);
if (cli === undefined) {
  console.error(
    'paxakos: the program is a package of its own: run "npm run pack" in a clone of paxakos, and install the tarball of @paxakos/cli',
  );
  process.exitCode = 1;
} else await cli.runCli(process.argv.slice(2));
