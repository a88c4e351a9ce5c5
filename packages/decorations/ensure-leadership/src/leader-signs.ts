import type { CoordNum, NodeId, RoundNum } from '@paxakos/core/contracts';
import type { Directive, NodeView } from './detector-terms.ts';
import { bidsMax, cycleMs, electionMs, longAgo, patienceMin } from './detector-times.ts';

const isSame = (a: CoordNum, b: CoordNum | undefined): boolean => a.counter === b?.counter && a.node === b.node;

/** Records the recent messages of leaders and candidates. They show the failure detector that a leader works, or that an election is in progress. */
export class LeaderSigns {
  /** The time of the last commit, or of the last heartbeat of a leader that is not stuck. */
  aliveAt: number = longAgo;
  /** The time of the leader's last message, even if that message shows no progress. Such a message still renews the leader's master lease. */
  heardAt: number = longAgo;
  readonly #node: NodeView;
  /** The leader's first proposal since its last commit. If it stays uncommitted for too long, the leader counts as stuck. */
  #open: { readonly number: CoordNum; readonly round: RoundNum; readonly at: number } | undefined;
  #patience = patienceMin;
  /** The last bid of another node. */
  #bid: CoordNum | undefined;
  /** The time of the last bid that made this node postpone its own, and the number of consecutive bids. */
  #bidAt = longAgo;
  #bids = 0;
  #hasBidFailed = false;

  constructor(node: NodeView) {
    this.#node = node;
  }

  /** The other node that has bid last. */
  get candidate(): NodeId | undefined {
    return this.#bid?.node;
  }

  /** The time until which the last candidate may still win. */
  get electingUntil(): number {
    return this.#hasBidFailed ? longAgo : this.#bidAt + electionMs(this.#node);
  }

  note({ at, kind, number, rounds }: Directive): void {
    const node = this.#node;
    if (kind === 'prepare') {
      if (!isSame(number, this.#bid)) this.#noteBid(at);
      this.#bid = number;
      return;
    }
    // Ignore a message from a former leader. A former leader that hears only a minority may not know that it has been replaced.
    if (number.node !== node.leader) return;
    this.heardAt = at;
    const open = this.#open;
    if (open !== undefined) {
      const isCommitted = kind === 'commit' || node.committed >= open.round;
      if (isCommitted || !isSame(number, open.number)) {
        this.#patience = isCommitted ? patienceMin : this.#patience * 2;
        this.#open = undefined;
      } else if (kind === 'accept' || at > open.at + Math.max(node.intervalMs, node.commitMs) * this.#patience) return;
    }
    if (kind === 'accept') this.#open = { number, round: rounds.from, at };
    else this.noteAlive(at);
  }

  noteAlive(at: number): void {
    this.aliveAt = at;
    this.#bidAt = longAgo;
  }

  /** Records that a member had no bid when it answered a question from the time `askedAt`. An earlier bid of that member can no longer win. */
  noteIdle(member: NodeId, askedAt: number): void {
    if (member === this.#bid?.node && askedAt >= this.#bidAt) this.#hasBidFailed = true;
  }

  #noteBid(at: number): void {
    const ms = electionMs(this.#node);
    if (at > this.#bidAt + ms + Math.max(ms, cycleMs(this.#node))) this.#bids = 0;
    this.#bids += 1;
    if (this.#bids > bidsMax) return;
    this.#bidAt = at;
    this.#hasBidFailed = false;
  }
}
