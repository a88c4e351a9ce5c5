import type { AnyLogEntry } from '@paxakos/core/contracts';
import { checkedSchemas, validated } from './entry-schemas.ts';

/**
 * Returns a function for each type, which returns an entry as its schema makes it, or throws an `InvalidError`. A member with a definition
 * uses them instead of the decoration. Applications do not need this function.
 */
export function entryChecks(
  byType: object,
): ReadonlyMap<string, (entry: AnyLogEntry) => AnyLogEntry | Promise<AnyLogEntry>> {
  return new Map(
    [...checkedSchemas(byType)].map(([type, schema]) => [String(type), (entry) => validated(schema, entry)]),
  );
}
