import type { NodeId } from '../../contracts/index.ts';
import type { SharedState } from '../state/shared-state.ts';
import { hasAnswers } from '../terms/quorum.ts';
import { Resend } from '../terms/resend.ts';
import type { Fetcher } from './fetcher.ts';

/** Exchanges `progress` messages, so that a node which has missed the last commit learns of it. */
export class Progress {
  readonly #shared: SharedState;
  readonly #fetcher: Fetcher;
  readonly #question = new Resend();

  constructor(shared: SharedState, fetcher: Fetcher) {
    this.#shared = shared;
    this.#fetcher = fetcher;
  }

  /**
   * True if a majority of the voters has sent a message since startup. A sole voter with peers must also hear from one of them, because a peer
   * may know of votes that the storage has lost (H9).
   */
  get hasContact(): boolean {
    const { audience, peers, self, window } = this.#shared;
    const isHeard = (id: NodeId): boolean => id === self.id || peers.get(id)?.heardAt !== undefined;
    const hasPeer = audience.length === 0 || audience.some(({ id }) => isHeard(id));
    return hasPeer && hasAnswers(window.latest?.members ?? [self, ...audience], isHeard);
  }

  /**
   * Asks the other nodes for their progress until a majority has answered. Keeps asking while `isOutside` is true, which means that this node does
   * not vote, or is not a member.
   */
  ask(isOutside: boolean): void {
    const { audience } = this.#shared;
    if (audience.length === 0 || (!isOutside && this.#question.ms > 0 && this.hasContact)) return;
    if (this.#question.take(this.#shared)) this.#fetcher.sendProgress(audience, true);
  }

  /** Sends this leader's progress to each member that is behind and has not advanced for a while, so that the member fetches the missing entries. */
  report(): void {
    const { audience, learner, now, effects, peers, settings } = this.#shared;
    const { retransmitMs } = settings.tuning;
    for (const node of audience) {
      const peer = peers.peerOf(node, now);
      if (peer.committed >= learner.committed) {
        peer.report.reset(retransmitMs);
        peer.behindSince = undefined;
        continue;
      }
      peer.behindSince ??= now;
      const due = Math.max(Math.max(peer.progressedAt, peer.behindSince) + retransmitMs, peer.report.dueAt);
      if (now < due) effects.wakeAt(due);
      else if (peer.report.take(this.#shared)) this.#fetcher.sendProgress([node], true);
    }
  }

  privateFields(): object {
    return [this.#question];
  }
}
