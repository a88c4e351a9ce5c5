import type { NodeId, NodeInfo, PaxakosNode } from '@paxakos/core/contracts';

/** The maximum number of other nodes to remember. */
const othersMax = 64;

/**
 * The nodes from which this node may request a snapshot: current and former members, the leader, the senders of messages, and the
 * nodes that these messages mention.
 */
export class KnownPeers {
  readonly #node: PaxakosNode;
  readonly #others = new Map<NodeId, NodeInfo>();
  #members: readonly NodeInfo[] = [];

  constructor(node: PaxakosNode) {
    this.#node = node;
  }

  /** Remembers a node. If there are too many nodes, forgets the one that was mentioned least recently. */
  add(info: NodeInfo): void {
    if (info.id === this.#node.id) return;
    this.#others.delete(info.id);
    this.#others.set(info.id, info);
    if (this.#others.size > othersMax) this.#others.delete(this.#others.keys().next().value as NodeId);
  }

  /** Remembers the current members, because a member that is removed later may still be able to serve a snapshot. */
  addMembers(): void {
    const { all } = this.#node.members;
    if (this.#members === all) return;
    this.#members = all;
    for (const member of all) this.add(member);
  }

  all(): readonly NodeInfo[] {
    const all = new Map<NodeId, NodeInfo>(this.#others);
    const { id: self, leader, members } = this.#node;
    if (leader !== undefined && !all.has(leader)) all.set(leader, { id: leader });
    // Prefer a member's address in the log, because an address from a message may be outdated. If the log has no address for the member, keep the one
    // from the message.
    for (const member of members.all)
      if (member.address !== undefined || !all.has(member.id)) all.set(member.id, member);
    all.delete(self);
    return [...all.values()];
  }
}
