// Key expiry: a key never expires before its time to live has passed on some monotonic clock, although one wall clock is wrong, and
// steps. Setting it again cancels the expiry, unless the
// call keeps the deadline. After the faults, every key expires whose time to live is not years.
import assert from 'node:assert/strict';
import type { DecoratedState } from '../decorated-state.ts';
import type { Participant, Workload, WorkloadRun } from '../workload.ts';
import { MapHistory } from './map-history.ts';
import { repeat } from './steps.ts';
import { wallClocks } from './wall-clocks.ts';

interface Expiring {
  readonly id: number;
  readonly ttlMs?: number;
  readonly keepTtl?: boolean;
}

/** The time that the readings of the clocks can miss while a node starts or ends, in ms. */
const toleranceMs = 10;
const yearsMs = 3 * 365 * 86_400_000;
/** The errors between which the wrong wall clock steps, in ms. */
const wrongsMs = [0, 200, 3_000, -3_000, 120_000, -120_000, 7_200_000];
/** With retries in the run, the clock is at most this far ahead, in ms, so that they become due within the time for the recovery. */
const retriesAheadMsMax = 40_000;

class KeyExpiry implements WorkloadRun {
  readonly #history = new MapHistory<Expiring>('expiring');
  /** The time at which each key with a time to live may expire, on the scale of `#fastestMs`. */
  readonly #deadlines = new Map<string, number>();
  /** A time that always advances as much as the fastest clock. Any member may delete a key. */
  #fastestMs = 0;
  #readings = new Map<Participant, number>();
  #worldMs = 0;
  /** The value of `#fastestMs` at the call of each write. A key ages from its call, which may be long before its commit. */
  readonly #calledAt = new Map<number, number>();
  /** The member with the wrong wall clock, and its error until the faults end. */
  #wrong: { readonly id: string; ms: number; isHealed(): boolean } | undefined;
  /** True once the wrong clock has been that of the only voter. Keys may then expire early. */
  #isMajorityWrong = false;
  /** The workload of schedules makes the clocks wrong itself, and checks its runs against them. */
  readonly #ownsClocks = !wallClocks.isReplaced;

  constructor() {
    const rightMsOf = wallClocks.msOf;
    wallClocks.msOf = (id) => rightMsOf(id) + (id === this.#wrong?.id && !this.#wrong.isHealed() ? this.#wrong.ms : 0);
  }

  run(participant: Participant): Promise<void> {
    const history = this.#history;
    const { random } = participant.context;
    this.#readings.set(participant, participant.context.clock.now());
    return repeat(participant, 4_000, async () => {
      const id = history.nextId();
      this.#calledAt.set(id, this.#fastestMs);
      this.#stepClock(participant);
      const timed = random.chance(0.2) ? {} : { ttlMs: random.pick([300, 1_000, 2_000, 2_000, yearsMs]) };
      const options = { ...timed, keepTtl: random.chance(0.3) };
      const setting = history.mapOf(participant).set(`key ${random.below(4)}`, { id, ...options }, options);
      return 'value' in (await history.write(id, setting));
    });
  }

  #stepClock({ node, context }: Participant): void {
    if (!this.#ownsClocks || node === undefined || !context.random.chance(0.3)) return;
    this.#wrong ??= { id: node.id, ms: 0, isHealed: context.isHealed };
    const ms = context.random.pick(wrongsMs);
    this.#wrong.ms = wallClocks.hasRetries ? Math.min(ms, retriesAheadMsMax) : ms;
    context.count('a wall clock steps');
  }

  look(_: Participant, all: readonly Participant[]): void {
    this.#readClocks(all);
  }

  checkState(state: DecoratedState, all: readonly Participant[]): void {
    for (const { key, value } of this.#history.update(state)) {
      this.#readClocks(all);
      if (value === undefined) {
        const leftMs = (this.#deadlines.get(key) ?? Number.POSITIVE_INFINITY) - this.#fastestMs;
        assert(leftMs < toleranceMs || this.#isMajorityWrong, `key expiry: ${key} expires ${leftMs} ms early`);
        all[0]?.context.count('a key expires');
      }
      if (value?.keepTtl === true && this.#deadlines.has(key)) all[0]?.context.count('a key keeps its deadline');
      else if (value?.ttlMs === undefined) this.#deadlines.delete(key);
      else this.#deadlines.set(key, (this.#calledAt.get(value.id) as number) + value.ttlMs);
    }
  }

  unmetCondition(): string | undefined {
    const [key] = [...this.#deadlines].find(([, deadline]) => deadline < yearsMs) ?? [];
    return key && `${key} has not expired`;
  }

  #readClocks(all: readonly Participant[]): void {
    const readings = new Map(all.map((participant) => [participant, participant.context.clock.now()]));
    const worldMs = all[0]?.context.worldMs() ?? this.#worldMs;
    let passedMs = worldMs - this.#worldMs;
    this.#worldMs = worldMs;
    for (const [participant, now] of readings)
      passedMs = Math.max(passedMs, now - (this.#readings.get(participant) ?? now));
    this.#fastestMs += passedMs;
    this.#readings = readings;
    const isSoleVoter = ({ node }: Participant): boolean =>
      node?.members.all.every(({ id, votes }) => votes === false || id === this.#wrong?.id) === true;
    this.#isMajorityWrong ||= this.#wrong !== undefined && all.some(isSoleVoter);
  }
}

/** Sets four keys, mostly with a time to live. */
export const keyExpiry: Workload = {
  name: 'key expiry',
  maps: ['expiring'],
  branches: ['a key expires', 'a key keeps its deadline', 'a wall clock steps'],
  create: () => new KeyExpiry(),
};
