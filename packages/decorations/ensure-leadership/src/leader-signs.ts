import type { CoordNum, DecorationHost, EventOfType, NodeId, PaxakosEvent, RoundNum } from '@paxakos/core/contracts';

/**
 * The number of intervals, or of rounds if these take longer, for which a leader may leave a proposal open. After that, its heartbeats no
 * longer count. The number doubles with each leader that commits nothing, because a large entry takes a long time on a slow network.
 */
const patienceMin = 4;
/** The number of bids in a row that get time to win. Without a limit, a candidate that cannot win would prevent any election. */
const bidsMax = 3;
/** On a fast network, a bid gets a sixth of the interval to win, but at most this many milliseconds: calls wait while a failed one counts. */
const electionMsMax = 500;
const longAgo = Number.NEGATIVE_INFINITY;

const isSame = (a: CoordNum, b: CoordNum | undefined): boolean => a.counter === b?.counter && a.node === b.node;

/** Collects the signs that a leader works, or is about to, from the messages of leaders and candidates. */
export class LeaderSigns {
  /** The time of the last commit, or of the last heartbeat of a leader that is not stuck. */
  aliveAt: number = longAgo;
  readonly #host: DecorationHost;
  readonly #interval: () => number;
  /** The first proposal since the last commit. */
  #open: { readonly number: CoordNum; readonly round: RoundNum; readonly at: number } | undefined;
  #patience = patienceMin;
  #bid: CoordNum | undefined;
  #bidAt = longAgo;
  #bids = 0;
  #hasBidFailed = false;

  constructor(host: DecorationHost, interval: () => number) {
    this.#host = host;
    this.#interval = interval;
  }

  /** The time until which the last candidate may still win. Another bid would only depose it. */
  get electingUntil(): number {
    return this.#hasBidFailed ? longAgo : this.#bidAt + this.#electionMs;
  }

  get #electionMs(): number {
    return Math.max(Math.min(this.#interval() / 6, electionMsMax), this.#host.pace.roundMs * 3);
  }

  note({ at, kind, number, rounds }: EventOfType<PaxakosEvent, 'directive'>): void {
    const { node, pace } = this.#host;
    if (kind === 'prepare') {
      if (!isSame(number, this.#bid)) this.#noteBid(at);
      this.#bid = number;
      return;
    }
    // A leader that hears only a minority may not know of its successor.
    if (number.node !== node.leader) return;
    const open = this.#open;
    if (open !== undefined) {
      const isCommitted = kind === 'commit' || node.committed >= open.round;
      if (isCommitted || !isSame(number, open.number)) {
        this.#patience = isCommitted ? patienceMin : this.#patience * 2;
        this.#open = undefined;
      } else if (kind === 'accept' || at > open.at + Math.max(this.#interval(), pace.roundMs) * this.#patience) return;
    }
    if (kind === 'accept') this.#open = { number, round: rounds.from, at };
    else this.noteAlive(at);
  }

  noteAlive(at: number): void {
    this.aliveAt = at;
    this.#bidAt = longAgo;
  }

  /** Records that a member had no bid when it answered a question from the time `askedAt`. An earlier bid of it can no longer win. */
  noteIdle(member: NodeId, askedAt: number): void {
    if (member === this.#bid?.node && askedAt >= this.#bidAt) this.#hasBidFailed = true;
  }

  #noteBid(at: number): void {
    if (at > this.#bidAt + this.#electionMs + Math.max(this.#electionMs, this.#interval() * 2)) this.#bids = 0;
    this.#bids += 1;
    if (this.#bids > bidsMax) return;
    this.#bidAt = at;
    this.#hasBidFailed = false;
  }
}
