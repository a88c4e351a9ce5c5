// Quorum: a node reports an entry as committed only if a majority of the round's cluster has durably accepted this entry under
// one coordination number. Each member counts once, under its incarnation in the log (P6, P7).

import type { Entry, RoundNum } from '@paxakos/core/contracts';
import { textOf } from '../observe/describe.ts';
import { type InferredLog, nameOf, sameEntry } from '../observe/inferred-log.ts';
import type { Checker, Observation, ReportViolation } from '../observe/observation.ts';

export class QuorumChecker implements Checker {
  readonly #log: InferredLog;
  readonly #reportViolation: ReportViolation;

  constructor(log: InferredLog, reportViolation: ReportViolation) {
    this.#log = log;
    this.#reportViolation = reportViolation;
  }

  see(observation: Observation): void {
    if (observation.type === 'event' && observation.event.type === 'commit') {
      const { round, number } = observation.event;
      const proposal = this.#log.proposals.get(round)?.get(nameOf(number));
      this.#check(observation.life.node, round, proposal?.entry);
    } else if (observation.type === 'sent') {
      const { life, message } = observation;
      if (message.type === 'entries')
        for (const { round, entry } of message.entries) this.#check(life.node, round, entry);
      if (message.type !== 'commit') return;
      for (let round = message.from; round < message.from + message.ids.length; round += 1)
        this.#check(life.node, round, this.#log.proposals.get(round)?.get(nameOf(message.number))?.entry);
    }
  }

  #check(node: string, round: RoundNum, entry: Entry | undefined): void {
    const chosen = this.#log.chosen.get(round);
    if (chosen !== undefined && entry !== undefined && sameEntry(chosen.entry, entry)) return;
    const accepted = chosen === undefined ? 'no entry has a majority' : `a majority accepted ${textOf(chosen.entry)}`;
    this.#reportViolation(`${node} reports ${textOf(entry)} as committed in round ${round}, but ${accepted}`);
  }
}
