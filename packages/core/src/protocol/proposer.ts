import type { CoordNum, Entry, IncarnationId, NodeId, ProposeMessage, RoundNum } from '../contracts/index.ts';
import { chooseEntry, type ReportedEntry } from './choose-entry.ts';
import type { Election } from './election.ts';
import { Heartbeat } from './heartbeat.ts';
import { invariant } from './invariant.ts';
import { majorityOf, votesIn } from './majority-of.ts';
import type { Mandate, OpenRound } from './mandate.ts';
import { voteOn } from './may-reject.ts';
import type { ProposalQueue } from './proposal-queue.ts';
import { Rejections } from './rejections.ts';
import type { SharedState } from './shared-state.ts';
import type { Epoch } from './snapshot-image.ts';
import { splitRuns } from './split-runs.ts';

/** Proposes entries under a mandate, counts the votes, and commits (Paxos Made Simple, sections 2.2 and 3). */
export class Proposer {
  readonly #shared: SharedState;
  readonly #queue: ProposalQueue;
  readonly #election: Election;
  readonly heartbeat: Heartbeat;
  /** Called for each round that this leader commits. */
  readonly #onCommitted: (open: OpenRound, mandate: Mandate) => void;
  readonly rejections: Rejections;
  /** The last round that a linearizable read needs. */
  #neededThrough: RoundNum = 0;
  /** This node bids for leadership until this round is committed, because a linearizable read needs it. */
  bidThrough: RoundNum = 0;

  constructor(
    shared: SharedState,
    queue: ProposalQueue,
    election: Election,
    onCommitted: (open: OpenRound, mandate: Mandate) => void,
  ) {
    this.#shared = shared;
    this.#queue = queue;
    this.#election = election;
    this.heartbeat = new Heartbeat(shared, election);
    this.#onCommitted = onCommitted;
    this.rejections = new Rejections(shared, queue, election);
  }

  /** True if the log cannot continue under the current mandate, because voters reject an entry. */
  get isBlocked(): boolean {
    const { mandate } = this.#election;
    return mandate !== undefined && this.rejections.blocks(mandate);
  }

  /**
   * Makes this node propose entries in all free rounds up to `through`, as soon as it leads, because a linearizable read needs these
   * rounds. If `mustBid` is true, it also bids for leadership. Ignores rounds beyond the window: either the request is bogus, or this node
   * is behind.
   */
  fill(through: RoundNum, mustBid: boolean): void {
    if (through > this.#shared.window.reach) return;
    this.#neededThrough = Math.max(this.#neededThrough, through);
    if (mustBid && !this.#election.leading) this.bidThrough = Math.max(this.bidThrough, through);
  }

  /** True if a linearizable read needs rounds that this mandate does not cover yet. */
  isNeededBeyond({ horizon }: Mandate): boolean {
    return this.#neededThrough > Math.max(horizon, this.#shared.learner.committed);
  }

  /** Proposes all entries that can be proposed now. */
  place(mandate: Mandate): void {
    if (this.#election.awaitsRejecters(mandate)) return;
    const opened: OpenRound[] = [];
    this.#placeReported(mandate, opened);
    this.#placeWaiting(mandate, opened);
    this.#placeUpToChange(mandate, opened);
    if (opened.length > 0) this.#propose(mandate, opened);
  }

  /**
   * Returns the maximum total size of the open entries, in bytes. The leader's disk must keep up with these entries (H87), even though the
   * other voters can commit without it.
   */
  #openBytesMax(mandate: Mandate): number {
    const { settings, writes } = this.#shared;
    return settings.tuning.openBytesMax - Math.max(0, writes.bytes - mandate.openBytes);
  }

  /** Returns the last round in which the leader may propose now. Voters refuse proposals that are too far ahead. */
  #through(mandate: Mandate): RoundNum {
    const { learner, settings } = this.#shared;
    return Math.min(mandate.horizon, learner.committed + settings.tuning.acceptAheadMax);
  }

  /** Moves `next` past rounds with an open proposal or a known entry, and returns it. */
  #skip(mandate: Mandate): RoundNum {
    mandate.next = mandate.taken.firstMissing(mandate.next);
    return mandate.next;
  }

