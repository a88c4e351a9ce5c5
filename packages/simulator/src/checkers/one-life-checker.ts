// One life: if two lives of one incarnation run at the same time, only one of them votes (P15).
import { type IncarnationId, StorageError } from '@paxakos/core/contracts';
import type { Life } from '../engine/life.ts';
import type { Checker, Observation, ReportViolation } from '../observe/observation.ts';
import { isVote } from './participation-checker.ts';

export class OneLifeChecker implements Checker {
  readonly name = 'one life';
  readonly #reportViolation: ReportViolation;
  readonly #voters = new Map<IncarnationId, Life>();
  /** The lives that have halted permanently, and answer no challenge. To the other nodes, a process on a copy of such a disk looks like a restart. */
  readonly #failed = new Set<Life>();
  /** The lives that have promised or accepted. A life that has only abstained or rejected may halt in favour of its copy. */
  readonly #bound = new Set<Life>();

  constructor(reportViolation: ReportViolation) {
    this.#reportViolation = reportViolation;
  }

  see(observation: Observation): void {
    if (
      observation.type === 'event' &&
      observation.event.type === 'failure' &&
      (observation.event.error instanceof StorageError || !this.#bound.has(observation.life))
    )
      this.#failed.add(observation.life);
    if (observation.type !== 'sent' || !isVote(observation.message)) return;
    const { life, message } = observation;
    if (message.type !== 'abstention' && message.type !== 'rejection') this.#bound.add(life);
    const before = this.#voters.get(message.incarnation);
    this.#voters.set(message.incarnation, life);
    if (before !== life && before?.node === life.node && before.isAlive && !this.#failed.has(before))
      this.#reportViolation(`two lives of ${life.node} vote as incarnation ${message.incarnation} (P15)`);
  }
}
