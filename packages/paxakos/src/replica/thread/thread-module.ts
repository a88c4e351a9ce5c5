// What the member's thread must know to load a member module as its process did.
import { isAbsolute, join } from 'node:path';
import { currentProcessContext, moduleLoads, type ProcessContext } from '../../member/process-context.ts';
import { givenFlags, ownLaunch } from './process-flags.ts';

export interface ThreadModule {
  readonly url: string;
  /** The path from which to resolve tsx. The thread inherits no loaders, so it must register tsx again to load TypeScript. */
  readonly tsxFrom: string | undefined;
  readonly atLoad: ProcessContext;
  /** The thread refuses to load the member if one of its source files was modified after this wall-clock time. */
  readonly unchangedSince: number | undefined;
  /** A copy of the main thread's `require.main`, which a CommonJS module may use to find the folder of the program. */
  readonly mainModule: object | undefined;
}

/**
 * Collects what the member's thread needs to load the module at `url`. `isLate` is true if the application has been running for a while, so that a
 * deployment may have replaced its files.
 */
export function threadModule(url: string, isLate: boolean): ThreadModule {
  const flags = /\.[cm]?tsx?$/.test(url) ? givenFlags(ownLaunch()) : [];
  const tsx = flags.map((flag) => flag.replace(/^--?[a-z-]+=/, '')).find((value) => /(^|\/)tsx(\/|$)/.test(value));
  const isFile = tsx !== undefined && (tsx.startsWith('file:') || isAbsolute(tsx));
  const load = moduleLoads.get(url);
  const main = Reflect.get(process, 'mainModule');
  return {
    url,
    tsxFrom: isFile ? tsx : tsx && join(process.cwd(), 'x'),
    atLoad: load?.context ?? currentProcessContext(),
    unchangedSince: isLate ? load?.startedAt : undefined,
    mainModule: main && { id: main.id, filename: main.filename, path: main.path, paths: main.paths },
  };
}
