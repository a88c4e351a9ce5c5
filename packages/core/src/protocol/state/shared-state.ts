import type {
  ClusterId,
  CoordNum,
  Founding,
  MemberFact,
  NodeId,
  NodeInfo,
  Participation,
  RoundNum,
  SeenVote,
} from '../../contracts/index.ts';
import type { IncarnationId } from '../../contracts/numbers.ts';
import { clusterIdOf } from '../terms/cluster-id.ts';
import { compareCoordNums, greaterCoordNum } from '../terms/coord-num.ts';
import type { UnknownEntry } from '../terms/input.ts';
import { IdentityConflict } from '../terms/invariant.ts';
import { votesIn } from '../terms/quorum.ts';
import type { ProtocolSettings } from '../terms/settings.ts';
import type { Epoch } from '../terms/snapshot-image.ts';
import { Acceptor } from './acceptor.ts';
import { Addresses } from './addresses.ts';
import { EffectBuffer } from './effect-buffer.ts';
import { Learner } from './learner.ts';
import { Peers } from './peers.ts';
import { Window } from './window.ts';
import { WriteQueue } from './write-queue.ts';

/** The minimum time between two `distrust` events about one peer, in milliseconds. */
const reportMs = 10_000;

/** The maximum size of `#reportedAt` and of `departed`. A full table is cleared. */
const reportedMax = 256;

/** The state that the roles of one protocol instance share. */
export class SharedState {
  readonly settings: ProtocolSettings;
  readonly addresses: Addresses;
  readonly writes: WriteQueue;
  readonly effects: EffectBuffer;
  readonly acceptor: Acceptor = new Acceptor();
  readonly learner: Learner;
  readonly window: Window = new Window();
  readonly peers: Peers = new Peers((id) => this.knows(id));
  incarnation: IncarnationId;
  /** True if this process may vote: a majority has confirmed that it knows of no other running process with this incarnation (rule P15). */
  isConfirmed: boolean;
  /** True once this process has voted since its start. */
  hasVoted = false;
  /** The last round for which the storage had an entry when this process started. */
  lastAtStart: RoundNum = 0;
  /** Incarnations whose votes no longer count, because two processes with copies of one storage have both voted (rule P15). */
  readonly finished: Set<IncarnationId> = new Set();
  /** Until this time, another process may be running under this node's id, so this node must neither receive state nor append. */
  heldBackUntil: number = Number.NEGATIVE_INFINITY;
  /** True if a member has reported that another process answers under this node's id. */
  isOwnerReported = false;
  participation: Participation = { type: 'passive' };
  /** The entry at which this node has stopped applying entries, because its code does not handle the type. */
  outdated: UnknownEntry | undefined;
  /** The other nodes to which this node sends: all members in the log, and former members that still vote in unapplied rounds. */
  audience: readonly NodeInfo[];
  /**
   * The first round whose committed entry the storage may contain. Earlier entries were learned before the log listed this node, or
   * are part of a backup.
   */
  storedFrom: RoundNum = 1;
  /**
   * The last time at which a part of a long message arrived, here or at a peer. A message can take much longer than `attemptMs`,
   * and a node that is receiving one is not dead.
   */
  transferredAt: number = Number.NEGATIVE_INFINITY;
  /** The storage has every entry up to this round, according to the last `checkStored`. */
  stored: RoundNum = 0;
  /** The pending write of `checkStored`. Once the write with this `ticket` is durable, the storage has every entry up to `committed`. */
  #storing: { readonly ticket: number; readonly committed: RoundNum } | undefined;
  /** True once the bus has authenticated the id of a sender. From then on, only nodes that the log lists get entries (rule P14). */
  areIdsProven = false;
  /** For each former member, the last round that it may still fetch. It needs the entries up to that round to learn that it is no longer a voter. */
  readonly departed: Map<NodeId, RoundNum> = new Map();
  /** The new members in entries that are committed but not applied yet (rule P14). */
  readonly named: Set<NodeId> = new Set();
  /** Returns false while part of the log is missing from the storage, and the storage has no snapshot that replaces it. */
  readonly isStorageWhole: () => boolean;
  /** The greatest coordination number under which a node has led, as far as this node knows. */
  #ledUnder: CoordNum | undefined;
  #founding: Founding | undefined;
  #clusterId: ClusterId | undefined;
  readonly #reportedAt = new Map<NodeId, number>();

  constructor(settings: ProtocolSettings, isStorageWhole: () => boolean) {
    this.isStorageWhole = isStorageWhole;
    this.settings = settings;
    this.addresses = new Addresses(settings.initial.members);
    this.writes = new WriteQueue(settings.tuning);
    this.effects = new EffectBuffer(this.addresses, this.writes);
    this.incarnation = settings.incarnation;
    this.isConfirmed = settings.isNewIncarnation;
    this.learner = new Learner(settings.tuning.recentBytesMax, settings.entries.read);
    this.audience = settings.initial.members.filter((member) => member.id !== settings.self.id);
  }

