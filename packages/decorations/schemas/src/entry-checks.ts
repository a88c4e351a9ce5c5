import type { AnyLogEntry } from '@paxakos/core/contracts';
import { checkedSchemas, validated } from './entry-schemas.ts';

/**
 * Returns a validator for each entry type. A validator returns the entry as its schema has transformed it, or throws an `InvalidError`. A member
 * from `defineMember` uses these validators instead of the decoration. Applications do not need this function.
 */
export function entryChecks(
  byType: object,
): ReadonlyMap<string, (entry: AnyLogEntry) => AnyLogEntry | Promise<AnyLogEntry>> {
  return new Map(
    [...checkedSchemas(byType)].map(([type, schema]) => [String(type), (entry) => validated(schema, entry)]),
  );
}
