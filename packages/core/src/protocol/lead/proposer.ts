import type { NodeId, NodeInfo, ProposeMessage, RoundNum } from '../../contracts/index.ts';
import type { Entry } from '../../contracts/message.ts';
import type { IncarnationId } from '../../contracts/numbers.ts';
import type { SharedState } from '../state/shared-state.ts';
import { invariant } from '../terms/invariant.ts';
import { voteOn } from '../terms/may-reject.ts';
import { addVote } from '../terms/quorum.ts';
import { Resend } from '../terms/resend.ts';
import { addToRuns, endOf, proposalsOf, type Run } from '../terms/run.ts';
import type { Epoch } from '../terms/snapshot-image.ts';
import { chooseEntry, type ReportedEntry } from './choose-entry.ts';
import type { Election } from './election.ts';
import { Heartbeat } from './heartbeat.ts';
import type { Mandate } from './mandate.ts';
import { continues, joined, type OpenRun, type ProposedRun } from './open-runs.ts';
import type { ProposalQueue } from './proposal-queue.ts';
import { Rejections } from './rejections.ts';

/**
 * Proposes entries under a mandate, counts the votes, and commits (Paxos phase 2; Paxos Made Simple, sections 2.2 and 3).
 *
 * `place` first proposes the entries that promises have reported, then the waiting appends, and then any no-ops that a membership change needs.
 * `count` adds the acceptances of other nodes, and `persisted` adds the leader's own once they are durable (rule P7). A majority commits the
 * round. `retransmit` repeats unanswered proposals.
 *
 * Invariant: one coordination number is never used for two entries in one round (rule P4).
 */
export class Proposer {
  readonly #shared: SharedState;
  readonly #queue: ProposalQueue;
  readonly #election: Election;
  readonly heartbeat: Heartbeat;
  /** Called for each run (the entries of consecutive rounds) that this leader commits. */
  readonly #onCommitted: (run: Run) => void;
  readonly rejections: Rejections;
  /** The last round that must be committed before a waiting linearizable read can be answered. */
  #neededThrough: RoundNum = 0;
  /** This node bids for leadership until this round is committed, because a linearizable read needs it. */
  bidThrough: RoundNum = 0;

  constructor(shared: SharedState, queue: ProposalQueue, election: Election, onCommitted: (run: Run) => void) {
    this.#shared = shared;
    this.#queue = queue;
    this.#election = election;
    this.heartbeat = new Heartbeat(shared, election);
    this.#onCommitted = onCommitted;
    this.rejections = new Rejections(shared, queue, election);
  }

  /** True if voters reject the entry of the next round, so that this leader must be elected again in order to replace the entry. */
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

  /** Returns true if a linearizable read waits for rounds in which this leader may not propose yet, because their voters have not promised. */
  isNeededBeyond({ horizon }: Mandate): boolean {
    return this.#neededThrough > Math.max(horizon, this.#shared.learner.committed);
  }

  /** Proposes all entries that can be proposed now. */
  place(mandate: Mandate): void {
    if (this.#election.awaitsRejecters(mandate)) return;
    const opened: OpenRun[] = [];
    this.#placeReported(mandate, opened);
    this.#placeWaiting(mandate, opened);
    this.#placeUpToChange(mandate, opened);
    if (opened.length > 0) this.#propose(mandate, opened);
  }

  /**
   * Returns the maximum total size of the proposed but uncommitted entries, in bytes. The limit shrinks by the backlog of the leader's own disk.
   * The other voters can commit without the leader's write, so that backlog could otherwise grow without a bound (H87).
   */
  #openBytesMax(mandate: Mandate): number {
    const { settings, writes } = this.#shared;
    return settings.tuning.openBytesMax - Math.max(0, writes.bytes - mandate.open.bytes);
  }

