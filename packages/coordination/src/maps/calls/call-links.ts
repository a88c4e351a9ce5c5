import type { CallCondition, CallOperation, MapCall } from '../../state/entries/map-entry.ts';

/**
 * A condition on a key that an earlier call changes, while that call has not committed yet. `change` is the operation of the earlier call. A call
 * with such a condition is a "follower" of the earlier call.
 */
export interface PendingCondition extends CallCondition {
  readonly change?: CallOperation;
}

export const isFollower = ({ conditions }: MapCall): boolean =>
  conditions.some(({ change }: PendingCondition) => change !== undefined);

/**
 * Returns the calls of one batch, with each pending condition replaced by a reference to the call that makes its change. A follower cannot commit
 * if that call is not in the batch, and is returned as `undefined`.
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
