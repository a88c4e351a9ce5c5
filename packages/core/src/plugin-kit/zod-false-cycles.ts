// Zod 4.5 and 4.6 mistake an object that an earlier variant of a union is still checking for a cycle. They then return it half filled, and
// unchecked. The cause is their table of visited objects, so only these two versions get a table that hides the unfinished visits.
import type { Part } from './zod-parts.ts';

const asJson = (_key: string, value: unknown): unknown =>
  value instanceof Map || value instanceof Set ? [...value] : typeof value === 'bigint' ? 0 : value;

/** Returns the parameters for `safeParseAsync` that prevent false cycles. A circular value keeps Zod's table, or its run would never end. */
export function withoutFalseCycles({ _zod }: Part, value: unknown): object {
  if (_zod?.version?.major !== 4 || ![5, 6].includes(_zod.version.minor)) return {};
  try {
    JSON.stringify(value, asJson);
  } catch {
    return {};
  }
  const tables = new Map<Part, object>();
  const table = (visits = new Map<object, Part>()): object => ({
    get: (input: object) => (visits.get(input)?.['issues'] ? visits.get(input) : undefined),
    set: visits.set.bind(visits),
  });
  return { '~memo': { buckets: { get: (part: Part) => tables.get(part) ?? tables.set(part, table()).get(part) } } };
}
