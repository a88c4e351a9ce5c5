import type { Clock, Message, NodeId, RoundNum } from '../../contracts/index.ts';
import type { Protocol } from '../../protocol/index.ts';

/**
 * A peer counts as stranded (in need of a snapshot) once it has lacked the same round for this many milliseconds. This node no longer retains that
 * round, but another member may, so the peer gets this time to fetch it.
 */
const stalledMs = 3_000;

/** A round that a peer lacks, and that this node no longer retains. */
interface Lack {
  readonly round: RoundNum;
  readonly since: number;
  isConfirmed: boolean;
}

/** Tracks which members are stranded: they need a snapshot, because the log entries that they lack are no longer retained. */
export class StrandedMembers {
  readonly #clock: Clock;
  readonly #protocol: Protocol;
  readonly #onFound: (member: NodeId) => void;
  readonly #lacks = new Map<NodeId, Lack>();

  /** `onFound` is called once each time that a peer is found stranded. */
  constructor(clock: Clock, protocol: Protocol, onFound: (member: NodeId) => void) {
    this.#clock = clock;
    this.#protocol = protocol;
    this.#onFound = onFound;
  }

  /** Records how far a peer has got, according to its `progress` message. Ignores other types, because followers send each other only `progress`. */
  note(sender: NodeId, message: Message): void {
    if (message.type !== 'progress') return;
    const { audience, peers } = this.#protocol.view;
    for (const id of this.#lacks.keys()) if (!audience.some((member) => member.id === id)) this.#lacks.delete(id);
    const round = message.committed + 1;
    // Ignores a message that the protocol has dropped because its sender is not a member of this cluster.
    if (peers.get(sender)?.committed !== message.committed || !audience.some(({ id }) => id === sender)) return;
    if (round >= this.#protocol.retained) return void this.#lacks.delete(sender);
    const now = this.#clock.now();
    const lack = this.#lacks.get(sender);
    if (lack?.round !== round) this.#lacks.set(sender, { round, since: now, isConfirmed: false });
    else if (!lack.isConfirmed && now >= lack.since + stalledMs) {
      lack.isConfirmed = true;
      this.#onFound(sender);
    }
  }

  /** Says why the stranded ones among these nodes need a snapshot. Returns `undefined` if none is stranded. */
  describe(ids: readonly NodeId[]): string | undefined {
    const causes = ids.flatMap((id) => {
      const round = this.roundOf(id);
      const name = id === this.#protocol.view.self.id ? 'this node' : id;
      return round === undefined ? [] : `${name} needs a snapshot, because the members no longer retain round ${round}`;
    });
    return causes.length === 0 ? undefined : causes.join('; ');
  }

  /** Returns the first round that a node lacks; `undefined` if the node is not stranded. */
  roundOf(id: NodeId): RoundNum | undefined {
    const { learner, peers, self } = this.#protocol.view;
    if (id === self.id) return this.#protocol.isStranded ? learner.missing : undefined;
    const [lack, peer] = [this.#lacks.get(id), peers.get(id)];
    // An outdated peer has the entry after the reported round, and only cannot apply it.
    return lack?.isConfirmed && !peer?.isOutdated && (peer?.committed ?? 0) < lack.round ? lack.round : undefined;
  }
}
