import { isAbsolute } from 'node:path';
import { fileURLToPath } from 'node:url';

/** Returns the files on the call stack above `callee`. It reads V8's call sites, because source maps change the paths in the stack text. */
export function callerFiles(callee: (...args: never) => unknown): readonly string[] {
  const original: unknown = Reflect.get(Error, 'prepareStackTrace');
  const trace: { stack?: unknown } = {};
  Reflect.set(Error, 'prepareStackTrace', (_: Error, sites: unknown) => sites);
  Error.captureStackTrace(trace, callee);
  const sites = Array.isArray(trace.stack) ? (trace.stack as readonly NodeJS.CallSite[]) : [];
  Reflect.set(Error, 'prepareStackTrace', original);
  const names = sites.map((site) => site.getFileName() ?? '');
  // Stop at the module loader. The frames beyond it are the importers, which differ between a service and the command line.
  const loaderAt = names.findIndex((name) => name.startsWith('node:internal/modules/'));
  return names
    .slice(0, loaderAt < 0 ? undefined : loaderAt)
    .map((name) => (name.startsWith('file:') ? fileURLToPath(name) : name))
    .filter((path) => isAbsolute(path));
}
