import type { MapOutcome } from './map-entry.ts';

/** The number of callers to remember. A caller is forgotten once this many others have been active after it. */
const callersMax = 256;
/** The number of outcomes to remember for each caller. Beyond this limit, the oldest transactions count as settled. */
const outcomesMax = 4_096;

/** A caller, as `freeze` returns it: its id, `settled`, and the outcomes keyed by transaction number. */
export type FrozenCaller = readonly [
  caller: string,
  settled: number,
  outcomes: readonly (readonly [number, MapOutcome])[],
];

interface Caller {
  settled: number;
  readonly outcomes: Map<number, MapOutcome>;
}

/** Remembers the outcomes of transactions until their callers have received them, so that a repeated transaction has no effect. */
export class CallerOutcomes {
  /** The least recently active caller comes first. */
  readonly #callers = new Map<string, Caller>();

  constructor(frozen: readonly FrozenCaller[]) {
    for (const [id, settled, outcomes] of frozen) this.#callers.set(id, { settled, outcomes: new Map(outcomes) });
  }

  /** Returns the outcome of a transaction. Calls `run` only the first time the transaction appears. */
  once(id: string, number: number, settled: number, run: () => MapOutcome): MapOutcome {
    const caller = this.#activate(id);
    const known = caller.outcomes.get(number);
    if (known !== undefined) return known;
    if (number <= caller.settled) return { type: 'void' };
    const outcome = run();
    caller.outcomes.set(number, outcome);
    caller.settled = Math.max(caller.settled, settled);
    for (const old of caller.outcomes.keys()) {
      if (caller.outcomes.size > outcomesMax) caller.settled = Math.max(caller.settled, old);
      if (old > caller.settled) break;
      caller.outcomes.delete(old);
    }
    return outcome;
  }

  #activate(id: string): Caller {
    const caller = this.#callers.get(id) ?? { settled: 0, outcomes: new Map() };
    this.#callers.delete(id);
    this.#callers.set(id, caller);
    for (const oldest of this.#callers.keys()) {
      if (this.#callers.size <= callersMax) break;
      this.#callers.delete(oldest);
    }
    return caller;
  }

  freeze(): readonly FrozenCaller[] {
    return Array.from(this.#callers, ([id, { settled, outcomes }]) => [id, settled, [...outcomes]]);
  }
}
