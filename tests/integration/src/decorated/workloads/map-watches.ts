// Map watches: a watch yields the selected values of one version, and then each later selected change, once and in order. With `after`, it
// yields exactly the later changes. `onReset` gets values that are up to date. After the faults, each watch has yielded the last change.
import assert from 'node:assert/strict';
import type { KeyChange, WatchOptions } from '@paxakos/coordination';
import type { DecoratedState } from '../decorated-state.ts';
import type { Participant, Workload, WorkloadRun } from '../workload.ts';
import { MapHistory, textOf, type Unique } from './map-history.ts';
import { impatience, outcomeOf, pass } from './steps.ts';

interface Watch {
  readonly prefix: string;
  readonly after: number | undefined;
  /** The lowest version at which the watch may have begun. */
  readonly from: number;
  yielded: string;
}

class MapWatches implements WorkloadRun {
  readonly #history = new MapHistory('registers');
  readonly #watches = new WeakMap<Participant, Watch>();

  async run(participant: Participant): Promise<void> {
    const { random, reportViolation, signal } = participant.context;
    const keepWatching = async (): Promise<void> => {
      while (!signal.aborted) {
        await outcomeOf(this.#watch(participant));
        this.#watches.delete(participant);
        await pass(participant, random.between(50, 500));
      }
    };
    keepWatching().catch((error: unknown) => reportViolation(`map watches: ${String(error)}`));
  }

  checkState(state: DecoratedState): void {
    this.#history.update(state);
  }

  unmetCondition(current: readonly Participant[]): string | undefined {
    const behind = current.find((participant) => {
      const watch = this.#watches.get(participant);
      return watch === undefined || !this.#expectations(watch).includes(watch.yielded);
    });
    return behind && `the watch of ${behind.context.id} has not yielded the last change`;
  }

  async #watch(participant: Participant): Promise<void> {
    const { count, random } = participant.context;
    const history = this.#history;
    const prefix = random.pick(['', 'a/', 'a/1']);
    const start = random.pick(['current', 'after', 'reset'] as const);
    const after = start === 'after' ? random.pick(history.versionsFrom(0)) : undefined;
    const watch: Watch = { prefix, after, from: start === 'after' ? 0 : history.version, yielded: '' };
    const add = (changes: readonly KeyChange<Unique>[]): void => {
      watch.yielded += textOf(changes);
      const isRight = this.#expectations(watch).some((expected) => expected.startsWith(watch.yielded));
      assert(isRight, `a watch yields ${JSON.stringify(watch)}, but the changes are ${textOf(history.changes)}`);
    };
    const options: WatchOptions<Unique> = {
      ...impatience(participant, 6_000),
      ...(after !== undefined && { after }),
      ...(start === 'reset' && { onReset: add }),
    };
    this.#watches.set(participant, watch);
    try {
      for await (const change of history.mapOf(participant).watch(prefix === 'a/1' ? prefix : { prefix }, options)) {
        add([change]);
        count(participant.client === undefined ? 'a member watches a change' : 'a client watches a change');
      }
    } catch (error) {
      // The cluster remembers far more changes than a run makes.
      assert((error as Error).name !== 'MapCompactedError', String(error));
      throw error;
    }
  }

  /** Returns everything that the watch must yield, once for each version at which it may have begun. */
  #expectations({ prefix, after, from }: Watch): readonly string[] {
    const history = this.#history;
    return (after === undefined ? history.versionsFrom(from) : [after]).map((start) => {
      const first = after === undefined ? history.itemsAt(start) : [];
      const changes = [...first, ...history.changes.filter(({ version }) => version > start)];
      return textOf(changes.filter(({ key }) => key.startsWith(prefix)));
    });
  }
}

/** Watches the keys that `mapChanges` changes. */
export const mapWatches: Workload = {
  name: 'map watches',
  maps: ['registers'],
  branches: ['a member watches a change', 'a client watches a change'],
  create: () => new MapWatches(),
};
