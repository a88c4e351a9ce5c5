import { existsSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { reasonOf } from '@paxakos/core/internal';
import { showText } from '@paxakos/settings';
import { UsageError } from '../command-error.ts';

/** The options `maps` and `codec` of a program that has no member module. */
export interface MapOptions {
  readonly maps: Readonly<Record<string, unknown>>;
  readonly codec?: unknown;
}

const loadMsMax = 60_000;
const remedy = 'write export const maps = { orders: schema } in a JavaScript module that starts nothing';

const isSchema = (value: unknown): boolean => typeof Object(value)['~standard']?.validate === 'function';

/**
 * Loads the module of `--schemas`, and resolves to its schemas and its `codec`. The schemas are taken from the export `maps`. Without that export,
 * each schema that the module or its default export has counts as that of the map with the same name.
 */
export async function loadSchemas(path: string): Promise<MapOptions> {
  const refusal = (problem: string, cause?: unknown): UsageError =>
    new UsageError(`--schemas is ${showText(path)}, which ${problem}`, { cause });
  if (!existsSync(path)) throw refusal('does not exist: correct the path');
  const late = sleep(loadMsMax, undefined, { ref: false }).then(() => Promise.reject(new Error('no end within 60 s')));
  const exported: Record<string, unknown> = await Promise.race([import(pathToFileURL(path).href), late]).catch(
    (cause: unknown) => Promise.reject(refusal(`cannot be loaded (${reasonOf(cause)}): ${remedy}`, cause)),
  );
  // A CommonJS module has its exports in `default`.
  const { default: main, ...named } = exported;
  const exports = { ...(isSchema(main) ? {} : Object(main)), ...named };
  const { maps, codec } = exports;
  const isOption = maps !== undefined && !isSchema(maps);
  const all = Object.entries<unknown>(isOption ? Object(maps) : exports);
  const schemas = all.filter(([, each]) => isSchema(each));
  if (schemas.length === 0) throw refusal(`exports no schemas of maps: ${remedy}`);
  const [wrong] = all.find(([, each]) => isOption && each !== true && !isSchema(each)) ?? [];
  if (wrong !== undefined) throw refusal(`has neither true nor a Standard Schema for ${showText(wrong)}: ${remedy}`);
  return { maps: Object.fromEntries(schemas), ...(codec !== undefined && !isSchema(codec) && { codec }) };
}
