import type { NodeInfo } from '@paxakos/core/contracts';
import type { GuardedBids, InternalHost } from '@paxakos/core/internal';
import type { ReadMessage } from './canvass-message.ts';

/** The maximum number of reads in progress for other members. Further requests are dropped, and their senders repeat them. */
const readsMax = 256;

/**
 * Lets a node that reaches no majority read linearizably. The next member on its path to the leader performs a read, and returns the round of that
 * read.
 */
export class ReadProxy {
  readonly #host: InternalHost;
  readonly #bids: GuardedBids;
  readonly #send: (member: NodeInfo, message: ReadMessage) => void;
  /** The requests in progress, so that a repeated one starts no further read. */
  readonly #reads = new Set<string>();
  /**
   * The highest id of a read query so far. It shows whether core is repeating a query, which core does if the first attempt got no majority. Only a
   * repeated query goes to another member.
   */
  #lastQuery = 0;

  constructor(host: InternalHost, bids: GuardedBids, send: (member: NodeInfo, message: ReadMessage) => void) {
    this.#host = host;
    this.#bids = bids;
    this.#send = send;
    bids.onReadQuery((query) => {
      const via = query <= this.#lastQuery ? this.#via : undefined;
      this.#lastQuery = Math.max(this.#lastQuery, query);
      if (via !== undefined) send(via, { type: 'read', id: query, round: 0 });
    });
  }

  get #via(): NodeInfo | undefined {
    const { likelyLeader, node } = this.#host;
    const via = likelyLeader.detour?.[0] ?? node.leader;
    return node.members.all.find(({ id }) => id === via && id !== node.id);
  }

  receive(sender: NodeInfo, { type, id, round }: ReadMessage): void {
    const { node } = this.#host;
    if (type === 'seen' && sender.id === this.#via?.id) this.#bids.answerReadQuery(id, round);
    const key = `${id}/${sender.id}`;
    if (type === 'seen' || this.#reads.has(key) || this.#reads.size >= readsMax) return;
    this.#reads.add(key);
    void node
      .read((_, at) => at, { consistency: 'linearizable' })
      .then(
        (seen) => this.#send(sender, { type: 'seen', id, round: seen }),
        () => {},
      )
      .finally(() => this.#reads.delete(key));
  }
}
