#!/usr/bin/env node
// If `@paxakos/cli` is installed too, the package manager links either program. That package comes first, because it has the simulator.
import { existsSync } from 'node:fs';
import { loadPackage } from '../dist/bus/load-package.js';

// The packer adds this copy, so only the workspace lacks it.
const inlined = new URL('../dist/inlined/cli.js', import.meta.url);
const cli = (await loadPackage('@paxakos/cli')) ?? (existsSync(inlined) ? await import(inlined.href) : undefined);
if (cli === undefined) {
  console.error(
    'paxakos: the program is a package of its own: install @paxakos/cli from the same source as paxakos (see docs/packages.md)',
  );
  process.exitCode = 1;
} else await cli.runCli(process.argv.slice(2));
