// Agreement: the committed entry of a round never changes. If two nodes report a committed entry for the same round, both entries
// are identical. No two majorities of a round's voters accept different entries in that round. Once a majority has accepted an
// entry, every proposal for the same round with a greater coordination number contains this entry.
import type { CoordNum, Entry, Message, RoundNum } from '@paxakos/core/contracts';
import { compareCoordNums, type DurableRecord } from '@paxakos/core/internal/protocol';
import { textOf } from '../observe/describe.ts';
import { type InferredLog, nameOf, sameEntry } from '../observe/inferred-log.ts';
import { isMajority } from '../observe/membership-model.ts';
import type { Checker, Observation, ReportViolation } from '../observe/observation.ts';

export class AgreementChecker implements Checker {
  readonly #log: InferredLog;
  readonly #reportViolation: ReportViolation;

  constructor(log: InferredLog, reportViolation: ReportViolation) {
    this.#log = log;
    this.#reportViolation = reportViolation;
  }

  see(observation: Observation): void {
    if (observation.type === 'sent') this.#sent(observation.life.node, observation.message);
    else if (observation.type === 'durable' || observation.type === 'recovered')
      for (const record of observation.records) {
        if (record.type === 'accept') this.#accepted(record);
        else if (record.type === 'entries')
          for (const { round, entry } of record.entries) this.#committed(observation.life.node, round, entry);
      }
    else if (observation.type === 'event' && observation.event.type === 'commit') {
      const { round, number } = observation.event;
      const proposal = this.#log.proposals.get(round)?.get(nameOf(number));
      if (proposal !== undefined) this.#committed(observation.life.node, round, proposal.entry);
    }
  }

  #sent(node: string, message: Message): void {
    if (message.type === 'entries') {
      for (const { round, entry } of message.entries) this.#committed(node, round, entry);
    } else if (message.type === 'propose') {
      message.entries.forEach((entry, index) => {
        this.#proposed(node, message.from + index, message.number, entry);
      });
    }
  }

  #committed(node: string, round: RoundNum, entry: Entry): void {
    const known = this.#log.committed.get(round);
    if (known !== undefined && !sameEntry(known, entry))
      this.#reportViolation(`round ${round} contains ${textOf(known)}, but ${node} reports ${textOf(entry)}`);
  }

  #proposed(node: string, round: RoundNum, number: CoordNum, entry: Entry): void {
    const chosen = this.#log.chosen.get(round);
    if (chosen === undefined || compareCoordNums(number, chosen.number) <= 0 || sameEntry(chosen.entry, entry)) return;
    this.#reportViolation(
      `${node} proposes ${textOf(entry)} in round ${round}, but ${textOf(chosen.entry)} is already chosen`,
    );
  }

  #accepted(record: DurableRecord & { readonly type: 'accept' }): void {
    for (let round = record.from; round < record.from + record.entries.length; round += 1) {
      const chosen = this.#log.chosen.get(round);
      const proposal = this.#log.proposals.get(round)?.get(nameOf(record.number));
      const voters = this.#log.model?.votersOf(round);
      if (chosen === undefined || proposal === undefined || voters === undefined) continue;
      if (chosen === proposal || sameEntry(chosen.entry, proposal.entry)) continue;
      const votes = [...voters.values()].filter((incarnation) => proposal.voters.has(incarnation)).length;
      if (isMajority(votes, voters))
        this.#reportViolation(
          `${textOf(chosen.entry)} and ${textOf(proposal.entry)} are both chosen in round ${round}`,
        );
    }
  }
}
