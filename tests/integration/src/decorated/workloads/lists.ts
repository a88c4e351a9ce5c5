// Lists: a transaction commits only on the range that the map has directly before its changes, also if it shares an entry with others. A
// live list is one that the map has had between two transactions, and never an earlier one than the list before.
import assert from 'node:assert/strict';
import type { ClusterMap, ClusterMaps, KeyBounds } from '@paxakos/coordination';
import type { DecoratedState } from '../decorated-state.ts';
import type { Participant, Workload, WorkloadRun } from '../workload.ts';
import { MapHistory, type Unique } from './map-history.ts';
import { impatience, outcomeOf, repeat } from './steps.ts';

type List = readonly { readonly key: string; readonly value: Unique | undefined }[];

const keys = ['a/1', 'a/2', 'a/3', 'b/1', 'b/2', 'b/3'];
/** Each transaction first sets this key, which no range has. So its version shows the place of the transaction. */
const mark = 'mark';
const live = { before: mark, reverse: true, limit: 3 };

const textOf = (list: List): string => list.map(({ key, value }) => `${key}=${value?.id}`).join(' ');

class Lists implements WorkloadRun {
  readonly #history = new MapHistory('lists');
  /** The versions of the marks of those transactions that were the first of their entries. */
  readonly #firsts = new Set<number>();
  #acknowledged = 0;

  run(participant: Participant): Promise<void> {
    const { random, reportViolation } = participant.context;
    this.#watch(participant).catch((error: unknown) => reportViolation(String(error)));
    return repeat(participant, 2_500, async () => {
      const all = Array.from({ length: random.pick([1, 1, 3, 5]) }, () => this.#transact(participant));
      return (await Promise.all(all)).every(Boolean);
    });
  }

  checkState(state: DecoratedState): void {
    const [first] = this.#history.update(state);
    if (first !== undefined) this.#firsts.add(first.version);
  }

  async #transact(participant: Participant): Promise<boolean> {
    const { count, random } = participant.context;
    const history = this.#history;
    const ranges = Array.from({ length: random.pick([1, 1, 2]) }, () => ({
      prefix: random.pick(['', 'a/', 'b/']),
      after: random.pick(['', '', 'a/1']),
      before: random.pick([mark, mark, 'b/3']),
      reverse: random.chance(0.5),
      limit: random.pick([1, 2, 9]),
    }));
    const [id, isRead, since] = [history.nextId(), random.chance(0.2), this.#acknowledged];
    const changes = [random.pick(keys), random.pick(keys)].map((key) => ({
      key,
      value: random.chance(0.5) ? { id: history.nextId() } : undefined,
    }));
    const maps = participant.apis.maps as unknown as ClusterMaps<{ lists: Unique }>;
    const running = maps.transaction(
      ({ lists }) => {
        const list = ranges.map((range) => textOf(lists.entries(range))).join(' | ');
        if (isRead) return list;
        lists.set(mark, { id });
        for (const { key, value } of changes)
          if (value === undefined) lists.delete(key);
          else lists.set(key, value);
        return list;
      },
      impatience(participant, 1_000),
    );
    const outcome = await (isRead ? outcomeOf(running) : history.write(id, running));
    if ('error' in outcome) return false;
    const version = history.changeOf(id)?.version;
    const moments = version === undefined ? this.#momentsFrom(since) : [version - 1];
    assert(
      moments.some((moment) => ranges.map((range) => this.#textAt(moment, range)).join(' | ') === outcome.value),
      `lists: a transaction has read [${outcome.value}], which ${JSON.stringify(ranges)} lack at ${moments.join()}`,
    );
    if (version === undefined) return true;
    this.#acknowledged = Math.max(this.#acknowledged, version);
    count(this.#firsts.has(version) ? 'a transaction commits on a range' : 'transactions with ranges share an entry');
    return true;
  }

  async #watch({ apis, context }: Participant): Promise<void> {
    let since = this.#acknowledged;
    const lists = (apis.maps['lists'] as ClusterMap<Unique>).watchEntries({ ...live, signal: context.signal });
    const read = async (): Promise<void> => {
      for await (const list of lists) {
        const moment = this.#momentsFrom(since).find((each) => this.#textAt(each, live) === textOf(list));
        assert(moment !== undefined, `lists: a watch yields [${textOf(list)}], which no moment since ${since} has`);
        if (moment > since) context.count('a live list changes');
        since = moment;
      }
    };
    await outcomeOf(read());
  }

  /** Returns the versions between two transactions. */
  #momentsFrom(since: number): readonly number[] {
    const { changes, version } = this.#history;
    const starts = changes.filter(({ key }) => key === mark).map((change) => change.version - 1);
    return [...starts, version].filter((moment) => moment >= since);
  }

  #textAt(version: number, { prefix = '', after = '', before = mark, reverse, limit }: KeyBounds): string {
    const items = this.#history
      .itemsAt(version)
      .filter(({ key }) => key.startsWith(prefix) && key > after && key < before);
    items.sort((one, other) => (one.key < other.key ? -1 : 1));
    return textOf((reverse ? items.reverse() : items).slice(0, limit));
  }
}

/** Reads ranges of six keys in transactions that change two of them, and watches the last three. */
export const lists: Workload = {
  name: 'lists',
  maps: ['lists'],
  branches: ['a transaction commits on a range', 'transactions with ranges share an entry', 'a live list changes'],
  create: () => new Lists(),
};
