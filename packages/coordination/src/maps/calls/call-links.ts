import type { CallCondition, CallOperation, MapCall } from '../../state/entries/map-entry.ts';

/** The condition of a call that has read the change of an earlier call, which had not committed yet. */
export interface PendingCondition extends CallCondition {
  readonly change?: CallOperation;
}

export const isFollower = ({ conditions }: MapCall): boolean =>
  conditions.some(({ change }: PendingCondition) => change !== undefined);

/**
 * Returns the calls of one batch, with each pending condition linked to the call that has its change. If the batch lacks that call, the
 * follower cannot commit, and `undefined` takes its place.
 */
export function linked(calls: readonly MapCall[]): readonly (MapCall | undefined)[] {
  const indexes = new Map<CallOperation, number>();
  let at = 0;
  return calls.map((call) => {
    const conditions: CallCondition[] = [];
    for (const condition of call.conditions) {
      const { map, key, version, change }: PendingCondition = condition;
      const index = change && indexes.get(change);
      if (change !== undefined && index === undefined) return undefined;
      conditions.push(index === undefined ? condition : { map, key, version, follows: at - index });
    }
    for (const operation of call.operations) indexes.set(operation, at);
    at += 1;
    return { ...call, conditions };
  });
}
