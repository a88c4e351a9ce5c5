import { runInNewContext } from 'node:vm';

/** Call sites come only through `Error.prepareStackTrace`. A context of its own has its own `Error`, so the application's stays as it is. */
const source = `Error.prepareStackTrace = (_, sites) => sites;
Error.stackTraceLimit = 14;
() => new Error().stack`;

let readSites: (() => unknown) | undefined;

/** Returns the path or URL of each frame, beginning with the caller. It reads the call sites, because source maps change the text of a stack. */
export function stackFiles(): readonly string[] {
  readSites ??= runInNewContext(source) as () => unknown;
  const sites = readSites();
  const files = Array.isArray(sites) ? Array.from(sites, (site: NodeJS.CallSite) => site.getFileName() ?? '') : [];
  // The first two frames are `readSites` and this function.
  return files.slice(2);
}
