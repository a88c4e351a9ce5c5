import type { Channel, NodeId, NodeInfo, RetryPolicy } from '@paxakos/core/contracts';
import { type InternalHost, markedVersionOf } from '@paxakos/core/internal';
import { backoff } from '@paxakos/core/plugin-kit';
import { waitUntil } from './wait-until.ts';

/**
 * The messages, each of which is one byte. The leader sends `ask` and `takeOver`. A voter that has caught up answers `ask` with `ready`, or
 * with `preferred` if it considers itself the preferred leader.
 */
const messages = { ask: 1, ready: 2, preferred: 3, takeOver: 4 } as const;

/** Exchanges the messages between a leader and its possible successors, on both sides. */
export class Successors {
  readonly #host: InternalHost;
  readonly #isPreferred: () => boolean;
  readonly #channel: Channel;
  readonly #leaseMs: () => number;
  readonly #retry: RetryPolicy;
  readonly #listeners = new Set<(sender: NodeId, isPreferred: boolean) => void>();
  /** True once `stop()` has been called, so that this node no longer offers to lead. */
  isStopping = false;
  /** The node that should win the current election, while this node hands over or takes over. */
  appointed: NodeId | undefined;

  constructor(host: InternalHost, isPreferred: () => boolean, stepMs: () => number, leaseMs: () => number) {
    this.#leaseMs = leaseMs;
    this.#host = host;
    this.#isPreferred = isPreferred;
    this.#retry = (context) => backoff({ maxMs: stepMs() / 20, elapsedMsMax: stepMs() })(context);
    this.#channel = host.channel('transfer');
    const format = host.format('leadership');
    this.#channel.onMessage((sender, bytes) => {
      if (format.accepts(sender.id, markedVersionOf(bytes))) this.#receive(sender, bytes[0]);
    });
  }

  /** The other voters, according to the last round that may be proposed now. That round has the newest known set of voters. */
  get voters(): readonly NodeInfo[] {
    const { node, openRounds } = this.#host;
    return (
      openRounds()
        .clusters.at(-1)
        ?.members.filter(({ id }) => id !== node.id) ?? []
    );
  }

  /** Resolves to the first of these nodes that is ready to lead; `undefined` if none is ready in time. */
  async find(candidates: readonly NodeInfo[], limitMs: number): Promise<NodeInfo | undefined> {
    let found: NodeInfo | undefined;
    await waitUntil(this.#host, {
      isMet: () => found !== undefined || candidates.length === 0,
      subscribe: (check) =>
        this.#onReady((sender) => {
          found ??= candidates.find(({ id }) => id === sender);
          check();
        }),
      limitMs,
      request: () => this.#send(candidates, messages.ask),
    });
    return found;
  }

  /**
   * Asks the node `preferred` once whether it wants to lead. Resolves to true if it is ready, and considers itself the preferred leader. Otherwise,
   * resolves to false after `limitMs`.
   */
  wantsToLead(preferred: NodeId, limitMs: number): Promise<boolean> {
    let wants = false;
    const answered = waitUntil(this.#host, {
      isMet: () => wants,
      subscribe: (check) =>
        this.#onReady((sender, isPreferred) => {
          wants ||= isPreferred && sender === preferred;
          check();
        }),
      limitMs,
    });
    this.#send(
      this.voters.filter(({ id }) => id === preferred),
      messages.ask,
    );
    return answered;
  }

  /**
   * Makes this node vote only for the appointed successor during a transfer. The successor must wait for the master leases to expire, and
   * the other nodes would use that time to elect a leader themselves.
   */
  reserveVotes(): void {
    this.#host.aroundVoter((next) => ({
      ...next,
      contemplateCandidate: (candidacy) =>
        this.appointed === undefined || this.appointed === candidacy.candidate
          ? next.contemplateCandidate(candidacy)
          : { vote: 'abstain', data: { successor: this.appointed } },
    }));
  }

  /** Tells a node to bid for leadership. */
  appoint(successor: NodeInfo): void {
    this.#send([successor], messages.takeOver);
  }

  #onReady(listener: (sender: NodeId, isPreferred: boolean) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  #receive(sender: NodeInfo, code: number | undefined): void {
    const { leader, participation, status } = this.#host.node;
    if (code === messages.ready || code === messages.preferred)
      for (const listener of this.#listeners) listener(sender.id, code === messages.preferred);
    // Only the leader may appoint its successor.
    if (sender.id !== leader || this.isStopping || participation.type !== 'active') return;
    if (code === messages.takeOver) void this.#takeOver(sender.id);
    else if (code === messages.ask && status === 'following')
      this.#send([sender], this.#isPreferred() ? messages.preferred : messages.ready);
  }

  async #takeOver(former: NodeId): Promise<void> {
    if (this.appointed !== undefined) return;
    const { appendNoop, node } = this.#host;
    this.appointed = node.id;
    // A bid before the end of the master leases would fail, and each failure lengthens the pause before the next bid.
    const isSettled = (): boolean => node.leader !== former;
    const limitMs = this.#leaseMs();
    if (limitMs > 0)
      await waitUntil(this.#host, { isMet: isSettled, subscribe: (check) => node.on('directive', check), limitMs });
    // If a third node has become the leader, another bid would only depose it.
    const retry: RetryPolicy = (context) => (isSettled() ? undefined : this.#retry(context));
    // The error can be ignored: the former leader sees that this node does not lead, and reports the failure.
    if (!isSettled()) await appendNoop({ retry }).catch(() => {});
    this.appointed = undefined;
  }

  #send(receivers: readonly NodeInfo[], code: number): void {
    if (receivers.length > 0) this.#channel.send(receivers, Uint8Array.of(code));
  }
}
