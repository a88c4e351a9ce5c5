import type { DecorationHost, NodeId, NodeInfo, RoundNum } from '@paxakos/core/contracts';
import type { GuardedBids } from '@paxakos/core/internal';
import { realTime } from '@paxakos/core/plugin-kit';

/** A member that stays behind gets entries for at least one in this many of its requests. */
const requestsMax = 64;

/** Passes each commit on to the members that reach the leader through this node. */
export class LogFeed {
  readonly #host: DecorationHost;
  readonly #bids: GuardedBids;
  readonly #readers = new Map<NodeId, { readonly member: NodeInfo; readonly until: number }>();
  /** For each member that is behind: the round that this node had at its first request, and the number of its requests since. */
  readonly #lags = new Map<NodeId, { readonly round: RoundNum; requests: number }>();
  #sent: RoundNum = 0;
  #isDue = false;

  constructor(host: DecorationHost, bids: GuardedBids) {
    this.#host = host;
    this.#bids = bids;
  }

  /** Forwards commits to a member for `forMs` milliseconds. The member has the log up to the round `committed`. */
  add(member: NodeInfo, committed: RoundNum, forMs: number): void {
    const { clock, node } = this.#host;
    if (!node.members.all.some(({ id }) => id === member.id)) return;
    if (this.#readers.size === 0) this.#sent = node.committed;
    // If the member already gets commits from this node, earlier entries may be in flight, so send only the last entry. If the earlier entries were
    // lost, the member sees the gap, and fetches them.
    const from = this.#readers.has(member.id) ? node.committed : committed + 1;
    this.#readers.set(member.id, { member, until: clock.now() + forMs });
    if (committed >= (this.#lags.get(member.id)?.round ?? 0)) this.#lags.delete(member.id);
    if (committed < node.committed && this.#countRequest(member.id)) this.#bids.shareLog(member, from);
  }

  /**
   * Counts a request of a member that is behind, and returns true if the request gets entries (exponential backoff). A member asks many times a
   * second, so the copies would otherwise fill a narrow link over which the member is fetching the log (H83).
   */
  #countRequest(id: NodeId): boolean {
    const lag = this.#lags.getOrInsertComputed(id, () => ({ round: this.#host.node.committed, requests: 0 }));
    lag.requests += 1;
    return Number.isInteger(Math.log2(lag.requests)) || lag.requests % requestsMax === 0;
  }

  /** Sends the new entries at the end of this turn of the event loop. */
  sendSoon(): void {
    if (this.#readers.size === 0 || this.#isDue) return;
    this.#isDue = true;
    realTime.queueMicrotask(() => {
      const { clock, node } = this.#host;
      this.#isDue = false;
      for (const { member, until } of this.#readers.values()) {
        if (clock.now() > until) this.#readers.delete(member.id);
        else if (node.committed > this.#sent) this.#bids.shareLog(member, this.#sent + 1);
      }
      this.#sent = node.committed;
    });
  }
}
