#!/usr/bin/env /bin/sh
//bin/sh -c : # A shell runs these lines first, because Node.js forgets which signals were ignored. See `src/locked` in @paxakos/cli.
//bin/sh -c :; [ "$1 $2" = 'locks run' ] || [ "$1" = serve ] || [ "$1" = dev ] || exec node "$0" "$@"
//bin/sh -c :; export PAXAKOS_LAUNCH_IGNORED="$(for s in HUP INT QUIT TERM USR1 USR2 ALRM; do /bin/sh -c "trap 'exit 1' $s; kill -$s \$\$; :" && echo $s; done)"
//bin/sh -c :; export PAXAKOS_LAUNCH_VARIABLES="$({ LC_ALL=C grep -azv '^[A-Za-z_][A-Za-z0-9_]*=' /proc/$$/environ | base64; } 2>/dev/null)"; exec node "$0" "$@"
// In the early release, this package contained the program. If both packages are installed, the package manager links either of them.
import { loadPackage } from '../dist/bus/load-package.js';

const cli = await loadPackage(['@paxakos/cli']);
if (cli === undefined) {
  console.error(
    'paxakos: the program is a package of its own: run "npm run pack" in a clone of paxakos, and install the tarball of @paxakos/cli',
  );
  process.exitCode = 1;
} else await cli.exports.runCli(process.argv.slice(2));
