// Key expiry: a key never expires before its time to live has passed on some clock. Setting it again cancels the expiry, unless the
// call keeps the deadline. After the faults, every key expires whose time to live is not years.
import assert from 'node:assert/strict';
import type { DecoratedState } from '../decorated-state.ts';
import type { Participant, Workload, WorkloadRun } from '../workload.ts';
import { MapHistory } from './map-history.ts';
import { repeat } from './steps.ts';

interface Expiring {
  readonly id: number;
  readonly ttlMs?: number;
  readonly keepTtl?: boolean;
}

/** The time that the readings of the clocks can miss while a node starts or ends, in ms. */
const toleranceMs = 10;
const yearsMs = 3 * 365 * 86_400_000;

class KeyExpiry implements WorkloadRun {
  readonly #history = new MapHistory<Expiring>('expiring');
  /** The time at which each key with a time to live may expire, on the scale of `#fastestMs`. */
  readonly #deadlines = new Map<string, number>();
  /** A time that always advances as much as the fastest clock. Any member may delete a key. */
  #fastestMs = 0;
  #readings = new Map<Participant, number>();

  run(participant: Participant): Promise<void> {
    const history = this.#history;
    const { random } = participant.context;
    this.#readings.set(participant, participant.context.clock.now());
    return repeat(participant, 4_000, async () => {
      const id = history.nextId();
      const timed = random.chance(0.2) ? {} : { ttlMs: random.pick([300, 1_000, 2_000, 2_000, yearsMs]) };
      const options = { ...timed, keepTtl: random.chance(0.3) };
      const setting = history.mapOf(participant).set(`key ${random.below(4)}`, { id, ...options }, options);
      return 'value' in (await history.write(id, setting));
    });
  }

  look(_: Participant, all: readonly Participant[]): void {
    this.#readClocks(all);
  }

  checkState(state: DecoratedState, all: readonly Participant[]): void {
    for (const { key, value } of this.#history.update(state)) {
      this.#readClocks(all);
      if (value === undefined) {
        const leftMs = (this.#deadlines.get(key) ?? Number.POSITIVE_INFINITY) - this.#fastestMs;
        assert(leftMs < toleranceMs, `key expiry: ${key} expires ${leftMs} ms early`);
        all[0]?.context.count('a key expires');
      }
      if (value?.keepTtl === true && this.#deadlines.has(key)) all[0]?.context.count('a key keeps its deadline');
      else if (value?.ttlMs === undefined) this.#deadlines.delete(key);
      else this.#deadlines.set(key, this.#fastestMs + value.ttlMs);
    }
  }

  unmetCondition(): string | undefined {
    const [key] = [...this.#deadlines].find(([, deadline]) => deadline < yearsMs) ?? [];
    return key && `${key} has not expired`;
  }

  #readClocks(all: readonly Participant[]): void {
    const readings = new Map(all.map((participant) => [participant, participant.context.clock.now()]));
    let passedMs = 0;
    for (const [participant, now] of readings)
      passedMs = Math.max(passedMs, now - (this.#readings.get(participant) ?? now));
    this.#fastestMs += passedMs;
    this.#readings = readings;
  }
}

/** Sets four keys, mostly with a time to live. */
export const keyExpiry: Workload = {
  name: 'key expiry',
  maps: ['expiring'],
  branches: ['a key expires', 'a key keeps its deadline'],
  create: () => new KeyExpiry(),
};
