import type { CoordNum } from '../contracts/index.ts';
import { sameCoordNum } from './coord-num.ts';
import type { SharedState } from './shared-state.ts';

/**
 * Bids for leadership at a random time after a restart, unless another node leads by then. The bid completes any round in which this node
 * has accepted an entry but has not seen a commit. Without the bid, entries that were acknowledged before the restart would be missing from
 * the state until the next append (H8, H42).
 */
export class RestartRecovery {
  readonly #shared: SharedState;
  #at = Number.POSITIVE_INFINITY;
  #greatest: CoordNum | undefined;

  constructor(shared: SharedState) {
    this.#shared = shared;
  }

  /** Schedules a bid after a random delay, so that not all nodes bid at the same time. */
  arm(): void {
    const { acceptor, now, settings, window } = this.#shared;
    if (!this.#needed) return;
    const { attemptMs, retransmitMs } = settings.tuning;
    const alone = window.latest?.members.length === 1;
    this.#greatest = acceptor.greatest;
    this.#at = alone ? now : now + retransmitMs + settings.random() * attemptMs;
  }

  get #needed(): boolean {
    const { acceptor, learner, participation } = this.#shared;
    return participation.type !== 'passive' && acceptor.accepted.some(({ round }) => round > learner.committed);
  }

  /** Returns true if this node should bid for leadership now. In that case, schedules another bid, because this one may fail. */
  due(): boolean {
    if (this.#at === Number.POSITIVE_INFINITY) return false;
    const { acceptor, now, effects, self } = this.#shared;
    if (now < this.#at) {
      effects.wakeAt(this.#at);
      return false;
    }
    this.#at = Number.POSITIVE_INFINITY;
    const unled = acceptor.greatest?.node === self.id || sameCoordNum(acceptor.greatest, this.#greatest);
    if (!unled || !this.#needed) return false;
    this.arm();
    this.#at = Math.max(this.#at, now + this.#shared.settings.tuning.attemptMs);
    effects.wakeAt(this.#at);
    return true;
  }

  privateFields(): object {
    return { '#at': this.#at, '#greatest': this.#greatest };
  }
}
