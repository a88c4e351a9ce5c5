// The keys that a change looks at when it is applied. The barrier looks at the same keys beforehand, to find the overdue ones.
import type { KeyAddress } from '../../state/entries/key-selection.ts';
import type { BatchCall } from '../../state/entries/map-batch.ts';
import { jobsMap, type MapCall, type MapOperation } from '../../state/entries/map-entry.ts';
import type { MapTable } from '../../state/table/map-table.ts';

/** No sum of an increment is longer than this. */
const longestSum = new Uint8Array(24);

const isJob = ({ map }: KeyAddress): boolean => map === jobsMap;

export const isOfJobs = ({ conditions, operations, step }: MapCall): boolean =>
  step?.kind !== 'increment' && step?.kind !== 'prefix' && operations.every(isJob) && conditions.every(isJob);

export const hasTtl = ({ operations, step }: MapCall): boolean =>
  (step?.kind === 'increment' && step.ttlMs !== undefined) || operations.some(({ ttlMs }) => ttlMs !== undefined);

/** Returns true for a call that starts a time to live, or whose result depends on a key that may have expired. */
export const mayMeetExpiry = (call: BatchCall): boolean =>
  call !== 'refused' &&
  (call.conditions.length > 0 ||
    call.step?.kind === 'increment' ||
    call.operations.some(({ ttlMs, keepTtl }) => ttlMs !== undefined || keepTtl));

/** Reads each key on which the result of these calls depends. */
export function touchKeys(table: MapTable, calls: readonly MapCall[]): void {
  if (table.lifetimes.size === 0) return;
  for (const { conditions, operations, step } of calls) {
    if (step?.kind === 'increment') table.lifetimeOf(step);
    for (const each of operations) if (each.keepTtl) table.lifetimeOf(each);
    for (const each of conditions) {
      if (each.range === undefined) table.lifetimeOf(each);
      else table.isRangeAsRead(each);
    }
  }
}

/** Returns the map whose own limit may refuse these calls, or else `{}` if the limits of all maps may. */
export function shortageOf(table: MapTable, calls: readonly MapCall[]): { readonly map?: string } | undefined {
  const operations = calls.flatMap(({ operations, step }): readonly MapOperation[] =>
    step?.kind === 'increment' ? [{ map: step.map, key: step.key, value: longestSum }] : operations,
  );
  const excess = table.ownLimits.firstExcess(operations);
  if (excess !== undefined) return operations[excess - 1];
  return table.fitsQuotas(operations) ? undefined : {};
}
