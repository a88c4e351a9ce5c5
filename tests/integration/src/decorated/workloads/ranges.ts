// Ranges: a range is in order, and shows the map at one moment during its call. A delete by prefix leaves none of the earlier keys with
// that prefix, and deletes no other key.
import assert from 'node:assert/strict';
import type { ClusterMap } from '@paxakos/coordination';
import type { DecoratedState } from '../decorated-state.ts';
import type { Participant, Workload, WorkloadRun } from '../workload.ts';
import { MapHistory, textOf, type Unique } from './map-history.ts';
import { impatience, outcomeOf, repeat } from './steps.ts';

const keys = ['a', 'a/1', 'a/10', 'a/2', 'b'];
const deletedPrefix = 'a/';

class Ranges implements WorkloadRun {
  readonly #history = new MapHistory('ranges');

  run(participant: Participant): Promise<void> {
    const map = this.#history.mapOf(participant) as ClusterMap<Unique>;
    return repeat(participant, 2_500, () => {
      const kind = participant.context.random.below(5);
      if (kind < 2) return this.#fill(participant, map);
      return kind < 4 ? this.#read(participant, map) : this.#delete(participant, map);
    });
  }

  checkState(state: DecoratedState): void {
    for (const { key, value } of this.#history.update(state))
      assert(value !== undefined || key.startsWith(deletedPrefix), `ranges: ${key} is deleted without its prefix`);
  }

  async #fill({ context }: Participant, map: ClusterMap<Unique>): Promise<boolean> {
    const set = (id: number): Promise<object> => this.#history.write(id, map.set(context.random.pick(keys), { id }));
    const outcomes = await Promise.all([set(this.#history.nextId()), set(this.#history.nextId())]);
    return outcomes.every((outcome) => 'value' in outcome);
  }

  async #read({ context }: Participant, map: ClusterMap<Unique>): Promise<boolean> {
    const history = this.#history;
    const { random } = context;
    const range = {
      prefix: random.pick(['', 'a', 'a/']),
      after: random.pick(['', '', ...keys]),
      limit: 1 + random.below(4),
    };
    const from = history.version;
    const outcome = await outcomeOf(map.entries(range));
    if ('error' in outcome) return false;
    const textAt = (version: number): string => {
      const items = history.itemsAt(version).filter(({ key }) => key.startsWith(range.prefix) && key > range.after);
      return textOf(items.sort((one, other) => (one.key < other.key ? -1 : 1)).slice(0, range.limit));
    };
    const text = textOf(outcome.value);
    const hasHad = history.versionsFrom(from).some((version) => textAt(version) === text);
    assert(hasHad, `${JSON.stringify(range)} returns [${text}], which it has not had since version ${from}`);
    if (outcome.value.length > 1) context.count('a range has several keys');
    return true;
  }

  async #delete(participant: Participant, map: ClusterMap<Unique>): Promise<boolean> {
    const history = this.#history;
    const from = history.version;
    const outcome = await outcomeOf(map.delete({ prefix: deletedPrefix }, impatience(participant, 500)));
    if ('error' in outcome) return false;
    const left = history
      .itemsAt(history.version)
      .filter(({ key, version }) => key.startsWith(deletedPrefix) && version <= from);
    assert(left.length === 0, `a delete by prefix has left [${textOf(left)}]`);
    if (outcome.value > 0) participant.context.count('a prefix is deleted');
    return true;
  }
}

/** Sets five keys, reads them as ranges, and deletes three of them by their prefix. */
export const ranges: Workload = {
  name: 'ranges',
  maps: ['ranges'],
  branches: ['a range has several keys', 'a prefix is deleted'],
  create: () => new Ranges(),
};
