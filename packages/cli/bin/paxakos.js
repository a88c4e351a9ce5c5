#!/usr/bin/env /bin/sh
//bin/sh -c : # A shell runs these lines first, because Node.js forgets which signals were ignored. See `src/locked` in @paxakos/cli.
//bin/sh -c :; [ "$1 $2" = 'locks run' ] || [ "$1" = serve ] || [ "$1" = dev ] || exec node "$0" "$@"
//bin/sh -c :; export PAXAKOS_LAUNCH_IGNORED="$(for s in HUP INT QUIT TERM USR1 USR2 ALRM; do /bin/sh -c "trap 'exit 1' $s; kill -$s \$\$; :" && echo $s; done)"
//bin/sh -c :; export PAXAKOS_LAUNCH_VARIABLES="$({ LC_ALL=C grep -azv '^[A-Za-z_][A-Za-z0-9_]*=' /proc/$$/environ | base64; } 2>/dev/null)"; exec node "$0" "$@"
import { runCli } from '../dist/cli/run-cli.js';

await runCli(process.argv.slice(2));