  /** Proposes the entries that promises have reported, in round order. No-ops are used only for real gaps (H14). */
  #placeReported(mandate: Mandate, opened: OpenRound[]): void {
    const { learner, settings, self } = this.#shared;
    mandate.fillThrough ??= Math.max(learner.greatest, this.#queue.placedThrough);
    mandate.fillThrough = Math.max(mandate.fillThrough, this.#neededThrough);
    const through = this.#through(mandate);
    const last = Math.max(mandate.reportedUpTo(through), mandate.fillThrough);
    while (mandate.next <= last) {
      const round = this.#skip(mandate);
      if (round > last || round > through) return;
      const { entry, isRepeated } = this.#inherited(mandate, round);
      const open = this.#open(mandate, round, entry, opened, isRepeated);
      const vote = voteOn(settings.voter, { round, number: mandate.number, entry }, isRepeated);
      if (vote.vote === 'nay') this.rejections.add(open, self.id, vote.data);
    }
  }

  /**
   * Returns the entry to propose in a round that an earlier leader may have used. If no promise reports an entry, but this node has already
   * placed an append in this round, returns the entry of that append, so that its outcome is settled. Otherwise, returns a no-op. An entry
   * that voters have rejected is proposed again only if it may already be committed.
   */
  #inherited(mandate: Mandate, round: RoundNum): ReportedEntry {
    const { settings, window } = this.#shared;
    const { former } = this.#election;
    const asked = former?.open.get(round);
    const rejected = asked !== undefined && asked.rejections.length > 0 ? asked : undefined;
    const reported = chooseEntry(mandate, window.epochOf(round) as Epoch, round, rejected?.entry);
    if (former !== undefined && rejected !== undefined) this.rejections.explain(former, rejected);
    if (reported !== undefined) return reported;
    const { entries } = settings;
    if (rejected === undefined) return { entry: this.#queue.placedIn(round)?.entry ?? entries.noop, isRepeated: false };
    const rejectedBy = rejected.rejections.map(({ node }) => node);
    return { entry: entries.replacement(rejected.entry, rejectedBy), isRepeated: false };
  }

  #placeWaiting(mandate: Mandate, opened: OpenRound[]): void {
    if (mandate.next <= mandate.reportedUpTo(this.#through(mandate))) return;
    const { voter } = this.#shared.settings;
    const openBytesMax = this.#openBytesMax(mandate);
    const place = { number: mandate.number, through: this.#through(mandate) };
    while (this.#queue.waiting > 0 && mandate.openBytes < openBytesMax && !mandate.isCongested) {
      const taken = this.#queue.takeFor(this.#skip(mandate), place, mandate.taken);
      if (taken === undefined) return;
      const [item, round] = taken;
      const vote = voteOn(voter, { round, number: mandate.number, entry: item.entry }, false);
      if (vote.vote === 'nay') this.#queue.refuse(item, vote.data);
      else this.#open(mandate, round, item.entry, opened);
    }
  }

  /**
   * Proposes no-ops in the rounds before a membership change takes effect, so that the change does not wait for further appends.
   */
  #placeUpToChange(mandate: Mandate, opened: OpenRound[]): void {
    const { window } = this.#shared;
    const change = window.isChanging ? window.reach + 1 : (window.latest?.from ?? 0);
    const through = this.#through(mandate);
    if (this.#queue.isWaitingFor(through)) return;
    while (mandate.next < change) {
      const round = this.#skip(mandate);
      if (round >= change || round > through) return;
      this.#open(mandate, round, this.#shared.settings.entries.noop, opened);
    }
  }

  #open(mandate: Mandate, round: RoundNum, entry: Entry, opened: OpenRound[], isRepeated = false): OpenRound {
    const { now, settings, acceptor } = this.#shared;
    invariant(
      !acceptor.contradicts(round, mandate.number, entry),
      'P4: a coordination number is never used for two entries in one round',
    );
    const resendMs = settings.tuning.retransmitMs;
    const times = { openedAt: now, sentAt: now, resendMs, rejectedAt: now };
    // Voters can never reject a system entry, so it may share a message with entries that they can reject.
    const mustRepeat = isRepeated && entry.kind === 'application';
    const open: OpenRound = { round, entry, isRepeated: mustRepeat, votes: [], rejections: [], ...times };
    mandate.addOpen(open);
    opened.push(open);
    return open;
  }

  #propose(mandate: Mandate, opened: OpenRound[]): void {
    opened.sort((a, b) => a.round - b.round);
    const { effects, settings, audience } = this.#shared;
    for (const run of runsOf(opened, settings.tuning.messageEntryBytesMax)) {
      this.#acceptOwn(mandate, run);
      effects.send(audience, proposalOf(mandate, run));
    }
    effects.wakeAt(this.#shared.now + settings.tuning.retransmitMs);
  }

  /**
   * Accepts the leader's own proposals. The record is written while the proposals are being sent. The acceptance counts once the
   * record is durable (rule P7).
   */
  #acceptOwn(mandate: Mandate, run: readonly OpenRound[]): void {
    const { acceptor, effects } = this.#shared;
    if (acceptor.refuses(mandate.number)) return;
    this.#shared.hasVoted = true;
    const accepted = run.filter((open) => open.rejections.length === 0 && this.#shared.mayVote(open.round));
    for (const part of splitRuns(accepted, Number.POSITIVE_INFINITY)) {
      const from = (part[0] as OpenRound).round;
      const record = acceptor.accept(
        mandate.number,
        from,
        part.map((open) => open.entry),
      );
      mandate.ownAcceptances.push({ ticket: effects.persist([record]), from, to: from + part.length - 1 });
    }
  }

  persisted(mandate: Mandate): void {
    const { self, incarnation, writes } = this.#shared;
    const { ownAcceptances } = mandate;
    let counted = 0;
    for (const own of ownAcceptances) {
      if (own.ticket > writes.durable) break;
      counted += 1;
      mandate.ownAccepted = Math.max(mandate.ownAccepted, own.to);
      this.count(mandate, self.id, incarnation, own.from, own.to);
    }
    if (counted > 0) ownAcceptances.splice(0, counted);
  }

  /** Counts an acceptance for each round from `from` to `to`. Each member of a round's cluster counts once (rule P6). */
  count(mandate: Mandate, node: NodeId, incarnation: IncarnationId, from: RoundNum, to: RoundNum): void {
    const { window, learner } = this.#shared;
    if (node !== this.#shared.self.id) mandate.noteAcceptance(node, to, this.#shared.now);
    const committed: OpenRound[] = [];
    const last = Math.min(to, window.reach);
    let epoch: Epoch | undefined;
    for (let round = Math.max(from, learner.committed + 1); round <= last; round += 1) {
      const open = mandate.open.get(round);
      if (open === undefined) continue;
      epoch = window.epochOf(round);
      if (epoch === undefined || !votesIn(epoch, node, incarnation) || open.votes.includes(node)) continue;
      open.votes.push(node);
      if (open.votes.length >= majorityOf(epoch.members.length)) committed.push(open);
    }
    if (committed.length > 0) this.#commit(mandate, committed);
  }

  #commit(mandate: Mandate, committed: readonly OpenRound[]): void {
    const { effects, incarnation, learner, audience, settings } = this.#shared;
    const { number, ownAccepted: accepted } = mandate;
    const vote = accepted > 0 && { vote: { incarnation, accepted } };
    this.#election.committed();
    mandate.committedAt = this.#shared.now;
    mandate.noteCommit(committed[0] as OpenRound, this.#shared.now);
    for (const run of splitRuns(committed, settings.tuning.messageEntryBytesMax)) {
      const from = (run[0] as OpenRound).round;
      this.#store(number, run);
      effects.send(audience, { type: 'commit', number, from, ids: run.map((open) => open.entry.id), ...vote });
      for (const open of run) {
        learner.learn(open.round, number, open.entry);
        this.#onCommitted(open, mandate);
      }
    }
  }

  /**
   * Records that these rounds are committed. If this node does not vote in a round, or has rejected the entry, its storage does not
   * have the entry yet, so the record contains the entry.
   */
  #store(number: CoordNum, run: readonly OpenRound[]): void {
    const { acceptor, effects } = this.#shared;
    const from = (run[0] as OpenRound).round;
    if (run.every(({ round }) => acceptor.holds(round, number)))
      effects.persistLater({ type: 'commit', number, from, to: from + run.length - 1 });
    else effects.persistLater({ type: 'entries', entries: run.map(({ round, entry }) => ({ round, number, entry })) });
  }

  /** Resends overdue proposals to the members that have not voted. */
  retransmit(mandate: Mandate): void {
    const { now, effects, settings, audience } = this.#shared;
    const { retransmitMs, retransmitMsMax, messageEntryBytesMax } = settings.tuning;
    const due = mandate.takeOverdue(now);
    const sent = new Set<OpenRound>();
    for (const node of audience) {
      const lacking = due.filter(
        (open) =>
          !open.votes.includes(node.id) && !mandate.isOnItsWay(open, node.id, now, [retransmitMs, retransmitMsMax]),
      );
      let bytes = 0;
      for (const run of runsOf(lacking, messageEntryBytesMax)) {
        for (const { entry } of run) bytes += entry.bytes.length;
        if (bytes > messageEntryBytesMax && bytes > (run[0] as OpenRound).entry.bytes.length) break;
        effects.send([node], proposalOf(mandate, run));
        for (const open of run) sent.add(open);
      }
    }
    for (const open of due) {
      open.sentAt = now;
      if (sent.has(open)) open.resendMs = Math.min(open.resendMs * 2, retransmitMsMax);
      mandate.sent(open);
    }
    const next = mandate.resendAt;
    if (next !== Number.POSITIVE_INFINITY) effects.wakeAt(next);
  }

  privateFields(): object {
    return { '#neededThrough': this.#neededThrough };
  }
}

/**
 * Splits the rounds, which must be in order, into one run for each message. In each message, the application entries are either all
 * repeated or all new. Voters cannot reject system entries, so these fit into any message.
 */
function runsOf(opened: readonly OpenRound[], bytesMax: number): OpenRound[][] {
  const parts: OpenRound[][] = [];
  let part: OpenRound[] = [];
  let isPartRepeated: boolean | undefined;
  for (const open of opened) {
    const isRepeated = open.entry.kind === 'application' ? open.isRepeated : isPartRepeated;
    if (part.length === 0 || isRepeated !== (isPartRepeated ?? isRepeated)) {
      part = [];
      parts.push(part);
    }
    part.push(open);
    isPartRepeated = isRepeated;
  }
  return parts.flatMap((each) => splitRuns(each, bytesMax));
}

function proposalOf({ number }: Mandate, run: readonly OpenRound[]): ProposeMessage {
  const { round: from } = run[0] as OpenRound;
  const entries = run.map(({ entry }) => entry);
  const isRepeated = run.some((open) => open.isRepeated);
  return { type: 'propose', number, from, entries, ...(isRepeated && { repeated: true }) };
}
