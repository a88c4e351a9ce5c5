// Mandate: a node proposes in a round only after a majority of that round's voters has promised the proposal's coordination number (P5). A node never
// proposes in a round before the log has determined the voters of that round (P9).
import type { CoordNum, Message, RoundNum } from '@paxakos/core/contracts';
import type { IncarnationId } from '@paxakos/core/internal';
import type { Life } from '../engine/life.ts';
import { type InferredLog, nameOf } from '../observe/inferred-log.ts';
import { isMajority } from '../observe/membership-model.ts';
import type { Checker, Observation, ReportViolation } from '../observe/observation.ts';

interface Coverage {
  readonly incarnation: IncarnationId;
  readonly from: RoundNum;
  readonly through: RoundNum;
}

export class MandateChecker implements Checker {
  readonly #log: InferredLog;
  readonly #reportViolation: ReportViolation;
  readonly #promises = new Map<string, Coverage[]>();
  readonly #proposed = new Set<string>();

  constructor(log: InferredLog, reportViolation: ReportViolation) {
    this.#log = log;
    this.#reportViolation = reportViolation;
  }

  see(observation: Observation): void {
    if (observation.type === 'sent') this.#sent(observation.life, observation.message);
    else if (observation.type === 'durable') {
      const { life, records } = observation;
      const incarnation = this.#log.incarnationOf(life);
      for (const record of records) {
        // A node's promise to itself is stored but never sent. Accepting a proposal under its own number also counts as a promise.
        const isPromise = record.type === 'promise' || record.type === 'accept';
        if (incarnation !== undefined && isPromise && record.number.life === life.id)
          this.#cover(record.number, incarnation, 1, Number.MAX_SAFE_INTEGER);
      }
    }
  }

  #cover(number: CoordNum, incarnation: IncarnationId, from: RoundNum, through: RoundNum): void {
    const name = nameOf(number);
    this.#promises.getOrInsert(name, []).push({ incarnation, from, through });
  }

  #sent(life: Life, message: Message): void {
    if (message.type === 'promise') this.#cover(message.number, message.incarnation, message.from, message.through);
    if (message.type !== 'propose') return;
    const name = nameOf(message.number);
    for (let round = message.from; round < message.from + message.entries.length; round += 1) {
      const key = `${round} ${name}`;
      if (this.#proposed.has(key)) continue;
      this.#proposed.add(key);
      this.#check(life, round, name);
    }
  }

  #check({ node }: Life, round: RoundNum, name: string): void {
    const voters = this.#log.model?.votersOf(round);
    if (voters === undefined) {
      const reach = this.#log.model?.reach ?? 0;
      this.#reportViolation(`${node} proposes in round ${round}, beyond the window, which ends at ${reach} (P9)`);
      return;
    }
    const promised = new Set<IncarnationId>();
    for (const { incarnation, from, through } of this.#promises.get(name) ?? [])
      if (from <= round && round <= through) promised.add(incarnation);
    const votes = [...voters.values()].filter((incarnation) => promised.has(incarnation)).length;
    if (!isMajority(votes, voters))
      this.#reportViolation(
        `${node} proposes in round ${round} under ${name} with promises from ${votes} of ${voters.size} voters (P5)`,
      );
  }
}
