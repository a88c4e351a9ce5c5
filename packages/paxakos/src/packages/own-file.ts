import { isAbsolute, join } from 'node:path';
import { getCallSites } from 'node:util';

/** Returns the file that contains this code. `import.meta` would break Jest and CommonJS bundles. */
export function ownFile(): string {
  const file = getCallSites(1, { sourceMap: false })[0]?.scriptName ?? '';
  // A development server may evaluate modules from strings, which have no path. Fall back to a file in the current directory.
  return file.startsWith('file:') || isAbsolute(file) ? file : join(process.cwd(), 'x');
}
