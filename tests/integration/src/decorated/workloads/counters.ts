// Counters: an increment never conflicts, takes effect once, and returns its own sum. Each one adds an amount that no other one adds, so
// the difference between two values of the counter names the call.
import assert from 'node:assert/strict';
import type { ClusterMap } from '@paxakos/coordination';
import { jsonCodec } from '@paxakos/core';
import { type DecoratedState, tablesOf } from '../decorated-state.ts';
import type { Participant, Workload, WorkloadRun } from '../workload.ts';
import { impatience, isWithoutEffect, outcomeOf, repeat } from './steps.ts';

class Counters implements WorkloadRun {
  /** The amounts that may still take effect. */
  readonly #open = new Set<number>();
  /** The sum after each amount that has taken effect. */
  readonly #sums = new Map<number, number>();
  #amounts = 0;
  #sum = 0;
  #version = 0;

  run(participant: Participant): Promise<void> {
    return repeat(participant, 2_500, () => this.#increment(participant));
  }

  checkState(state: DecoratedState): void {
    for (const { map, value, version } of tablesOf(state).maps.rememberedAfter(this.#version)) {
      this.#version = version;
      if (map !== 'counters') continue;
      const sum = (value && jsonCodec.decode(value)) as number;
      const amount = sum - this.#sum;
      assert(this.#open.delete(amount), `counters: version ${version} adds ${amount}, which no open call adds`);
      this.#sums.set(amount, sum);
      this.#sum = sum;
    }
  }

  async #increment(participant: Participant): Promise<boolean> {
    this.#amounts += 1;
    const amount = this.#amounts;
    this.#open.add(amount);
    const counters = participant.apis.maps['counters'] as ClusterMap<number>;
    const outcome = await outcomeOf(counters.increment('k', amount, impatience(participant, 500)));
    if ('error' in outcome) {
      const { error } = outcome;
      assert(error.code !== 'PAXAKOS_MAP_CONFLICT', `the increment by ${amount} conflicts`);
      assert(!isWithoutEffect(error) || this.#open.delete(amount), `${amount} was added, despite ${String(error)}`);
      return false;
    }
    const sum = this.#sums.get(amount);
    assert(outcome.value === sum, `the increment by ${amount} returns ${outcome.value}, but has led to ${sum}`);
    participant.context.count('a counter is incremented');
    return true;
  }
}

/** Increments one key. */
export const counters: Workload = {
  name: 'counters',
  maps: ['counters'],
  branches: ['a counter is incremented'],
  create: () => new Counters(),
};
