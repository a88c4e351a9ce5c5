import { isAbsolute, join } from 'node:path';

/** Returns the file that contains this code. `import.meta` would break Jest and CommonJS bundles. */
export function ownFile(): string {
  const { prepareStackTrace, stackTraceLimit } = Error as { prepareStackTrace?: unknown; stackTraceLimit: number };
  try {
    Object.assign(Error, { stackTraceLimit: 1, prepareStackTrace: (_: Error, sites: unknown) => sites });
    const [site] = new Error('here').stack as unknown as readonly NodeJS.CallSite[];
    const file = site?.getFileName?.() ?? '';
    // A development server may evaluate modules from strings, which have no path. Fall back to a file in the current directory.
    return file.startsWith('file:') || isAbsolute(file) ? file : join(process.cwd(), 'x');
  } finally {
    Object.assign(Error, { prepareStackTrace, stackTraceLimit });
  }
}
