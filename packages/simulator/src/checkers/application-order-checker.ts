// Order of application: a state applies each of the log's application entries once, in round order. It never applies an entry before the entry is
// committed (P12). It skips exactly those entries whose session tickets were used before, have expired, or arrive out of their session's order.
import type { RoundNum } from '@paxakos/core/contracts';
import type { Life } from '../engine/life.ts';
import type { InferredLog } from '../observe/inferred-log.ts';
import type { Checker, Observation, ReportViolation } from '../observe/observation.ts';

export class ApplicationOrderChecker implements Checker {
  readonly #log: InferredLog;
  readonly #reportViolation: ReportViolation;
  /** For each life, the last round that its state includes. A state from a snapshot includes all rounds of the snapshot. */
  readonly #given = new WeakMap<Life, RoundNum>();
  /** For each life, the round of the last `apply` or `install` event. */
  readonly #said = new WeakMap<Life, RoundNum>();

  constructor(log: InferredLog, reportViolation: ReportViolation) {
    this.#log = log;
    this.#reportViolation = reportViolation;
  }

  see(observation: Observation): void {
    if (observation.type === 'restored') this.#given.set(observation.life, observation.image.round);
    else if (observation.type === 'backupGiven') this.#given.set(observation.life, observation.round);
    else if (observation.type === 'applied') this.#applied(observation.life, observation.round, observation.entry.id);
    else if (observation.type === 'event' && observation.event.type === 'install') {
      this.#given.set(observation.life, observation.event.round);
      this.#said.set(observation.life, observation.event.round);
    } else if (observation.type === 'event' && observation.event.type === 'apply') {
      const { life, event } = observation;
      const before = this.#said.get(life);
      if (before !== undefined && event.round !== before + 1)
        this.#reportViolation(`${life.node} applies round ${event.round} after ${before}`);
      this.#said.set(life, event.round);
    }
  }

  #applied(life: Life, round: RoundNum, id: string): void {
    // A restored cluster begins with the state of its backup.
    const before = this.#given.get(life) ?? this.#log.founding?.snapshot?.round ?? 0;
    this.#given.set(life, round);
    if (round <= before) this.#reportViolation(`${life.node} applies round ${round} after ${before}`);
    for (let between = before + 1; between < round; between += 1) {
      const entry = this.#log.committed.get(between);
      if (entry === undefined || (entry.kind === 'application' && this.#log.model?.skipped.has(between) !== true))
        this.#reportViolation(`${life.node} applies round ${round} after ${before}, and skips ${between}`);
    }
    const reason = this.#log.model?.skipped.get(round)?.reason;
    if (reason !== undefined) this.#reportViolation(`${life.node} applies ${id} in round ${round} under ${reason}`);
    const entry = this.#log.committed.get(round);
    if (entry === undefined || new TextDecoder().decode(entry.id) !== id)
      this.#reportViolation(`${life.node} applies ${id} in round ${round}, but that entry is not committed there`);
  }
}
