import { isAbsolute } from 'node:path';
import { fileURLToPath } from 'node:url';
import { getCallSites } from 'node:util';

/** Returns the files on the call stack above the function that calls this one. */
export function callerFiles(): readonly string[] {
  const names = getCallSites(12, { sourceMap: false })
    .slice(2)
    .map((site) => site.scriptName);
  // Stop at the module loader. The frames beyond it are the importers, which differ between a service and the command line.
  const loaderAt = names.findIndex((name) => name.startsWith('node:internal/modules/'));
  return names
    .slice(0, loaderAt < 0 ? undefined : loaderAt)
    .map((name) => (name.startsWith('file:') ? fileURLToPath(name) : name))
    .filter((path) => isAbsolute(path));
}
