import type {
  EntriesMessage,
  FetchMessage,
  LifeId,
  NodeId,
  NodeInfo,
  ProgressMessage,
  RoundNum,
} from '../../contracts/index.ts';
import type { Peer } from '../state/peers.ts';
import type { SharedState } from '../state/shared-state.ts';
import { hasAnswers } from '../terms/quorum.ts';
import { Resend } from '../terms/resend.ts';
import { FetchPace } from './fetch-pace.ts';

/** The maximum number of rounds in one request and in one answer, so that no request takes more than a millisecond. */
const roundsPerFetch = 128;

/** The maximum number of unresponsive peers to remember. */
const skippedMax = 256;

/**
 * Fetches missing committed entries from other nodes, and answers their requests for entries.
 *
 * Other parts of the protocol call `noteMissing` and `noteGap` if they see a sign that this node is behind. `requestMissing` runs at the end
 * of each step, and keeps at most one request in flight. After a timeout, it tries another peer. It asks a node that is not a known member
 * (a stranger) only if no majority of the known members answers (rule P14). If all peers that answer have discarded the next entry, it
 * emits `stranded`, and the node needs a snapshot.
 */
export class Fetcher {
  readonly #shared: SharedState;
  readonly #stored: () => RoundNum;
  readonly #offered: () => RoundNum;
  #asked: { readonly peer: NodeId; readonly from: RoundNum } | undefined;
  /** The timeout of a request. It grows each time that no peer has answered, because an answer takes longer on a slow link. */
  readonly #resend = new Resend();
  readonly #pace = new FetchPace();
  #skipped = new Set<NodeId>();
  #stranded: RoundNum | undefined;
  /** The last round that no known peer could supply, and the time at which this node therefore asked all members for their progress. */
  #progressPoll: { readonly round: RoundNum; readonly at: number } | undefined;
  /** The greatest round that a peer has reported as committed while this node lacked its entry. Rounds beyond the window do not count. */
  #wanted: RoundNum = 0;
  /** The missing round for which `noteGap` last asked a sender, and the time of the request. */
  #gap: RoundNum = 0;
  #gapAskedAt = 0;
  /** The last sender that belongs to this cluster but, as far as this node knows, is not a member. */
  #stranger: NodeInfo | undefined;
  /** The last unknown node that a `difference` event has reported as ignored. This node ignores unknown nodes while it is the only voter. */
  #reported: NodeId | undefined;
  /** The time at which this node last asked all members for an answer, to find out which ones are reachable. */
  #probedAt = Number.NEGATIVE_INFINITY;

  /** `stored` returns the first round whose entry the storage still has. `offered` returns the first round that this node may send to peers. */
  constructor(shared: SharedState, stored: () => RoundNum, offered: () => RoundNum) {
    this.#offered = offered;
    this.#shared = shared;
    this.#stored = () => Math.max(stored(), shared.storedFrom);
  }

