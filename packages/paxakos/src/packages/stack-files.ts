import { runInNewContext } from 'node:vm';

type Callee = (...args: never) => unknown;

/** V8 hands out call sites only through `Error.prepareStackTrace`. A context of its own has its own `Error`, so the application's stays as it is. */
const source = `Error.prepareStackTrace = (_, sites) => sites;
(callee) => {
  const trace = {};
  Error.captureStackTrace(trace, callee);
  return trace.stack;
}`;

let sitesAbove: ((callee: Callee) => unknown) | undefined;

/** Returns the path or URL of each frame above `callee`. It reads the call sites, because source maps change the paths in the text of a stack. */
export function stackFiles(callee: Callee): readonly string[] {
  sitesAbove ??= runInNewContext(source) as (callee: Callee) => unknown;
  const sites = sitesAbove(callee);
  return Array.isArray(sites) ? Array.from(sites, (site: NodeJS.CallSite) => site.getFileName() ?? '') : [];
}
