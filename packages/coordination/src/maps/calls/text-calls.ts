import { InvalidError } from '@paxakos/core/contracts';
import { excessOf } from '../../state/entries/change-history.ts';
import { valueBytesMax } from '../../state/entries/is-transaction.ts';
import type { MapCall } from '../../state/entries/map-entry.ts';
import { withTextValue } from '../../state/entries/value-forms.ts';
import { excessiveChanges } from './outcome-errors.ts';

const remedy = 'a value can be up to 1 MiB. Bytes count a third more for a member of 0.11 with formatVersionMax: 9';

/**
 * Resolves to the calls for a member of 0.11 that refuses binary values. If their longer text form exceeds a limit, it rejects with an
 * `InvalidError`, unless `awaitBinary` finds that the cluster stores such values after all. A member that has just started does not know that yet.
 */
export async function storableCalls(
  calls: readonly MapCall[],
  awaitBinary: () => Promise<boolean>,
): Promise<readonly MapCall[]> {
  try {
    return withTextValues(calls);
  } catch (error) {
    if (await awaitBinary()) return calls;
    throw error;
  }
}

function withTextValues(calls: readonly MapCall[]): readonly MapCall[] {
  const converted = calls.map((call) => ({ ...call, operations: call.operations.map(withTextValue) }));
  const operations = converted.flatMap((call) => call.operations);
  const long = operations.find(({ value }) => value !== undefined && value.length > valueBytesMax);
  if (long !== undefined)
    throw new InvalidError(
      `value of ${JSON.stringify(long.key)} in map ${long.map}`,
      undefined,
      remedy,
      'has too many bytes',
    );
  const excess = excessOf(operations);
  if (excess !== undefined) throw excessiveChanges(excess);
  return converted;
}