  /** The first round whose entry this node can send to a peer. */
  get retained(): RoundNum {
    return Math.max(Math.min(this.#stored(), this.#shared.learner.inMemoryFrom), this.#offered());
  }

  /** True if this node lacks committed entries that another node is known to have. */
  get behind(): boolean {
    const { learner } = this.#shared;
    const { missing } = learner;
    if (this.#wanted >= missing) return true;
    for (const peer of this.#shared.peers.all()) if (peer.committed >= missing && this.#mayServe(peer)) return true;
    return false;
  }

  /** True if this node needs a snapshot, because all peers that answer have discarded the next entry that this node lacks. */
  get isStranded(): boolean {
    return this.#stranded === this.#shared.learner.missing && this.behind;
  }

  /** The last round that a peer is known to have committed; `undefined` if no peer has sent a message yet. */
  get committedByPeers(): RoundNum | undefined {
    let committed: RoundNum | undefined;
    for (const peer of this.#shared.peers.all())
      if (peer.heardAt !== undefined && this.#mayServe(peer)) committed = Math.max(committed ?? 0, peer.committed);
    return committed;
  }

  /** The peers that have committed entries which this node's state lacks, and from which it may fetch. */
  get peersAhead(): readonly NodeInfo[] {
    const { learner, peers, window } = this.#shared;
    const applied = learner.disoriented ? 0 : window.applied;
    return [...peers.all()].flatMap((peer) => (peer.committed > applied && this.#mayServe(peer) ? peer.info : []));
  }

  /** True if this node is not a member, and has no entries left to fetch or apply that could add it. */
  get isExiled(): boolean {
    const { isMember, learner, window } = this.#shared;
    return isMember === false && !this.behind && window.applied >= learner.committed;
  }

  /**
   * Returns true if this node may fetch entries from the peer, and believe its reported progress. That holds for known members, and for any other
   * node only while no majority of the members answers (rule P14). A node that does not vote yet may know only former members, so it also trusts
   * the nodes in its `members` option.
   */
  #mayServe({ info: { id } }: Peer): boolean {
    const { participation, settings } = this.#shared;
    const isGiven = participation.type === 'passive' && settings.initial.members.some((member) => member.id === id);
    return this.#shared.knows(id) || isGiven || this.isAlone;
  }

  /**
   * Records that a peer seems to have a committed entry that is missing locally, so this node will ask for it. If the round is beyond the
   * window, the peer's message does not prove that the round is committed. The message is then only a hint until the peer next reports its
   * progress (H78).
   */
  noteMissing(sender: NodeInfo, round: RoundNum): void {
    if (round <= this.#shared.window.reach) this.#wanted = Math.max(this.#wanted, round);
    const peer = this.#shared.peers.noteMessage(sender, this.#shared.now);
    peer.committed = Math.max(peer.committed, round);
  }

  /**
   * Makes this node ask `sender` for its first missing round. Call it if a message from `sender` concerns a later round, which suggests that the
   * sender has the missing entry. If the sender lacks the entry too, it answers with its progress (H57).
   */
  noteGap(sender: NodeInfo): void {
    const { learner, now, peers, settings } = this.#shared;
    const { missing } = learner;
    if (this.#gap === missing && now < this.#gapAskedAt + settings.tuning.retransmitMs) return;
    this.#gap = missing;
    this.#gapAskedAt = now;
    const peer = peers.noteMessage(sender, now);
    peer.committed = Math.max(peer.committed, missing);
  }

  /** Requests missing entries, unless a request is in progress. */
  requestMissing(): void {
    const { learner, effects, now, writes } = this.#shared;
    if (learner.disoriented || this.#shared.founding === undefined || writes.isFull) return;
    const { missing } = learner;
    const isRepeated = this.#asked !== undefined;
    if (this.#asked !== undefined) {
      const until = this.#answerEnd(this.#asked.peer);
      if (now < until) return effects.wakeAt(until);
      if (this.#skipped.size >= skippedMax) this.#skipped.clear();
      this.#skipped.add(this.#asked.peer);
      this.#asked = undefined;
    }
    // Fetch nothing while unapplied entries take too much memory. The state must first apply some of them.
    if (missing > learner.committed && learner.isFull) return;
    let peer = this.#source(missing);
    let isUnanswered = false;
    if (peer === undefined || this.#skipped.has(peer.info.id)) {
      // The known peers lack the entry or do not answer. They may be permanently down.
      const stranger = this.#strangerToAsk(missing);
      if (stranger === undefined && peer !== undefined) {
        this.#skipped.clear();
        isUnanswered = true;
        // Members that have not reported their progress may have the entry, too.
        this.sendProgress(this.#shared.audience, true);
      }
      peer = stranger ?? peer;
    }
    if (peer === undefined) return;
    const to = Math.min(peer.committed, missing + roundsPerFetch - 1);
    this.#asked = { peer: peer.info.id, from: missing };
    this.#pace.onRequest(now, isRepeated);
    effects.send([peer.info], { type: 'fetch', from: missing, to });
    effects.wakeAt(this.#resend.sent(this.#shared, isUnanswered, 4).dueAt);
  }

  /** Returns the deadline for an answer. The deadline is extended after slow answers, and while parts of a long answer are arriving. */
  #answerEnd(peer: NodeId): number {
    const { peers, settings } = this.#shared;
    const nextPartAt = (peers.get(peer)?.transferredAt ?? 0) + settings.tuning.retransmitMs * 4;
    return Math.max(this.#resend.dueAt, this.#pace.busyUntil, nextPartAt);
  }

  /**
   * Returns a peer that has the entry of `round`, preferably one whose last request has not timed out (`#skipped`). Emits `stranded` if all peers
   * that answer have discarded the entry.
   */
  #source(round: RoundNum): Peer | undefined {
    let second: Peer | undefined;
    let retained = Number.POSITIVE_INFINITY;
    for (const peer of this.#shared.peers.all()) {
      if (peer.committed < round || !this.#mayServe(peer)) continue;
      if (peer.retained > round) retained = Math.min(retained, peer.retained);
      else if (this.#skipped.has(peer.info.id)) second ??= peer;
      else return peer;
    }
    // A peer that has left three requests in a row unanswered may be permanently down.
    const { retransmitMs, retransmitMsMax } = this.#shared.settings.tuning;
    const isGone = second === undefined || this.#resend.ms >= Math.min(retransmitMs * 4, retransmitMsMax);
    const isLacking = isGone && retained !== Number.POSITIVE_INFINITY && this.#stranded !== round;
    if (isLacking && this.#hasPolledMembers(round)) {
      this.#stranded = round;
      this.#shared.effects.emit({ type: 'stranded', round, retained });
    }
    return second;
  }

  /**
   * Asks all members for their progress, in case one of them has the round without this node knowing. Returns true once they have had time
   * to answer.
   */
  #hasPolledMembers(round: RoundNum): boolean {
    const { audience, effects, now, settings } = this.#shared;
    if (this.#progressPoll?.round !== round) {
      this.#progressPoll = { round, at: now };
      this.sendProgress(audience, true);
    }
    const until = this.#progressPoll.at + settings.tuning.retransmitMs;
    if (now < until) effects.wakeAt(until);
    return now >= until;
  }

  /**
   * Remembers a sender that belongs to this cluster but is not a known member (a stranger). This node may be so far behind that all members that it
   * knows are gone. If no majority of them answers, this node fetches the log from the stranger (rule P14).
   */
  noteStranger(node: NodeInfo): void {
    this.#stranger = node;
  }

  /** True if this node is the only voter in every round of the window. No entry can then have been committed without this node's vote. */
  get decidesAlone(): boolean {
    const { epochs } = this.#shared.window;
    return epochs.length > 0 && epochs.every((epoch) => epoch.members.length === 1 && this.#shared.isVoterIn(epoch));
  }

  /**
   * True if this node seems to have lost its cluster: it has asked all members for an answer, and no majority of the last known voters has answered
   * in time. Answers from a minority are not enough, because those nodes may be behind, too. Silence without such a request proves nothing, because
   * the cluster may be idle. Always false if this node is the only voter, because it then cannot lack any entry.
   */
  get isAlone(): boolean {
    if (this.decidesAlone) return false;
    const { audience, now, settings } = this.#shared;
    const due = this.#probedAt + settings.tuning.attemptMs * 2;
    return audience.length === 0 || (now >= due && !this.#hearsMajority(this.#probedAt));
  }

  /**
   * Returns whether a majority of the last known voters has been heard from since the given time. This node counts towards the majority if
   * it is a voter.
   */
  #hearsMajority(since: number): boolean {
    const { peers, self, window } = this.#shared;
    const isHeard = (id: NodeId): boolean => (peers.get(id)?.heardAt ?? Number.NEGATIVE_INFINITY) >= since;
    const isVoter = this.#shared.isVoterIn(window.latest);
    return hasAnswers(window.latest?.members ?? [], (id) => (id === self.id ? isVoter : isHeard(id)));
  }

  /**
   * Asks the known members for an answer, to find out whether this node must fetch from the unknown node in `#stranger`. If a majority has answered
   * recently, forgets that node instead.
   */
  #probeMembers(): void {
    const { audience, now, effects, settings } = this.#shared;
    const dueMs = settings.tuning.attemptMs * 2;
    if (this.#hearsMajority(now - dueMs)) {
      this.#stranger = undefined;
      return;
    }
    if (now >= this.#probedAt + dueMs * 2) {
      this.#probedAt = now;
      this.sendProgress(audience, true);
    }
    if (now < this.#probedAt + dueMs) effects.wakeAt(this.#probedAt + dueMs);
  }

  /**
   * Returns the unknown node in `#stranger` as a peer to fetch from, if no majority of the known members answers, or if this node is the only
   * voter. Otherwise, returns `undefined`.
   */
  #strangerToAsk(round: RoundNum): Peer | undefined {
    const node = this.#stranger;
    if (node === undefined) return undefined;
    const { decidesAlone } = this;
    if (!decidesAlone && !this.isAlone) {
      this.#probeMembers();
      return undefined;
    }
    const { effects, now, peers } = this.#shared;
    const reason = decidesAlone
      ? `"${node.id}" acts as a member, but the log of this node lists no other voter, so this node ignores "${node.id}": if it is new, add it with members.add`
      : `no majority of the known members answers, so this node fetches the log from the unknown node "${node.id}"`;
    if (!decidesAlone || node.id !== this.#reported) effects.emit({ type: 'difference', reason });
    if (decidesAlone) this.#reported = node.id;
    this.#stranger = undefined;
    // A sole voter asks the unknown node too, but takes no entries from the answer. It only checks whether the answer reveals that
    // its own storage was rolled back.
    return { ...peers.blank(node, now), committed: round };
  }

  /** Returns true if this node is waiting for entries that it has requested from `node`. */
  hasAsked(node: NodeId): boolean {
    return this.#asked?.peer === node;
  }

  /**
   * Handles received entries. Only an answer to the current request allows the next one to be sent, so a duplicate answer does not trigger
   * another request (P11).
   */
  answered(sender: NodeInfo, { committed, entries }: EntriesMessage): void {
    const peer = this.#shared.peers.noteMessage(sender, this.#shared.now);
    peer.committed = Math.max(peer.committed, committed);
    const asked = this.#asked;
    // Entries of later rounds answer no request: a peer relays them by itself.
    if (asked === undefined || entries.every(({ round }) => round > asked.from)) return;
    const isLate = asked.peer !== sender.id || !entries.some(({ round }) => round === asked.from);
    this.#pace.onAnswer(this.#shared.now, entries, isLate, this.#shared.settings.tuning.messageEntryBytesMax);
    if (isLate) return;
    this.#asked = undefined;
    this.#resend.reset(this.#shared.settings.tuning.retransmitMs);
    this.#skipped.delete(sender.id);
  }

  /** Records that a peer has refused a request, because the peer's log does not list this node. The link is not slow, so the timeout is reset. */
  refused(sender: NodeInfo): void {
    if (this.#asked?.peer === sender.id) this.#resend.ms = this.#shared.settings.tuning.retransmitMs;
  }

  progress(sender: NodeInfo, { committed, partial, retained, reply, seen }: ProgressMessage): void {
    if (seen !== undefined) this.#shared.checkVote(sender.id, seen);
    const peer = this.#shared.peers.noteProgress(sender, committed, undefined, this.#shared.now);
    peer.retained = retained;
    if (reply) peer.isOutdated = partial === true;
    else if (!partial) peer.stored = committed;
    if (reply) this.sendProgress([sender], false);
    // A peer that lacks the requested round answers only with `progress`. End the request now, so that the next one need not wait for the timeout.
    const asked = this.#asked;
    if (asked?.peer === sender.id && (retained > asked.from || committed < asked.from)) this.#asked = undefined;
  }

  /** Asks a member for its progress, which includes how much of the log it has stored. If `node` is this node, updates `shared.stored` instead. */
  probe(node: NodeId): void {
    const { audience, self } = this.#shared;
    if (node === self.id) return this.#shared.checkStored();
    const members = audience.filter(({ id }) => id === node);
    this.sendProgress(members, true);
  }

  /**
   * Sends this node's progress. If `reply` is true, the message is a request, and the receivers answer with their own progress. If `reply` is
   * false, the message waits until the reported entries are on this node's disk, unless `isUrgent` is true.
   */
  sendProgress(to: readonly NodeInfo[], reply: boolean, isUrgent = false): void {
    const { effects, hasVote, outdated, peers, reportedRound: committed } = this.#shared;
    const isPartial = reply ? !hasVote && outdated !== undefined : isUrgent || !this.#shared.isStorageWhole();
    const partial = isPartial && ({ partial: true } as const);
    const progress = { type: 'progress', committed, retained: this.retained, reply, ...partial } as const;
    // If there is only one receiver, reminds it of its last vote, in case its storage has been rolled back to before that vote.
    const [only] = to;
    const seen = to.length === 1 && only !== undefined ? peers.get(only.id)?.seen : undefined;
    const message = seen === undefined ? progress : { ...progress, seen };
    if (reply || isUrgent) effects.send(to, message);
    else for (const node of to) effects.sendStored(node, message);
  }

  /**
   * Sends a restarted peer the last vote that it cast before the restart, so that the peer can detect that its storage was rolled back (H9). This
   * message goes out before the `announced` message, which lets the peer vote again. It is not enough to include the vote in the answer to the
   * peer's own progress request, because that answer may be lost, or wait for the disk.
   */
  remind(node: NodeInfo, life: LifeId): void {
    const seen = this.#shared.peers.get(node.id)?.seen;
    if (seen !== undefined && seen.life !== life) this.sendProgress([node], false, true);
  }

  /** Answers a request for entries, from memory or from the storage. */
  fetch(sender: NodeInfo, { from, to }: FetchMessage): void {
    const { learner, effects, settings } = this.#shared;
    const last = Math.min(to, learner.committed, from + roundsPerFetch - 1);
    if (from > last || from < this.#offered()) return this.sendProgress([sender], false);
    const entries = learner.slice(from, last, settings.tuning.messageEntryBytesMax);
    if (entries.length > 0) effects.send([sender], { type: 'entries', entries, committed: learner.committed });
    else if (from >= this.#stored()) effects.serve(sender, from, last, learner.committed);
    else this.sendProgress([sender], false);
  }

  privateFields(): object {
    return [
      [this.#asked, this.#resend, this.#skipped, this.#stranded, this.#progressPoll, this.#wanted, this.#gap],
      [this.#gapAskedAt, this.#stranger, this.#reported, this.#probedAt, this.#pace],
    ];
  }
}
