import type { CoordNum, RoundNum } from '../../contracts/index.ts';
import type { Fetcher } from '../follow/fetcher.ts';
import type { SharedState } from '../state/shared-state.ts';
import { sameCoordNum } from '../terms/coord-num.ts';

/**
 * Decides when a node must start an election although no append is waiting. In an idle cluster, some rounds would otherwise never be committed:
 * those that were undecided at a restart, and those before the first round of a new set of voters.
 */
export class Recovery {
  readonly #shared: SharedState;
  readonly #fetcher: Fetcher;
  #at = Number.POSITIVE_INFINITY;
  #greatest: CoordNum | undefined;
  /**
   * The last round in which this node had accepted an entry when it restarted. Only uncommitted rounds up to this one justify an election. Later
   * ones do not, because under load some round is always uncommitted, although the leader is healthy.
   */
  #through: RoundNum | undefined;
  #wasUnconfirmed = false;
  /** The last committed round, and the time since which it has not changed. */
  #waiting: { readonly committed: RoundNum; readonly since: number } | undefined;

  constructor(shared: SharedState, fetcher: Fetcher) {
    this.#shared = shared;
    this.#fetcher = fetcher;
  }

  /** Returns true if this node should bid for leadership now. In that case, schedules another bid, because this one may fail. */
  due(): boolean {
    return this.#isDueAfterRestart() || this.#isDueForChange();
  }

  /** Schedules a bid after a restart, at a random time, so that not all nodes bid at once. */
  arm(): void {
    const { acceptor, now, settings, window } = this.#shared;
    this.#through ??= acceptor.last;
    if (!this.#needed) return;
    const { attemptMs, retransmitMs } = settings.tuning;
    const alone = window.latest?.members.length === 1;
    this.#greatest = acceptor.greatest;
    this.#at = alone ? now : now + retransmitMs + settings.random() * attemptMs;
  }

  get #needed(): boolean {
    const { acceptor, learner, participation } = this.#shared;
    const isOpen = (round: RoundNum): boolean => round > learner.committed && round <= (this.#through ?? 0);
    return participation.type !== 'passive' && acceptor.accepted.some(({ round }) => isOpen(round));
  }

  /**
   * Returns true if this node must start an election, because it accepted entries before its restart, has seen no commit for them, and no
   * other node has tried to lead since. Without the election, entries that were acknowledged before the restart would be missing from the
   * state until the next append (H8, H42).
   */
  #isDueAfterRestart(): boolean {
    if (this.#at === Number.POSITIVE_INFINITY) return false;
    const { acceptor, effects, isConfirmed, now, self, settings } = this.#shared;
    // The peers may need some time to reconnect and to confirm this process. After that, wait at least `retransmitMs`, so that this node can first
    // fetch the commits that it has missed.
    if (this.#wasUnconfirmed) this.#at = Math.max(this.#at, now + settings.tuning.retransmitMs);
    this.#wasUnconfirmed = !isConfirmed;
    if (!isConfirmed) return false;
    if (now < this.#at) {
      effects.wakeAt(this.#at);
      return false;
    }
    this.#at = Number.POSITIVE_INFINITY;
    const unled = acceptor.greatest?.node === self.id || sameCoordNum(acceptor.greatest, this.#greatest);
    if (!unled || !this.#needed) return false;
    this.arm();
    this.#at = Math.max(this.#at, now + settings.tuning.attemptMs);
    effects.wakeAt(this.#at);
    return true;
  }

  /**
   * Returns true if this node must bid in order to reach the first round of the latest voters. That is necessary if the leader gave up or was
   * removed before it had filled the earlier rounds with no-ops.
   */
  #isDueForChange(): boolean {
    const { effects, isConfirmed, learner, now, outdated, participation, settings, transferredAt, window } =
      this.#shared;
    const mayBid = isConfirmed && outdated === undefined && !learner.disoriented;
    const isChanging = window.isChanging || (window.latest?.from ?? 0) > learner.committed + 1;
    if (participation.type === 'passive' || !isChanging || !mayBid || this.#fetcher.behind) {
      this.#waiting = undefined;
      return false;
    }
    const { committed } = learner;
    if (this.#waiting?.committed !== committed) this.#waiting = { committed, since: now };
    // A leader steps down after twice `attemptMs` without answers. Wait longer than that, so as not to depose a leader that is still working.
    const waitMs = settings.tuning.attemptMs * 3;
    const dueAt = Math.max(this.#waiting.since, transferredAt) + waitMs;
    const isDue = now >= dueAt;
    if (isDue) this.#waiting = { committed, since: now };
    effects.wakeAt(isDue ? now + waitMs : dueAt);
    return isDue;
  }

  privateFields(): object {
    return [this.#at, this.#greatest, this.#through, this.#wasUnconfirmed, this.#waiting];
  }
}
