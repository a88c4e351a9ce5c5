import type { NodeInfo, SupportMessage } from '../../contracts/index.ts';
import type { ProtocolView } from '../state/protocol-view.ts';
import type { SharedState } from '../state/shared-state.ts';
import { sameCoordNum } from '../terms/coord-num.ts';
import { valueOfMajority } from '../terms/quorum.ts';
import type { Election } from './election.ts';
import type { Mandate } from './mandate.ts';

/** The number of heartbeats to remember. Answers to earlier ones do not count. */
const beatsMax = 64;

/**
 * Sends the heartbeats of a leader, and counts the answers. A heartbeat asks the voters whether they would still accept a
 * proposal, so it needs no entry and no write.
 */
export class Heartbeat {
  readonly #shared: SharedState;
  readonly #election: Election;

  constructor(shared: SharedState, election: Election) {
    this.#shared = shared;
    this.#election = election;
  }

  /**
   * Sends a heartbeat to these nodes, or to all members. Does nothing if this node does not lead, or if its own voter hook objects.
   */
  send(to: readonly NodeInfo[] | undefined): void {
    const { mandate } = this.#election;
    const { audience, effects, learner, now, settings, writes } = this.#shared;
    // A leader whose disk is stuck can propose nothing, so it sends no heartbeats. They would keep the other nodes from replacing it (H47).
    if (mandate?.established !== true || writes.isStuck(now)) return;
    const { number, support } = mandate;
    if (settings.voter.contemplateProposal(learner.committed + 1, number, settings.entries.noop, true).vote === 'nay')
      return;
    support.beat += 1;
    support.sentAt.set(support.beat, now);
    support.sentAt.delete(support.beat - beatsMax);
    effects.send(to ?? audience, { type: 'lead', number, beat: support.beat });
  }

  supported({ id: voter }: NodeInfo, { beat, data, incarnation, number }: SupportMessage): void {
    const { mandate } = this.#election;
    const { effects, now, settings } = this.#shared;
    if (mandate === undefined || !sameCoordNum(number, mandate.number)) return;
    const requestedAt = mandate.support.sentAt.get(beat);
    if (requestedAt === undefined) return;
    mandate.support.answers.set(voter, { incarnation, value: now });
    if (!settings.votesWanted()) return;
    effects.emit({ type: 'vote', kind: 'support', voter, incarnation, number, round: 0, data, requestedAt });
  }
}

/**
 * Returns the latest time since which a majority of the next round's voters has answered a heartbeat of this leader. Returns minus infinity if no
 * majority has answered yet, and infinity if this node alone is a majority.
 */
export function supportedAt({ support }: Mandate, { incarnation, learner, self, window }: ProtocolView): number {
  const epoch = window.epochOf(learner.committed + 1);
  const own = { incarnation, value: Number.POSITIVE_INFINITY };
  const at = epoch && valueOfMajority(epoch, 'greatest', (id) => (id === self.id ? own : support.answers.get(id)));
  return at ?? Number.NEGATIVE_INFINITY;
}
