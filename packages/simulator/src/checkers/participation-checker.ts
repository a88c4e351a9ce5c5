// Participation: a vote carries the incarnation of its voter. That incarnation is recorded in the founding or the log, and no other node
// votes under it (P10). A node that has always been passive does not vote.

import type { Message, NodeId } from '@paxakos/core/contracts';
import type { IncarnationId } from '@paxakos/core/internal';
import type { Life } from '../engine/life.ts';
import type { InferredLog } from '../observe/inferred-log.ts';
import type { Checker, Observation, ReportViolation } from '../observe/observation.ts';

type Vote = Extract<Message, { readonly type: 'promise' | 'abstention' | 'acceptance' | 'rejection' | 'support' }>;

export function isVote(message: Message): message is Vote {
  return ['promise', 'abstention', 'acceptance', 'rejection', 'support'].includes(message.type);
}

export class ParticipationChecker implements Checker {
  readonly #log: InferredLog;
  readonly #reportViolation: ReportViolation;
  readonly #owners = new Map<IncarnationId, NodeId>();
  readonly #voters = new WeakSet<Life>();
  readonly #passive = new WeakSet<Life>();

  constructor(log: InferredLog, reportViolation: ReportViolation) {
    this.#log = log;
    this.#reportViolation = reportViolation;
  }

  see(observation: Observation): void {
    if (observation.type === 'event' && observation.event.type === 'activate') {
      // A node that has become passive may still report acceptances from when it was active.
      if (observation.event.participation.type !== 'passive') this.#voters.add(observation.life);
      else if (!this.#voters.has(observation.life)) this.#passive.add(observation.life);
      if (this.#voters.has(observation.life)) this.#passive.delete(observation.life);
    }
    if (observation.type !== 'sent') return;
    const { life, message } = observation;
    if (!isVote(message)) return;
    this.#own(life, message.incarnation);
    if (this.#log.model?.named.has(message.incarnation) !== true)
      this.#reportViolation(`${life.node} votes as ${message.incarnation}, which is not in the log (P10)`);
    if (this.#passive.has(life)) this.#reportViolation(`${life.node} is passive, but sends a ${message.type} (P10)`);
  }

  #own({ node }: Life, incarnation: IncarnationId): void {
    const owner = this.#owners.getOrInsert(incarnation, node);
    if (owner !== node) this.#reportViolation(`${node} votes as ${incarnation}, the incarnation of ${owner} (P10)`);
  }
}
