import { createRequire } from 'node:module';
import { cases } from '@paxakos/testing';

// biome-ignore lint/suspicious/noExplicitAny: each version of Zod has other types
export type Zod = any;

const withMini = (name: string): string[] => [name, `${name}/mini`];

/** The oldest and the newest versions of Zod, and 4.3, which marks parts after their construction. `verify` adds each other minor version. */
export const zodVersions: readonly (readonly [string, Zod])[] = cases(
  ['zod-3.24', 'zod-4.0', 'zod-4.3', ...withMini('zod')],
  [
    'zod-3.25',
    'zod/v3',
    'zod-4.0/mini',
    'zod-4.3/mini',
    ...['zod-4.1', 'zod-4.2', 'zod-4.4', 'zod-4.5', 'zod-4.6'].flatMap(withMini),
  ],
).map((name) => {
  // The versions would otherwise share their configuration, and run each other's code for circular values.
  Reflect.deleteProperty(globalThis, '__zod_globalConfig');
  return [name, createRequire(import.meta.url)(name)];
});
