#!/usr/bin/env node
// In the early release, this package contained the program. If both packages are installed, the package manager links either of them.
import { loadPackage } from '../dist/bus/load-package.js';

const cli = await loadPackage(['@paxakos/cli']);
if (cli === undefined) {
  console.error(
    'paxakos: the program is a package of its own: run "npm run pack" in a clone of paxakos, and install the tarball of @paxakos/cli',
  );
  process.exitCode = 1;
} else await cli.exports.runCli(process.argv.slice(2));
