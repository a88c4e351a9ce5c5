// One life: if two processes run at the same time with copies of one storage (two lives of one incarnation), only one of them votes (P15).

import { StorageError } from '@paxakos/core/contracts';
import type { IncarnationId } from '@paxakos/core/internal';
import type { Life } from '../engine/life.ts';
import type { Checker, Observation, ReportViolation } from '../observe/observation.ts';
import { isVote } from './participation-checker.ts';

export class OneLifeChecker implements Checker {
  readonly #reportViolation: ReportViolation;
  readonly #voters = new Map<IncarnationId, Life>();
  /**
   * The processes that have halted permanently, and so no longer answer when a peer checks whether they run. Another process may vote with a copy of
   * such a disk, because to the other nodes, that looks like a restart.
   */
  readonly #failed = new Set<Life>();
  /**
   * The processes that have promised or accepted. A process that has only abstained or rejected may still halt, and let a process with a copy of its
   * disk vote instead.
   */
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
