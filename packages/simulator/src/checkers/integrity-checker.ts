// Integrity: the log contains only entries that were appended, and contains them unchanged. Each entry takes effect at most once,
// regardless of how often its append was retried. Only an entry with a session ticket may have further copies in the log.
import type { AnyLogEntry, RoundNum } from '@paxakos/core/contracts';
import type { InferredLog } from '../observe/inferred-log.ts';
import type { Checker, Observation, ReportViolation } from '../observe/observation.ts';

export class IntegrityChecker implements Checker {
  readonly #log: InferredLog;
  readonly #reportViolation: ReportViolation;
  readonly #appended = new Map<string, AnyLogEntry>();
  /**
   * Every variant of each entry that a decoration has appended. If a client repeats an append at another member, that member may add other details.
   */
  readonly #offered = new Map<string, AnyLogEntry[]>();
  readonly #rounds = new Map<string, RoundNum>();
  #checked: RoundNum = 0;

  constructor(log: InferredLog, reportViolation: ReportViolation) {
    this.#log = log;
    this.#reportViolation = reportViolation;
  }

  see(observation: Observation): void {
    if (observation.type === 'invoked') {
      const { entry } = observation.operation;
      this.#appended.set(entry.id, entry);
    }
    if (observation.type === 'offered' && !this.#appended.has(observation.entry.id)) {
      const { entry } = observation;
      this.#offered.getOrInsert(entry.id, []).push(entry);
    }
    const { model } = this.#log;
    if (model === undefined) return;
    while (this.#checked < model.applied) {
      this.#checked += 1;
      const entry = model.entries[this.#checked];
      if (entry !== undefined) this.#checkEntry(this.#checked, entry);
    }
  }

  #checkEntry(round: RoundNum, entry: AnyLogEntry): void {
    const appended = this.#appended.get(entry.id);
    const forms = appended === undefined ? this.#offered.get(entry.id) : [appended];
    if (forms === undefined) this.#reportViolation(`round ${round} contains ${entry.id}, which was never appended`);
    else if (!forms.some((form) => sameFields(form, entry)))
      this.#reportViolation(`${entry.id} in round ${round} differs from the entry that was appended`);
    const before = this.#rounds.get(entry.id);
    if (before !== undefined) this.#reportViolation(`${entry.id} is in rounds ${before} and ${round}`);
    this.#rounds.set(entry.id, round);
  }
}

function sameFields(a: AnyLogEntry, b: AnyLogEntry): boolean {
  const sorted = (entry: AnyLogEntry): string =>
    JSON.stringify(Object.entries(entry).sort(([one], [other]) => (one < other ? -1 : 1)));
  return sorted(a) === sorted(b);
}
