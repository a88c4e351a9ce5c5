import { isAbsolute } from 'node:path';
import { fileURLToPath } from 'node:url';

/** Returns the files from which the running function `callee` was called. The text of a stack would name the sources of a source map. */
export function callerFiles(callee: (...args: never) => unknown): readonly string[] {
  const original: unknown = Reflect.get(Error, 'prepareStackTrace');
  const trace: { stack?: unknown } = {};
  Reflect.set(Error, 'prepareStackTrace', (_: Error, sites: unknown) => sites);
  Error.captureStackTrace(trace, callee);
  const sites = Array.isArray(trace.stack) ? (trace.stack as readonly NodeJS.CallSite[]) : [];
  Reflect.set(Error, 'prepareStackTrace', original);
  const names = sites.map((site) => site.getFileName() ?? '');
  // Beyond the loader are the importers of the module, which differ between a service and the command line.
  const loaderAt = names.findIndex((name) => name.startsWith('node:internal/modules/'));
  return names
    .slice(0, loaderAt < 0 ? undefined : loaderAt)
    .map((name) => (name.startsWith('file:') ? fileURLToPath(name) : name))
    .filter((path) => isAbsolute(path));
}
