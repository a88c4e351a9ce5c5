import type { SimulationResult } from '@paxakos/simulator';
import { HealingTimes } from '@paxakos/simulator/internal';

/** A campaign ends after this number of failures. */
const failuresMax = 10;

/**
 * Adds up the results in the order of their seeds, regardless of the order in which they arrive. The totals therefore do not depend on the
 * number of threads. Once a failure ends the campaign, the results of later seeds are ignored.
 */
export class Tally {
  readonly coverage: Map<string, number> = new Map();
  readonly failures: SimulationResult[] = [];
  readonly healingTimes: HealingTimes = new HealingTimes();
  runs = 0;
  beyondHealing = 0;
  undecided = 0;
  appends = 0;
  committed = 0;
  events = 0;
  worldMs = 0;
  #next: number;
  readonly #early = new Map<number, SimulationResult>();

  constructor(from: number) {
    this.#next = from;
  }

  /** `true` once there are enough failures to end the campaign. */
  get hasEnough(): boolean {
    return this.failures.length >= failuresMax;
  }

  add(result: SimulationResult): void {
    this.#early.set(result.seed, result);
    for (let next = this.#early.get(this.#next); next !== undefined; next = this.#early.get(this.#next)) {
      this.#early.delete(this.#next);
      this.#next += 1;
      this.#count(next);
    }
  }

  /** Finalises the tally, adding any results still queued behind a seed that never finished. */
  close(): void {
    for (const result of [...this.#early.values()].sort((a, b) => a.seed - b.seed)) this.#count(result);
    this.#early.clear();
  }

  #count(result: SimulationResult): void {
    if (this.hasEnough) return;
    this.runs += 1;
    this.undecided += result.undecided;
    this.appends += result.appends;
    this.committed += result.committed;
    this.events += result.events;
    this.worldMs += result.worldMs;
    for (const [branch, times] of result.coverage) this.coverage.set(branch, (this.coverage.get(branch) ?? 0) + times);
    if (!result.passed) this.failures.push(result);
    else if (result.levelAfterMs === undefined) this.beyondHealing += 1;
    else this.healingTimes.add(result.levelAfterMs);
  }
}
