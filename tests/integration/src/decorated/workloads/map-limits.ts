// Limits of the maps: each change takes effect once, for the whole cluster. Values of several sizes
// make pages split and merge, so the comparison of the states covers them.
import assert from 'node:assert/strict';
import type { ClusterMap, MapLimitCalls } from '@paxakos/coordination';
import { type DecoratedState, tablesOf } from '../decorated-state.ts';
import type { Participant, Workload, WorkloadRun } from '../workload.ts';
import { impatience, isWithoutEffect, outcomeOf, repeat } from './steps.ts';

class MapLimits implements WorkloadRun {
  /** Each call sets a limit that no other one sets. These are the limits that may take effect, and those that have, in their order. */
  readonly #open = new Set<number>();
  readonly #applied = [65_536, 1_048_576];
  #last = 65_536;

  run(participant: Participant): Promise<void> {
    const { isHealed, random } = participant.context;
    return repeat(participant, 2_500, () =>
      isHealed() || random.chance(0.25) ? this.#setLimit(participant) : this.#changeKey(participant),
    );
  }

  checkState(state: DecoratedState): void {
    const { keysMax } = tablesOf(state).maps.room.usage;
    if (this.#applied.includes(keysMax)) return;
    assert(this.#open.delete(keysMax), `limits: no open call sets ${keysMax}`);
    this.#applied.push(keysMax);
  }

  async #changeKey({ apis, context: { random } }: Participant): Promise<boolean> {
    const map = apis.maps['sized'] as ClusterMap;
    const key = `key ${random.below(10)}`;
    const value = 'x'.repeat(random.pick([10, 900, 1_500]));
    return 'value' in (await outcomeOf<unknown>(random.chance(0.3) ? map.delete(key) : map.set(key, value)));
  }

  async #setLimit(participant: Participant): Promise<boolean> {
    this.#last += 1;
    const keysMax = this.#last;
    this.#open.add(keysMax);
    const known = this.#applied.length;
    const calls = participant.apis.maps as unknown as MapLimitCalls;
    const outcome = await outcomeOf(calls.setLimits({ keysMax }, impatience(participant, 500)));
    if ('error' in outcome) {
      const { error } = outcome;
      assert(!isWithoutEffect(error) || this.#open.delete(keysMax), `${keysMax} was set, despite ${String(error)}`);
      return false;
    }
    // Two changes can share an entry, so that no state shows the first one.
    const place = this.#applied.indexOf(outcome.value.keysMax);
    const earliest = Math.max(known, this.#applied.indexOf(keysMax));
    assert(place >= earliest, `the call that sets ${keysMax} returns the earlier limit ${outcome.value.keysMax}`);
    participant.context.count('the limits of the maps change');
    return true;
  }
}

/** Raises the limit of keys, and changes ten keys. */
export const mapLimits: Workload = {
  name: 'map limits',
  maps: ['sized'],
  branches: ['the limits of the maps change'],
  create: () => new MapLimits(),
};