  /** Returns the last round in which the leader may propose now. Voters refuse proposals that are too far ahead. */
  #through(mandate: Mandate): RoundNum {
    const { learner, settings } = this.#shared;
    return Math.min(mandate.horizon, learner.committed + settings.tuning.acceptAheadMax);
  }

  /** Advances `mandate.next` past the rounds that are already proposed or committed, and returns the new value. */
  #skip(mandate: Mandate): RoundNum {
    mandate.next = mandate.taken.firstMissing(mandate.next);
    return mandate.next;
  }

  /**
   * Proposes the entries that voters have reported as accepted, in round order. A round gets a no-op only if there is no earlier
   * entry to propose in it (H14).
   */
  #placeReported(mandate: Mandate, opened: OpenRun[]): void {
    const { learner, settings, self } = this.#shared;
    mandate.fillThrough ??= Math.max(learner.greatest, this.#queue.placedThrough);
    mandate.fillThrough = Math.max(mandate.fillThrough, this.#neededThrough);
    const through = this.#through(mandate);
    const last = Math.max(mandate.reportedUpTo(through), mandate.fillThrough);
    while (mandate.next <= last) {
      const round = this.#skip(mandate);
      if (round > last || round > through) return;
      const { entry, isRepeated } = this.#inherited(mandate, round);
      const vote = voteOn(settings.voter, { round, number: mandate.number, entry }, isRepeated);
      const open = this.#open(mandate, round, entry, opened, isRepeated, vote.vote === 'nay');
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
    const reported = chooseEntry(mandate, window.epochOf(round) as Epoch, round, rejected?.entries[0]);
    if (former !== undefined && rejected !== undefined) this.rejections.explain(former, rejected);
    if (reported !== undefined) return reported;
    const { entries } = settings;
    if (rejected === undefined) return { entry: this.#queue.placedIn(round)?.entry ?? entries.noop, isRepeated: false };
    const rejectedBy = rejected.rejections.map(({ node }) => node);
    return { entry: entries.replacement(rejected.entries[0] as Entry, rejectedBy), isRepeated: false };
  }

  #placeWaiting(mandate: Mandate, opened: OpenRun[]): void {
    if (mandate.next <= mandate.reportedUpTo(this.#through(mandate))) return;
    const { voter } = this.#shared.settings;
    const openBytesMax = this.#openBytesMax(mandate);
    const bounds = { number: mandate.number, through: this.#through(mandate) };
    while (this.#queue.waiting > 0 && mandate.open.bytes < openBytesMax && !mandate.open.isCongested) {
      const item = this.#queue.takeFor(this.#skip(mandate), bounds, mandate.taken);
      if (item === undefined) return;
      const round = item.placed as RoundNum;
      const vote = voteOn(voter, { round, number: mandate.number, entry: item.entry }, false);
      if (vote.vote === 'nay') this.#queue.refuse(item, vote.data);
      else this.#open(mandate, round, item.entry, opened);
    }
  }

  /**
   * Proposes no-ops in the rounds before a membership change takes effect. A change applies only to rounds beyond the current window, so in an idle
   * cluster it would otherwise wait for further appends.
   */
  #placeUpToChange(mandate: Mandate, opened: OpenRun[]): void {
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

  /**
   * Assigns `entry` to `round`, for the next `propose` message. Adds the round to the last run (batch of consecutive rounds) in `opened` if
   * possible, and otherwise begins a new run. Returns that run. An entry that this node's own voter hook rejects gets a run of its own.
   */
  #open(
    mandate: Mandate,
    round: RoundNum,
    entry: Entry,
    opened: OpenRun[],
    isRepeated = false,
    isRejected = false,
  ): OpenRun {
    const { now, settings, acceptor } = this.#shared;
    invariant(
      !acceptor.contradicts(round, mandate.number, entry),
      'P4: a coordination number is never used for two entries in one round',
    );
    const { messageEntryBytesMax } = settings.tuning;
    const repeated = entry.kind === 'application' ? isRepeated : undefined;
    let run = opened[opened.length - 1];
    const isAlone = isRejected || run?.rejections.length !== 0;
    if (run === undefined || isAlone || !continues(run, round, entry.bytes.length, repeated, messageEntryBytesMax)) {
      run = {
        from: round,
        entries: [],
        bytes: 0,
        isRepeated: undefined,
        votes: [],
        rejections: [],
        openedAt: now,
        resend: new Resend().sent(this.#shared),
        rejectedAt: now,
      };
      mandate.open.begin(run);
      opened.push(run);
    }
    run.isRepeated ??= repeated;
    mandate.open.extend(run, entry);
    mandate.taken.add(round);
    return run;
  }

  /** The nodes that get proposals. A member without an incarnation would drop them, and needs its link to fetch the log. */
  get #receivers(): readonly NodeInfo[] {
    const { audience, window } = this.#shared;
    const isNew = (id: NodeId): boolean => window.incarnationOf(id) === undefined && window.factOf(id) !== undefined;
    // A member that was removed and added again is new, but may still vote in the rounds of its former membership.
    return audience.filter(({ id }) => !isNew(id) || window.epochs.some(({ incarnations }) => incarnations.has(id)));
  }

  #propose(mandate: Mandate, opened: OpenRun[]): void {
    opened.sort((a, b) => a.from - b.from);
    const { effects, settings } = this.#shared;
    for (const message of joined(opened, settings.tuning.messageEntryBytesMax)) {
      this.#acceptOwn(mandate, message.parts);
      effects.send(this.#receivers, proposalOf(mandate, message));
    }
    effects.wakeAt(this.#shared.now + settings.tuning.retransmitMs);
  }

  /**
   * Accepts the leader's own proposals. The record is written while the proposals are being sent. The acceptance counts once the
   * record is durable (rule P7).
   */
  #acceptOwn(mandate: Mandate, proposed: readonly OpenRun[]): void {
    const { acceptor, effects } = this.#shared;
    const { number } = mandate;
    if (acceptor.refuses(number)) return;
    this.#shared.hasVoted = true;
    const accepted: Run[] = [];
    for (const { from, entries, rejections } of proposed)
      for (let at = 0; at < entries.length && rejections.length === 0; at += 1)
        if (this.#shared.mayVote(from + at)) addToRuns(accepted, from + at, number, entries[at] as Entry);
    for (const run of accepted) {
      const record = acceptor.accept(number, run.from, run.entries);
      mandate.open.ownAcceptances.push({ ticket: effects.persist([record]), from: run.from, to: endOf(run) });
    }
  }

  persisted(mandate: Mandate): void {
    const { self, incarnation, writes } = this.#shared;
    const { ownAcceptances } = mandate.open;
    let counted = 0;
    for (const own of ownAcceptances) {
      if (own.ticket > writes.durable) break;
      counted += 1;
      mandate.open.ownAccepted = Math.max(mandate.open.ownAccepted, own.to);
      this.count(mandate, self.id, incarnation, own.from, own.to);
    }
    if (counted > 0) ownAcceptances.splice(0, counted);
  }

  /** Counts an acceptance for each round from `from` to `to`. Each member of a round's cluster counts once (rule P6). */
  count(mandate: Mandate, node: NodeId, incarnation: IncarnationId, from: RoundNum, to: RoundNum): void {
    const { window, learner } = this.#shared;
    if (node !== this.#shared.self.id) mandate.open.noteAcceptance(node, to, this.#shared.now);
    const committed: OpenRun[] = [];
    const last = Math.min(to, window.reach);
    for (let first = Math.max(from, learner.committed + 1); first <= last;) {
      // A membership change may take effect between `from` and `to`, so count the vote separately for each set of voters (epoch).
      const end = Math.min(last, window.epochEnd(first));
      const epoch = window.epochOf(first);
      for (const open of mandate.open.within(first, end))
        if (epoch !== undefined && addVote(epoch, open.votes, node, incarnation)) committed.push(open);
      first = end + 1;
    }
    if (committed.length > 0) this.#commit(mandate, committed);
  }

  #commit(mandate: Mandate, committed: readonly OpenRun[]): void {
    const { effects, incarnation, learner, audience, settings } = this.#shared;
    const { number, open } = mandate;
    const vote = open.ownAccepted > 0 && { vote: { incarnation, accepted: open.ownAccepted } };
    this.#election.committed();
    open.noteCommit(committed[0] as OpenRun, this.#shared.now);
    for (const { from, entries } of joined(committed, settings.tuning.messageEntryBytesMax)) {
      const run = { from, number, entries };
      this.#store(run);
      effects.send(audience, { type: 'commit', number, from, ids: entries.map(({ id }) => id), ...vote });
      for (let at = 0; at < entries.length; at += 1) learner.learn(from + at, number, entries[at] as Entry);
      this.#onCommitted(run);
    }
  }

  /**
   * Writes to the storage that the rounds of `run` are committed. If this node has not accepted an entry itself, because it does not vote in that
   * round or has rejected the entry, the storage lacks the entry. The record then contains the entries in full.
   */
  #store(run: Run): void {
    const { acceptor, effects } = this.#shared;
    const { from, number, entries } = run;
    if (entries.every((_, at) => acceptor.holds(from + at, number)))
      effects.persistLater({ type: 'commit', number, from, to: endOf(run) });
    else effects.persistLater({ type: 'entries', entries: proposalsOf(run) });
  }

  /** Resends overdue proposals to the members that have not voted. */
  retransmit(mandate: Mandate): void {
    const { now, effects, settings } = this.#shared;
    const { messageEntryBytesMax } = settings.tuning;
    const due = mandate.open.all.filter(({ resend }) => resend.dueAt <= now);
    const sent = new Set<OpenRun>();
    for (const node of this.#receivers) {
      const lacking = due.filter(
        (open) => !open.votes.includes(node.id) && !mandate.open.isOnItsWay(open, node.id, now, settings.tuning),
      );
      let bytes = 0;
      for (const message of joined(lacking, messageEntryBytesMax)) {
        if (bytes > 0 && bytes + message.bytes > messageEntryBytesMax) break;
        bytes += message.bytes;
        effects.send([node], proposalOf(mandate, message));
        for (const open of message.parts) sent.add(open);
      }
    }
    for (const open of mandate.open.all) open.resend.take(this.#shared, sent.has(open));
  }

  privateFields(): object {
    return { '#neededThrough': this.#neededThrough };
  }
}

function proposalOf({ number }: Mandate, { from, entries, isRepeated }: ProposedRun): ProposeMessage {
  return { type: 'propose', number, from, entries, ...(isRepeated && { repeated: true }) };
}