  get self(): NodeInfo {
    return this.settings.self;
  }

  get now(): number {
    return this.effects.now;
  }

  get isHeldBack(): boolean {
    return this.now < this.heldBackUntil && this.participation.type === 'passive';
  }

  /** True if another process owns the id of this node, and still answers (rule P15). */
  get isDisplaced(): boolean {
    return this.isOwnerReported && this.isHeldBack;
  }

  get founding(): Founding | undefined {
    return this.#founding;
  }

  set founding(founding: Founding | undefined) {
    this.#founding = founding;
    this.#clusterId = founding && clusterIdOf(this.settings.cluster, founding);
  }

  /** The id of the cluster; `undefined` until this node knows the founding. */
  get clusterId(): ClusterId | undefined {
    return this.#clusterId;
  }

  /**
   * Returns true if this id belongs to a member in the log, to a former member that still votes in unapplied rounds, or to a new member in a
   * committed entry that is not applied yet (rule P14).
   */
  knows(id: NodeId): boolean {
    return this.audience.some((node) => node.id === id) || this.named.has(id);
  }

  /** Returns a node with its address, if this node knows one. */
  nodeOf(id: NodeId): NodeInfo {
    return this.audience.find((node) => node.id === id) ?? { id };
  }

  /** True if this node knows that it is a member, now or in later rounds; `undefined` before the founding. */
  get isMember(): boolean | undefined {
    const { founding, self, window } = this;
    if (founding === undefined) return undefined;
    const named = window.members.some((member) => member.id === self.id);
    return named || window.epochs.some((epoch) => epoch.incarnations.has(self.id));
  }

  /**
   * Checks a vote that a peer claims to have seen from this node. If this storage has forgotten the vote, the storage was rolled back, and
   * the node must not vote (H9). A faulty peer could invent a vote, so the claim counts only if it names a life id that this storage
   * created. A peer cannot forge such an id.
   *
   * @throws `IdentityConflict` (`rolledBack`) if this storage has forgotten the vote.
   */
  checkVote(peer: NodeId, { accepted = 0, incarnation, life, number }: SeenVote): void {
    const { promised } = this.acceptor;
    // After `forceActive`, a node may switch back to the incarnation that its storage created, so the votes of that incarnation matter, too.
    if (incarnation !== this.incarnation && !this.settings.createdIncarnation(incarnation)) return;
    // The node still has the vote if it knows that the round is committed, or if it holds a proposal with at least this number in the round. An
    // accepted proposal is dropped only for these two reasons.
    const held = this.acceptor.acceptedIn(accepted);
    const holds = this.learner.knows(accepted) || (held !== undefined && compareCoordNums(held.number, number) >= 0);
    const isKept = holds && promised !== undefined && compareCoordNums(promised, number) >= 0;
    // If this process has not voted yet, the vote is from before the restart, and so must have been in the storage at startup. Entries that were
    // fetched since then must not hide a rollback.
    if (isKept && (this.hasVoted || accepted <= this.lastAtStart)) return;
    if (life === this.settings.life || !this.settings.createdLife(life)) {
      if (!isKept) this.distrust(peer, `the peer reports a vote that this node never cast, in life ${life}`);
      return;
    }
    throw new IdentityConflict(
      'rolledBack',
      `"${peer}" has seen a vote under counter ${number.counter}, in life ${life}`,
    );
  }

  /**
   * The node that last led, as far as this node knows. A bid does not count, because it may have failed. `undefined` if this node
   * knows of no leader yet.
   */
  get leader(): NodeId | undefined {
    return this.#ledUnder?.node;
  }

  /** Records that a node has led under this number: it has placed an entry, sent a heartbeat, or received enough promises. */
  noteLeader(number: CoordNum): void {
    this.#ledUnder = greaterCoordNum(this.#ledUnder, number);
  }

  /** Records that part of a long message to or from the peer `node` has arrived. */
  noteTransfer(node: NodeId): void {
    this.transferredAt = this.now;
    const peer = this.peers.get(node);
    if (peer !== undefined) peer.transferredAt = this.now;
  }

  /**
   * Starts a write of all deferred records. Once that write is durable, `stored` advances to the round that is committed now. Does nothing while
   * part of the log is missing from the storage.
   */
  checkStored(): void {
    if (this.isStorageWhole())
      this.#storing ??= { ticket: this.effects.persist([]), committed: this.learner.committed };
  }

