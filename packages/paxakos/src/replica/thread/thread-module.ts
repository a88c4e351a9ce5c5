// How the member's thread loads a member module. The thread has none of the loaders of its process, so TypeScript needs some of them back.
import { isAbsolute, join } from 'node:path';
import { processFlags } from './thread-settings.ts';

/**
 * The text of a function for the thread's program. It resolves to the definition, and to the thread's program from the copy of paxakos that the member
 * module uses. So a bundle of that module needs nothing beside it. tsx registers itself only on the main thread, and the CommonJS copy of
 * its API for ES modules does not find its hooks.
 */
export const moduleLoader = `async ({ url, tsxFrom }) => {
  if (tsxFrom !== undefined) {
    const requireTsx = require('node:module').createRequire(tsxFrom);
    requireTsx('tsx/cjs/api').register();
    const api = requireTsx.resolve('tsx/esm/api').replace(/[.]cjs$/, '.mjs');
    (await import(require('node:url').pathToFileURL(api).href)).register();
  }
  const key = Symbol.for('paxakos.member');
  const module = await import(url);
  const definition = [module.member, module.default?.member, module.default].find((each) => each?.[key]);
  return { definition, program: definition[key] };
}`;

/** Returns the argument of `moduleLoader`, and the flags that the thread needs. */
export function moduleSettings(url: string | undefined): {
  readonly memberModule: object | undefined;
  readonly moduleFlags: readonly string[];
} {
  const flags = /\.[cm]?tsx?$/.test(url ?? '') ? processFlags() : [];
  const tsx = flags.map((flag) => flag.replace(/^--?[a-z-]+=/, '')).find((value) => /(^|\/)tsx(\/|$)/.test(value));
  const isFile = tsx !== undefined && (tsx.startsWith('file:') || isAbsolute(tsx));
  return {
    memberModule: url === undefined ? undefined : { url, tsxFrom: isFile ? tsx : tsx && join(process.cwd(), 'x') },
    moduleFlags: flags.filter((flag) => /^--experimental-(strip|transform)-types$/.test(flag)),
  };
}
