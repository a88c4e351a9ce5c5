import type { KeyAddress } from '../entries/key-selection.ts';
import type { CallCondition, CallOutcome, MapCall } from '../entries/map-entry.ts';
import type { TransactionQueue } from './transaction-queue.ts';

/** The table to which the calls apply. */
interface Table {
  readonly queue: TransactionQueue | undefined;
  versionOf(address: KeyAddress): number;
  apply(call: MapCall, rank: number): CallOutcome;
}

/**
 * Applies the calls of one batch. A call may have read what an earlier one writes, before that change had a version. The later call then commits
 * only if the earlier call has committed, and if the key is still as the earlier call has left it (H110).
 */
export function applyChain(calls: readonly (MapCall | 'refused')[], table: Table): readonly CallOutcome[] {
  const outcomes: CallOutcome[] = [];
  /**
   * For each call, the place in the `TransactionQueue` with which it has run. A call that has read the changes of earlier calls inherits the
   * earliest of their places.
   */
  const ranks: number[] = [];
  const apply = (call: MapCall, at: number): CallOutcome => {
    let rank = Number.POSITIVE_INFINITY;
    let conditions: CallCondition[] | undefined;
    for (const [index, condition] of call.conditions.entries()) {
      if (condition.follows === undefined) continue;
      const version = table.versionOf(condition);
      if (!isAsLeft(condition, outcomes[at - condition.follows], version))
        return { type: 'conflict', condition: index, version };
      rank = Math.min(rank, ranks[at - condition.follows] as number);
      conditions ??= [...call.conditions];
      conditions[index] = { map: condition.map, key: condition.key, version };
    }
    ranks[at] = Math.min(rank, table.queue?.placeOf(call.step?.kind === 'turn' ? call.step.place : 0) ?? rank);
    return table.apply(conditions === undefined ? call : { ...call, conditions }, rank);
  };
  for (const call of calls) outcomes.push(call === 'refused' ? { type: call } : apply(call, outcomes.length));
  return outcomes;
}

function isAsLeft(condition: CallCondition, earlier: CallOutcome | undefined, version: number): boolean {
  if (earlier?.type !== 'committed') return false;
  return condition.version === 0 ? version === 0 : version > 0 && version <= earlier.version;
}
