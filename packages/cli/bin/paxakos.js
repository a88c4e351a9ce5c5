#!/usr/bin/env node
// The tarball cannot depend on `paxakos`, because a package manager would ask a registry for that name. For the same reason, the error of
// Node.js would mislead: it invites an install by name.
function hasPaxakos() {
  try {
    import.meta.resolve('paxakos');
    return true;
  } catch {
    return false;
  }
}

const cli = await import('../dist/cli/run-cli.js').catch((error) => {
  if (hasPaxakos()) throw error;
});
if (cli === undefined) {
  console.error(
    'paxakos: @paxakos/cli needs the package paxakos: install the tarball paxakos-VERSION.tgz from the same source as @paxakos/cli (see docs/packages.md)',
  );
  process.exitCode = 1;
} else await cli.runCli(process.argv.slice(2));
