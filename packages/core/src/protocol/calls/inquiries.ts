import type { NodeId, NodeInfo, RoundNum, RoundRange } from '../../contracts/index.ts';
import { type QueuedItem, RangeQueue } from '../collections/range-queue.ts';
import { noQuorum } from '../lead/no-quorum.ts';
import type { SharedState } from '../state/shared-state.ts';
import type { AttemptFailure } from '../terms/effect.ts';
import type { AppendRequest } from '../terms/input.ts';
import { hasAnswers } from '../terms/quorum.ts';

interface Inquiry extends QueuedItem {
  readonly key: number;
  /** The rounds in which the append may be placed. The inquiry asks the members whether the first of these rounds is committed. */
  readonly rounds: RoundRange;
  readonly deadline: number;
  /** The value of the counter `#answers` when the inquiry began. Only later answers count for this inquiry. */
  readonly startedAt: number;
}

/**
 * Handles appends with `leadership: 'check'` on a node that does not lead. Asks the members whether the requested round is committed, and then
 * fails the append with an error that reports the answer.
 */
export class Inquiries {
  readonly #shared: SharedState;
  readonly #inquiries = new Map<number, Inquiry>();
  /** The inquiries, in the order in which they began. An answer from a member counts for all inquiries that began before the answer arrived. */
  readonly #queue = new RangeQueue<Inquiry>();
  #answers = 0;
  /** The sequence number of the last answer from each node. */
  readonly #answeredAt = new Map<NodeId, number>();

  constructor(shared: SharedState) {
    this.#shared = shared;
  }

  start(request: AppendRequest): void {
    const { acceptor, audience, learner, now, effects, self, settings } = this.#shared;
    const round = request.rounds?.from ?? learner.committed + 1;
    const inquiry = {
      key: request.key,
      rounds: { from: round, to: Number.MAX_SAFE_INTEGER },
      deadline: now + settings.tuning.attemptMs,
      startedAt: this.#answers,
      position: 0,
    };
    this.#inquiries.set(inquiry.key, inquiry);
    this.#queue.push(inquiry);
    const number = acceptor.greatest ?? { counter: 0, node: self.id, life: settings.life };
    effects.send(audience, { type: 'inquire', number, round });
    this.check();
  }

  /** Handles the progress that a node has reported. Fails all inquiries about rounds that are committed. */
  answered(sender: NodeInfo, committed: RoundNum): void {
    if (this.#queue.size === 0) return;
    const { learner } = this.#shared;
    this.#answers += 1;
    this.#answeredAt.set(sender.id, this.#answers);
    for (;;) {
      const inquiry = this.#queue.first(committed, 0);
      if (inquiry === undefined) break;
      this.#fail(inquiry, { code: 'converged', effect: 'none', caughtUp: learner.committed >= inquiry.rounds.from });
    }
    this.check();
  }

  abandon(key: number): boolean {
    const inquiry = this.#inquiries.get(key);
    if (inquiry !== undefined) this.#fail(inquiry, { code: 'aborted', effect: 'none' });
    return inquiry !== undefined;
  }

  /** Ends the inquiries that a majority has answered, and those whose deadline has passed. */
  check(): void {
    const { now, effects, self, settings, window } = this.#shared;
    const voters = window.latest?.members ?? settings.initial.members;
    // Only the oldest inquiry needs a check, because it has the most answers and the earliest deadline.
    for (;;) {
      const inquiry = this.#queue.first();
      if (inquiry === undefined) return;
      const answered = this.#answeredSince(inquiry);
      const enough = hasAnswers(voters, (id) => id === self.id || answered.includes(id));
      if (!enough && now < inquiry.deadline) return effects.wakeAt(inquiry.deadline);
      this.#fail(inquiry, enough ? this.#lost() : noQuorum(this.#shared, undefined, undefined, answered));
    }
  }

  /** Returns the nodes that have answered an inquiry. */
  #answeredSince({ startedAt }: Inquiry): readonly NodeId[] {
    return [...this.#answeredAt].filter(([, at]) => at > startedAt).map(([id]) => id);
  }

  #lost(): AttemptFailure {
    const { leader, self } = this.#shared;
    return { code: 'lost', effect: 'none', leader: leader === self.id ? undefined : leader };
  }

  /** Fails all inquiries, because the node is stopping. */
  stop(): void {
    for (const inquiry of this.#inquiries.values()) this.#fail(inquiry, { code: 'shutDown', effect: 'none' });
  }

  #fail(inquiry: Inquiry, failure: AttemptFailure): void {
    this.#shared.effects.fail(inquiry.key, failure);
    this.#inquiries.delete(inquiry.key);
    this.#queue.delete(inquiry);
    if (this.#queue.size > 0) return;
    this.#answeredAt.clear();
    this.#answers = 0;
  }

  privateFields(): object {
    return [this.#inquiries, this.#queue, this.#answers, this.#answeredAt];
  }
}
