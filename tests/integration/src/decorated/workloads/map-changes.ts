// Map changes: a change takes effect once, only if its condition is met, and in the order of its process's calls. A linearizable read sees
// every earlier change. A stale read of a client sees at least what this client has seen.
import assert from 'node:assert/strict';
import type { KeyChange, SetOptions } from '@paxakos/coordination';
import { isPaxakosError } from '@paxakos/core';
import type { DecoratedState } from '../decorated-state.ts';
import type { Participant, Workload, WorkloadRun } from '../workload.ts';
import { MapHistory, textOf, type Unique } from './map-history.ts';
import { impatience, outcomeOf, repeat } from './steps.ts';

const keys = ['a/1', 'a/2', 'b/1'];

class MapChanges implements WorkloadRun {
  readonly #history = new MapHistory('registers');
  /** The greatest version that each participant has seen. */
  readonly #seen = new WeakMap<Participant, number>();
  /** Counts the entries with a single call. A process appends them until it knows that all members read batches, and they keep no order. */
  #unbatched = 0;

  run(participant: Participant): Promise<void> {
    const { context, node } = participant;
    node?.on('apply', ({ entry }) => {
      if (entry?.type === 'map/transact') this.#unbatched += 1;
    });
    return repeat(participant, 1_200, async () => {
      const key = context.random.pick(keys);
      const kind = context.random.below(6);
      if (kind < 2) return this.#compareAndSet(participant, key);
      if (kind < 4) return this.#setSeveral(participant, key);
      if (kind < 5) return (await this.#read(participant, key, 'stale')) !== undefined;
      return 'value' in (await outcomeOf(this.#history.mapOf(participant).delete(key)));
    });
  }

  checkState(state: DecoratedState): void {
    this.#history.update(state);
  }

  async #setSeveral(participant: Participant, key: string): Promise<boolean> {
    const unbatched = this.#unbatched;
    const first = this.#set(participant, key, impatience(participant, 500));
    // The second call shares the entry of the first one, or waits behind it.
    if (participant.context.random.chance(0.5)) await this.#read(participant, key, 'stale');
    const [earlier, later] = await Promise.all([first, this.#set(participant, key, {})]);
    if (earlier === undefined || later === undefined) return false;
    assert(earlier < later || this.#unbatched > unbatched, `version ${later} has overtaken version ${earlier}`);
    return true;
  }

  async #compareAndSet(participant: Participant, key: string): Promise<boolean> {
    const { count, random } = participant.context;
    const items = await this.#read(participant, key, random.chance(0.7) ? 'linearizable' : 'stale');
    if (items === undefined) return false;
    const expected = items[0]?.version;
    const version = await this.#set(participant, key, { if: expected, ...impatience(participant, 500) });
    if (version === undefined) return false;
    const found = this.#itemAt(version - 1, key)[0]?.version;
    assert(found === expected, `${key} was set at version ${found}, but the condition was ${expected}`);
    count('a key is set under a condition');
    return true;
  }

  /** Resolves to the version of the change, or to `undefined` if the call has failed. */
  async #set(participant: Participant, key: string, options: SetOptions): Promise<number | undefined> {
    const history = this.#history;
    const [id, from] = [history.nextId(), history.version];
    const outcome = await history.write(id, history.mapOf(participant).set(key, { id }, options));
    if ('value' in outcome) {
      const { version } = outcome.value;
      assert(history.changeOf(id)?.version === version, `value ${id} does not have the version ${version}`);
      this.#see(participant, version);
      return version;
    }
    if (!isPaxakosError(outcome.error, 'PAXAKOS_MAP_CONFLICT')) return undefined;
    const { current } = outcome.error;
    const hasHad = history.versionsFrom(from).some((version) => this.#itemAt(version, key)[0]?.version === current);
    assert(hasHad && current !== options.if, `a conflict names the version ${current} of ${key} without reason`);
    return undefined;
  }

  /** Resolves to the item in a list, to an empty list if the key does not exist, or to `undefined` if the call has failed. */
  async #read(
    participant: Participant,
    key: string,
    consistency: 'linearizable' | 'stale',
  ): Promise<readonly KeyChange<Unique>[] | undefined> {
    const history = this.#history;
    const seen = participant.client && this.#seen.get(participant);
    const from = consistency === 'linearizable' ? history.version : (seen ?? 0);
    const outcome = await outcomeOf(history.mapOf(participant).get(key, { consistency }));
    if ('error' in outcome) return undefined;
    const items = outcome.value === undefined ? [] : [outcome.value];
    const text = textOf(items);
    const at = history.versionsFrom(from).find((version) => textOf(this.#itemAt(version, key)) === text);
    assert(at !== undefined, `a ${consistency} read of ${key} returns [${text}], but must see version ${from}`);
    this.#see(participant, at);
    if (participant.client !== undefined) participant.context.count(`a client reads a key: ${consistency}`);
    return items;
  }

  #itemAt(version: number, key: string): readonly KeyChange<Unique>[] {
    return this.#history.itemsAt(version).filter((item) => item.key === key);
  }

  #see(participant: Participant, version: number): void {
    this.#seen.set(participant, Math.max(version, this.#seen.get(participant) ?? 0));
  }
}

/** Sets, deletes and reads three keys. */
export const mapChanges: Workload = {
  name: 'map changes',
  maps: ['registers'],
  branches: ['a key is set under a condition', 'a client reads a key: linearizable', 'a client reads a key: stale'],
  create: () => new MapChanges(),
};
