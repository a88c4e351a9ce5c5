import type { Clock, IncarnationId, Message, NodeId, Sender } from '../contracts/index.ts';
import { type Replica, supportedAt } from '../protocol/index.ts';

/** Records when this node last heard from the other members. Nothing in the protocol depends on these times. */
export class Contacts {
  readonly #clock: Clock;
  readonly #replica: Replica;
  readonly #heardAt = new Map<NodeId, number>();
  readonly #startedAt: number;
  #ledAt = Number.NEGATIVE_INFINITY;
  /** Called if a member answers a challenge, and so proves that it is running under this incarnation. */
  readonly responseListeners: Set<(node: NodeId, incarnation: IncarnationId) => void> = new Set();

  constructor(clock: Clock, replica: Replica) {
    this.#clock = clock;
    this.#replica = replica;
    this.#startedAt = clock.now();
  }

  /** Records a message after the protocol has handled it. */
  note({ id, cluster }: Sender, message: Message): void {
    const { audience, clusterId, leader } = this.#replica.view;
    if (cluster !== clusterId || !audience.some((member) => member.id === id)) return;
    const now = this.#clock.now();
    if (this.#heardAt.size > 2 * audience.length) this.#forgetFormerMembers();
    this.#heardAt.set(id, now);
    if (id === leader && (message.type === 'commit' || message.type === 'lead')) this.#ledAt = now;
    if (message.type === 'response') for (const listener of this.responseListeners) listener(id, message.incarnation);
  }

  #forgetFormerMembers(): void {
    const { audience } = this.#replica.view;
    for (const id of this.#heardAt.keys()) if (!audience.some((member) => member.id === id)) this.#heardAt.delete(id);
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
    const { mandate, view } = this.#replica;
    const at = mandate === undefined ? this.#ledAt : Math.max(mandate.committedAt, supportedAt(mandate, view));
    return Math.max(0, this.#clock.now() - at);
  }
}
