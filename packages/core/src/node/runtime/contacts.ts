import type { Clock, CommunicatorTrouble, Message, NodeId, RoundNum, Sender } from '../../contracts/index.ts';
import type { IncarnationId } from '../../contracts/numbers.ts';
import { dropOldest } from '../../protocol/collections/fifo.ts';
import type { Protocol } from '../../protocol/index.ts';
import { supportedAt } from '../../protocol/lead/heartbeat.ts';

/** The reason why the messages of a member, or of the whole bus, do not reach the protocol. */
export interface Obstacle {
  /** True if messages arrive and are refused. */
  readonly isRefusal: boolean;
  readonly reason: string;
}

const noFounder: Obstacle = {
  isRefusal: true,
  reason:
    'the peer asks to join a running cluster: add its own id to its members option, and leave its starting option out',
};

/** A member counts as running for this many milliseconds after its last message. Even a member that is still joining sends one every 2 s. */
const runningMs = 5_000;

/** The maximum number of nodes in `#askedAt`, because anyone on the bus can invent ids (H81). */
const askersMax = 64;

/** Records when this node last heard from the other members, and what keeps it from hearing them. Nothing in the protocol depends on these times. */
export class Contacts {
  readonly #clock: Clock;
  readonly #protocol: Protocol;
  readonly #heardAt = new Map<NodeId, number>();
  /** The time of the last message from each node that has not joined the cluster yet, or that waits to be added. */
  readonly #askedAt = new Map<NodeId, number>();
  /** The last `rejoin` request of each member, until that member answers under another incarnation. */
  readonly #rejoins = new Map<NodeId, { readonly incarnation: IncarnationId; readonly at: number }>();
  /** The last known reason why each member cannot be heard. The key `undefined` stands for the whole bus. */
  readonly #obstacles = new Map<NodeId | undefined, Obstacle>();
  readonly #startedAt: number;
  /** Set if a member has reported that its log does not list this node: that member, and the last round that it knew to be committed. */
  #unlisted: { readonly by: NodeId; readonly committed: RoundNum } | undefined;
  /** The latest report of a peer on whether its log lists this node, and the last round that the peer knew to be committed. */
  #report = { isListed: false, committed: 0 };
  #ledAt = Number.NEGATIVE_INFINITY;
  /** Called with the messages that answer a probe. A `response` proves that the member is running under its incarnation. */
  readonly answerListeners: Set<(node: NodeId, message: Message) => void> = new Set();

  constructor(clock: Clock, protocol: Protocol) {
    this.#clock = clock;
    this.#protocol = protocol;
    this.#startedAt = clock.now();
  }

  /** Records a message after the protocol has handled it. */
  note({ id, cluster }: Sender, message: Message): void {
    const { audience, clusterId, leader } = this.#protocol.view;
    const isMember = audience.some((member) => member.id === id);
    if (isMember ? cluster === undefined : message.type === 'rejoin' || message.type === 'progress') {
      this.#askedAt.set(id, this.#clock.now());
      dropOldest(this.#askedAt, askersMax);
    }
    if (message.type === 'founded' && cluster === (clusterId ?? cluster) && message.committed >= this.#report.committed)
      this.#report = { isListed: message.receiver !== undefined, committed: message.committed };
    if (!isMember || cluster !== clusterId) return;
    const now = this.#clock.now();
    if (this.#heardAt.size > 4 * audience.length) this.#forgetFormerMembers();
    this.#heardAt.set(id, now);
    if (message.type === 'rejoin') this.#rejoins.set(id, { incarnation: message.incarnation, at: now });
    if (message.type === 'response' && message.incarnation !== this.rejoiningAs(id)) this.#rejoins.delete(id);
    // A message shows that the member can be heard again, but only once the cluster is founded. Before that, the protocol may
    // have refused this message.
    if (clusterId !== undefined) this.#obstacles.delete(id);
    else if (message.type === 'rejoin') this.#obstacles.set(id, noFounder);
    if (message.type === 'founded' && message.committed >= (this.#unlisted?.committed ?? 0))
      this.#unlisted = message.receiver === undefined ? { by: id, committed: message.committed } : undefined;
    if (id === leader && (message.type === 'commit' || message.type === 'lead')) this.#ledAt = now;
    if (message.type === 'response' || message.type === 'progress')
      for (const listener of this.answerListeners) listener(id, message);
  }

  /**
   * A member whose log is ahead of this node's, and no longer lists this node; `undefined` if there is none. This shows that this node was removed,
   * even if it never receives the entry that removed it.
   */
  get unlistedBy(): NodeId | undefined {
    const { by, committed = 0 } = this.#unlisted ?? {};
    return committed > this.#protocol.view.learner.committed ? by : undefined;
  }

  /** True if a peer lists this node as a member, in a part of the log that this node has not applied yet. */
  get isListedAhead(): boolean {
    return this.#report.isListed && this.#report.committed > this.#protocol.view.window.applied;
  }

  noteTrouble({ type, peer, reason }: CommunicatorTrouble): void {
    if (peer !== undefined && !this.#protocol.view.audience.some(({ id }) => id === peer)) return;
    if (type === 'reconnected' && this.#obstacles.get(peer)?.isRefusal === false) this.#obstacles.delete(peer);
    const isRefusal = type === 'refused' && peer !== undefined;
    if (reason !== undefined && (isRefusal || type === 'disconnected'))
      this.#obstacles.set(peer, { isRefusal, reason });
  }

  /** Returns the last known reason why a member is not heard. Without an argument, returns the obstacle of the whole bus. */
  obstacleOf(member?: NodeId): Obstacle | undefined {
    return this.#obstacles.get(member);
  }

  #forgetFormerMembers(): void {
    const { audience } = this.#protocol.view;
    for (const known of [this.#heardAt, this.#obstacles, this.#rejoins])
      for (const id of known.keys())
        if (id !== undefined && !audience.some((member) => member.id === id)) known.delete(id);
  }

  /** Returns true for this node, and for a member that has recently sent a message, even before it has joined the cluster. */
  isRunning(id: NodeId): boolean {
    const since = this.#clock.now() - runningMs;
    const isRecent = (at = Number.NEGATIVE_INFINITY): boolean => at > since;
    return id === this.#protocol.view.self.id || isRecent(this.#heardAt.get(id)) || isRecent(this.#askedAt.get(id));
  }

  /** Returns the incarnation under which a member keeps asking for its vote; `undefined` if it does not ask. */
  rejoiningAs(id: NodeId): IncarnationId | undefined {
    const request = this.#rejoins.get(id);
    return request !== undefined && request.at > this.#clock.now() - runningMs ? request.incarnation : undefined;
  }

  /** Returns the time since the last message from any of these members, or since this node started, in milliseconds. */
  silentMsOf(nodes: readonly NodeId[]): number {
    return (
      this.#clock.now() - Math.max(this.#startedAt, ...nodes.map((id) => this.#heardAt.get(id) ?? this.#startedAt))
    );
  }

  /**
   * The time since the leader last sent a commit or a heartbeat, in milliseconds. On the leader, the time since a majority last answered.
   */
  get leaderSilentMs(): number {
    const { mandate, view } = this.#protocol;
    const at = mandate === undefined ? this.#ledAt : Math.max(mandate.open.committedAt, supportedAt(mandate, view));
    return Math.max(0, this.#clock.now() - at);
  }
}