  persisted(ticket: number): void {
    this.writes.confirm(ticket, this.now);
    if (this.#storing === undefined || this.#storing.ticket > this.writes.durable) return;
    this.stored = this.#storing.committed;
    this.#storing = undefined;
  }

  /** Tells a node that the cluster exists, and what the log records about that node. */
  sendFounded(node: NodeInfo, receiver: MemberFact | undefined): void {
    const { founding, reportedRound: committed } = this;
    if (founding !== undefined) this.effects.send([node], { type: 'founded', founding, receiver, committed });
  }

  /** True if the applied log gives this node a vote in a round that is not committed yet. */
  get hasVote(): boolean {
    const { learner, window } = this;
    return window.epochs.some((epoch) => this.isVoterIn(epoch) && window.epochEnd(epoch.from) > learner.committed);
  }

  /**
   * The round that this node reports as its progress. A node without a vote reports only what it has applied. It begins to vote when it applies the
   * entry that gives it the vote, so the members must not take it for a voter when it has only fetched that entry.
   */
  get reportedRound(): RoundNum {
    const { learner, window } = this;
    return this.hasVote ? learner.committed : Math.min(learner.committed, window.applied);
  }

  /** Reports a peer whose message was dropped (H80). Reports about the same peer are at least `reportMs` apart. */
  distrust(peer: NodeId, reason: string): void {
    const reportedAt = this.#reportedAt.get(peer);
    if (reportedAt !== undefined && this.now < reportedAt + reportMs) return;
    if (this.#reportedAt.size >= reportedMax) this.#reportedAt.clear();
    this.#reportedAt.set(peer, this.now);
    this.effects.emit({ type: 'distrust', peer, reason });
  }

  /** Returns true if the epoch names the incarnation of this node as a voter (rule P10). */
  isVoterIn(epoch: Epoch | undefined): boolean {
    return epoch !== undefined && votesIn(epoch, this.self.id, this.incarnation);
  }

  /**
   * Returns true if the votes of this process count in the round. For a round beyond the window, whose voters are not known yet, assumes
   * that the voters stay the same.
   */
  mayVote(round: RoundNum): boolean {
    const { latest, reach } = this.window;
    return this.isConfirmed && this.isVoterIn(round > reach ? latest : this.window.epochOf(round));
  }

  /** Returns the first round from `round` on in which the votes of this process count; `undefined` if there is no such round. */
  votesFrom(round: RoundNum): RoundNum | undefined {
    const { window } = this;
    const first = window.epochs.find((epoch) => round <= window.epochEnd(epoch.from) && this.isVoterIn(epoch));
    return this.isConfirmed && first !== undefined ? Math.max(round, first.from) : undefined;
  }

  /** Updates `audience` after the members or the window have changed. */
  refreshAudience(): void {
    const audience = new Map<NodeId, NodeInfo>();
    if (this.founding === undefined)
      for (const member of this.settings.initial.members) audience.set(member.id, member);
    for (const epoch of this.window.epochs) for (const member of epoch.members) audience.set(member.id, member);
    for (const member of this.window.members) audience.set(member.id, member);
    audience.delete(this.self.id);
    const next = [...audience.values()];
    const isSame = ({ id, address }: NodeInfo, at: number): boolean =>
      id === next[at]?.id && address === next[at].address;
    if (next.length === this.audience.length && this.audience.every(isSame)) return;
    if (this.departed.size >= reportedMax) this.departed.clear();
    for (const { id } of this.areIdsProven ? this.audience : [])
      if (!audience.has(id)) this.departed.set(id, this.window.applied);
    this.audience = next;
    this.addresses.setMembers(next);
  }

  /** Sends a `challenge` to each member for which the log and the options name different addresses, to find out at which address it answers. */
  probeAddresses(): void {
    const { addresses, effects, now, settings, window } = this;
    if (addresses.dueAt === Number.POSITIVE_INFINITY) return;
    for (const { node, nonce } of addresses.takeProbes(now, settings.random)) {
      const incarnation = window.incarnationOf(node.id);
      if (incarnation !== undefined) effects.send([node], { type: 'challenge', incarnation, nonce });
    }
    effects.wakeAt(addresses.dueAt);
  }

  /** Determines, from the log, the rounds in which the votes of this incarnation count (rule P10). */
  refreshParticipation(): void {
    const next = this.#participation();
    const fromOf = (participation: Participation): unknown => 'from' in participation && participation.from;
    if (next.type === this.participation.type && fromOf(next) === fromOf(this.participation)) return;
    this.participation = next;
    this.effects.emit({ type: 'activate', participation: next });
  }

  #participation(): Participation {
    const first = this.window.epochs.find((epoch) => this.isVoterIn(epoch));
    if (first === undefined) return { type: 'passive' };
    // A node without a state (a disoriented one) does not become active. But if it was active when it lost its state, it stays active,
    // because it still has its promises.
    const oriented = !this.learner.disoriented || this.participation.type === 'active';
    if (first.from <= this.learner.committed + 1 && oriented) return { type: 'active' };
    return { type: 'partiallyActive', from: first.from };
  }

  privateFields(): object {
    return [this.#storing, this.#ledUnder, this.#founding, this.#clusterId, { reportedAt: this.#reportedAt }];
  }
}
