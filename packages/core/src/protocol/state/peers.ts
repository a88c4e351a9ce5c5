import type { LifeId, NodeId, NodeInfo, RoundNum, SeenVote } from '../../contracts/index.ts';
import type { IncarnationId } from '../../contracts/numbers.ts';
import { compareCoordNums } from '../terms/coord-num.ts';
import { Resend } from '../terms/resend.ts';

/** The maximum number of nodes in the table. The table grows beyond this only if the cluster has more members. */
const peersMax = 256;

/** This node's information about another node. */
export interface Peer {
  info: NodeInfo;
  /** The time of the last message from the peer; `undefined` if there was none since this node started. */
  heardAt: number | undefined;
  /** The last time that part of a long message to or from the peer arrived. */
  transferredAt: number;
  /** The peer claims to know that every round up to this one is committed. */
  committed: RoundNum;
  /** As far as this node knows, the peer's storage has every entry up to this round. */
  stored: RoundNum;
  /** True if the peer has reported that it does not vote, and that its code cannot apply the entry after `committed`. */
  isOutdated: boolean;
  /** The first round whose entry the peer claims to have. */
  retained: RoundNum;
  /** The time at which the peer last made progress. Initially, the time at which this node first heard of the peer. */
  progressedAt: number;
  /** The time at which the peer fell behind this leader; `undefined` if it is not behind. */
  behindSince: number | undefined;
  /** Schedules the progress messages that this leader sends to the peer while the peer is behind. */
  readonly report: Resend;
  /** The latest vote that this node has received from the current incarnation of the peer. */
  seen: SeenVote | undefined;
  /**
   * The life (run of the process) and the incarnation with which the peer last answered a `challenge` message, and the time of the answer.
   * `undefined` if another life of the peer has sent a message since then, because the peer may have lost its disk when it restarted.
   */
  proven: { readonly life: LifeId; readonly incarnation: IncarnationId; readonly at: number } | undefined;
}

/** The progress of the other nodes, as they reported it. */
export class Peers {
  readonly #peers = new Map<NodeId, Peer>();
  readonly #isMember: (id: NodeId) => boolean;

  /** `isMember` returns true if an id belongs to a known member. A full table evicts only nodes that are not members. */
  constructor(isMember: (id: NodeId) => boolean) {
    this.#isMember = isMember;
  }

  get(id: NodeId): Peer | undefined {
    return this.#peers.get(id);
  }

  all(): IterableIterator<Peer> {
    return this.#peers.values();
  }

  /**
   * Records which life (run of the process) of a node has sent a message. If the node has restarted since it answered a challenge, clears `proven`.
   */
  noteLife(id: NodeId, life: LifeId): void {
    const peer = this.#peers.get(id);
    if (peer?.proven !== undefined && peer.proven.life !== life) peer.proven = undefined;
  }

  /** Records a message from a node. */
  noteMessage(info: NodeInfo, now: number): Peer {
    const peer = this.peerOf(info, now);
    peer.heardAt = now;
    return peer;
  }

  /** Returns a record for a node about which nothing is known. */
  blank(info: NodeInfo, now: number): Peer {
    return {
      info,
      heardAt: undefined,
      transferredAt: Number.NEGATIVE_INFINITY,
      committed: 0,
      stored: 0,
      isOutdated: false,
      retained: 1,
      progressedAt: now,
      behindSince: undefined,
      report: new Resend(),
      seen: undefined,
      proven: undefined,
    };
  }

  /** Returns the record of a node. Creates a new one if needed. */
  peerOf(info: NodeInfo, now: number): Peer {
    let peer = this.#peers.get(info.id);
    if (peer === undefined) {
      peer = this.blank(info, now);
      this.#peers.set(info.id, peer);
      if (this.#peers.size > peersMax) this.#forgetStranger();
    }
    peer.info = info;
    return peer;
  }

  /** Evicts the oldest node that is not a member. The table is limited, because anyone on the bus can invent ids (H81). */
  #forgetStranger(): void {
    for (const id of this.#peers.keys()) {
      if (this.#isMember(id)) continue;
      this.#peers.delete(id);
      return;
    }
  }

  /**
   * Records the progress that a node has reported, and its vote, if there is one. The progress may be lower than before, because
   * the node may have lost its storage.
   */
  noteProgress(info: NodeInfo, committed: RoundNum, vote: SeenVote | undefined, now: number): Peer {
    const peer = this.noteMessage(info, now);
    if (vote !== undefined) this.noteVote(peer, vote);
    if (committed > peer.committed) peer.progressedAt = now;
    peer.committed = committed;
    return peer;
  }

  /** Records a vote of a node, unless a newer one is known. */
  noteVote(peer: Peer, vote: SeenVote): void {
    if (isNews(vote, peer.seen)) peer.seen = vote;
  }

  privateFields(): object {
    return { '#peers': this.#peers };
  }
}

/**
 * Returns true if a vote is newer than the last one: it comes from another incarnation, has a greater number, or concerns a later
 * round.
 */
function isNews(vote: SeenVote, before: SeenVote | undefined): boolean {
  if (before?.incarnation !== vote.incarnation) return true;
  const order = compareCoordNums(vote.number, before.number);
  return order > 0 || (order === 0 && (vote.accepted ?? 0) > (before.accepted ?? 0));
}
