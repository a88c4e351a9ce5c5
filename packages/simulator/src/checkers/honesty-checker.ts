// Honesty: if an append fails with `effect: 'none'`, its entry is not in the log. It never appears there unless it is appended
// again (H53). If an entry is appended several times with one ticket, this holds once all of these appends have failed in that way.
// An append reports an expired session only if the log has refused its ticket.
import { textOf } from '../observe/describe.ts';
import type { InferredLog } from '../observe/inferred-log.ts';
import type { Checker, Observation, ReportViolation } from '../observe/observation.ts';

export class HonestyChecker implements Checker {
  readonly #log: InferredLog;
  readonly #reportViolation: ReportViolation;
  /** The ids of the entries whose last append failed with the effect `'none'`. */
  readonly #denied = new Set<string>();
  /** The rounds of committed entries, by entry id. */
  readonly #rounds = new Map<string, number>();
  /**
   * For each entry id, the number of appends that may have an effect: all appends of the entry, except those that have failed with the effect
   * `'none'`.
   */
  readonly #open = new Map<string, number>();
  #checked = 0;

  constructor(log: InferredLog, reportViolation: ReportViolation) {
    this.#log = log;
    this.#reportViolation = reportViolation;
  }

  see(observation: Observation): void {
    const { model } = this.#log;
    while (model !== undefined && this.#checked < model.applied) {
      this.#checked += 1;
      const id = model.entries[this.#checked]?.id;
      if (id === undefined) continue;
      this.#rounds.set(id, this.#checked);
      if (this.#denied.has(id)) this.#reportViolation(`${id} is committed, although its append failed without effect`);
    }
    if (observation.type === 'invoked') {
      const { id } = observation.operation.entry;
      this.#denied.delete(id);
      this.#open.set(id, (this.#open.get(id) ?? 0) + 1);
    }
    if (observation.type !== 'settled' || observation.settled.kind !== 'failed') return;
    const { operation, settled } = observation;
    const { id } = operation.entry;
    if (settled.code === 'PAXAKOS_SESSION_EXPIRED' && !this.#isRefused(id))
      this.#reportViolation(`${id} failed because its session had expired, but the log has not refused its ticket`);
    if (settled.effect !== 'none') return;
    const open = (this.#open.get(id) ?? 1) - 1;
    this.#open.set(id, open);
    if (open > 0) return;
    const round = this.#rounds.get(id) ?? this.#chosenIn(id);
    if (round !== undefined)
      this.#reportViolation(`${id} failed without effect (${settled.code}), but is in round ${round}`);
    if (settled.isFinal) this.#denied.add(id);
  }

  #isRefused(id: string): boolean {
    const skipped = [...(this.#log.model?.skipped.values() ?? [])];
    return skipped.some(
      (copy) => copy.id === id && !['a repeated ticket', 'a ticket out of turn'].includes(copy.reason),
    );
  }

  #chosenIn(id: string): number | undefined {
    for (let round = this.#checked + 1; round <= (this.#log.model?.reach ?? 0); round += 1)
      if (textOf(this.#log.chosen.get(round)?.entry) === id) return round;
    return undefined;
  }
}
