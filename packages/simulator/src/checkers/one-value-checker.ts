// One value: in each round, a coordination number stands for only one entry (P4). This also holds for records that are read from a storage. Each
// number contains the id of one run of a process (a life), and only that run may use the number (H69).
import type { CoordNum, Entry, RoundNum } from '@paxakos/core/contracts';
import type { Life } from '../engine/life.ts';
import { textOf } from '../observe/describe.ts';
import { type InferredLog, nameOf, sameEntry } from '../observe/inferred-log.ts';
import type { Checker, Observation, ReportViolation } from '../observe/observation.ts';

export class OneValueChecker implements Checker {
  readonly #log: InferredLog;
  readonly #reportViolation: ReportViolation;

  constructor(log: InferredLog, reportViolation: ReportViolation) {
    this.#log = log;
    this.#reportViolation = reportViolation;
  }

  see(observation: Observation): void {
    if (observation.type === 'sent') {
      const { life, message } = observation;
      if (message.type === 'prepare') this.#own(life, message.number);
      if (message.type !== 'propose') return;
      this.#own(life, message.number);
      message.entries.forEach((entry, index) => {
        this.#value(life, message.from + index, message.number, entry);
      });
    } else if (observation.type === 'restored') {
      for (const { round, number, entry } of observation.image.accepted)
        this.#value(observation.life, round, number, entry);
    } else if (observation.type === 'written' || observation.type === 'recovered') {
      for (const record of observation.records) {
        if (record.type !== 'accept') continue;
        record.entries.forEach((entry, index) => {
          this.#value(observation.life, record.from + index, record.number, entry);
        });
      }
    }
  }

  #own(life: Life, number: CoordNum): void {
    if (number.node !== life.node || number.life !== life.id)
      this.#reportViolation(`${life.node} uses ${nameOf(number)}, the number of another life (H69)`);
  }

  #value({ node }: Life, round: RoundNum, number: CoordNum, entry: Entry): void {
    const proposal = this.#log.proposal(round, number, entry);
    if (sameEntry(proposal.entry, entry)) return;
    const problem = `stands for ${textOf(proposal.entry)}, but for ${textOf(entry)} on ${node}`;
    this.#reportViolation(`in round ${round}, ${nameOf(number)} ${problem} (P4)`);
  }
}
