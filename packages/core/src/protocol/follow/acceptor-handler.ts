import type {
  CommitMessage,
  CoordNum,
  LeadMessage,
  NodeInfo,
  PrepareMessage,
  PromiseMessage,
  Proposal,
  ProposeMessage,
  RoundNum,
  SupportMessage,
} from '../../contracts/index.ts';
import type { Entry } from '../../contracts/message.ts';
import type { SharedState } from '../state/shared-state.ts';
import { compareCoordNums, sameCoordNum } from '../terms/coord-num.ts';
import { voteOn } from '../terms/may-reject.ts';
import { addToRuns, endOf, type Run } from '../terms/run.ts';
import { sameBytes } from '../terms/same-bytes.ts';
import type { Fetcher } from './fetcher.ts';
import { ProposalBuffer } from './proposal-buffer.ts';

const noData: readonly Uint8Array[] = [];

/** Answers candidates and leaders as an acceptor, and learns which entries are committed. */
export class AcceptorHandler {
  readonly #shared: SharedState;
  /** Fetches entries if a message shows that this node lacks them. */
  readonly #fetcher: Fetcher;
  readonly #buffer: ProposalBuffer;
  /**
   * The last coordination number (ballot) whose candidate the application's voter hook has approved. The hook is not asked again for that number.
   * This can differ from `acceptor.promised`, because accepting a proposal also promises its number, but does not ask the hook about the candidate.
   */
  #granted: CoordNum | undefined;
  /** Called after this node has promised a number or accepted a proposal under it. */
  readonly #onPromised: (number: CoordNum) => void;
  /** Called when this node learns that a run (the entries of consecutive rounds) is committed. */
  readonly #onLearned: (run: Run) => void;

  constructor(
    shared: SharedState,
    fetcher: Fetcher,
    onPromised: (number: CoordNum) => void,
    onLearned: (run: Run) => void,
  ) {
    this.#shared = shared;
    this.#fetcher = fetcher;
    this.#buffer = new ProposalBuffer(shared);
    this.#onPromised = onPromised;
    this.#onLearned = onLearned;
  }

  prepare(sender: NodeInfo, { number, from }: PrepareMessage): void {
    const { acceptor, leader, learner, effects, settings, incarnation, writes } = this.#shared;
    acceptor.observe(number);
    this.#directive('prepare', number, from, from);
    // The candidate knows that every round before `from` is committed. If `from` lies beyond the rounds whose voters this node knows (`reach`),
    // this node is behind. It cannot vote, so it fetches the missing entries (H91).
    if (from > this.#shared.window.reach) this.#fetcher.noteMissing(sender, from - 1);
    const bound = this.#shared.votesFrom(from);
    if (bound === undefined) return;
    if (acceptor.refuses(number)) return this.#supplant(sender, number);
    if (from <= learner.committed) return this.#converged(sender, number, from, learner.committed);
    // Too many writes are waiting for the disk, so send no answer. The candidate asks again, and the disk may have caught up by then (H87).
    if (writes.isFull) return;
    if (!sameCoordNum(this.#granted, number)) {
      const vote = settings.voter.contemplateCandidate({ round: from, number, candidate: number.node, leader });
      if (vote.vote === 'abstain') {
        effects.send([sender], { type: 'abstention', number, incarnation, data: vote.data });
        return;
      }
    }
    this.#granted = number;
    const { accepted, through } = acceptor.report(bound, settings.tuning.messageEntryBytesMax);
    const { committed } = learner;
    this.#promise(sender, { type: 'promise', number, incarnation, from: bound, through, accepted, committed });
  }

  /** Promises the reply's coordination number. Sends the reply once the promise is durable. */
  #promise(sender: NodeInfo, reply: PromiseMessage | SupportMessage): void {
    const { acceptor, effects, writes } = this.#shared;
    this.#shared.hasVoted = true;
    const record = acceptor.promise(reply.number);
    // The answer to a heartbeat (`support`) reports no entries. If its number is already durable, the answer is sent at once, and does not wait for
    // pending writes. Otherwise, a slow disk would look like a lost link to the leader.
    if (reply.type === 'support' && sameCoordNum(writes.promised, reply.number)) effects.send([sender], reply);
    else if (record === undefined) effects.sendDurably(sender, reply);
    else effects.persist([record], [{ type: 'send', to: [sender], message: reply }]);
    this.#onPromised(reply.number);
  }

  #supplant(sender: NodeInfo, refused: CoordNum): void {
    const { acceptor, effects } = this.#shared;
    effects.send([sender], { type: 'supplanted', refused, greatest: acceptor.greatest ?? refused });
  }

  /** Tells the sender that the rounds `from` to `to` are already committed, and sends it those of their entries that are in memory. */
  #converged(sender: NodeInfo, refused: CoordNum, from: RoundNum, to: RoundNum): void {
    const { acceptor, learner, effects, settings } = this.#shared;
    const { committed } = learner;
    effects.send([sender], {
      type: 'converged',
      refused,
      greatest: acceptor.greatest ?? refused,
      round: from,
      committed,
    });
    const entries = learner.slice(from, to, settings.tuning.messageEntryBytesMax);
    if (entries.length > 0) effects.send([sender], { type: 'entries', entries, committed });
  }

  propose(sender: NodeInfo, message: ProposeMessage): void {
    const { number, from, entries } = message;
    this.#shared.acceptor.observe(number);
    this.#directive('accept', number, from, from + entries.length - 1);
    this.#vote(sender, message);
  }

  /**
   * Votes on the buffered proposals that were too far ahead of the last committed round when they arrived, and that this voter may accept now. A
   * late vote is safe, because it equals a vote on a message that the network has delayed (rule P11).
   */
  resume(): void {
    for (const message of this.#buffer.takeDue()) this.#vote(this.#shared.nodeOf(message.number.node), message);
  }

  #vote(sender: NodeInfo, message: ProposeMessage): void {
    const { number, from, entries, repeated } = message;
    const { acceptor, isConfirmed, participation, writes } = this.#shared;
    if (participation.type === 'passive' || !isConfirmed) return;
    if (acceptor.refuses(number)) return this.#supplant(sender, number);
    const fresh: Run[] = [];
    const known: Run[] = [];
    const held: Run[] = [];
    for (let index = 0; index < entries.length; index += 1) {
      const round = from + index;
      const entry = entries[index] as Entry;
      if (this.#shared.learner.knows(round)) addToRuns(known, round, number, entry);
      else if (acceptor.contradicts(round, number, entry))
        this.#shared.distrust(sender.id, `the peer proposes two entries under one number in round ${round} (P4)`);
      else if (acceptor.holds(round, number)) addToRuns(held, round, number, entry);
      else if (!writes.isFull && this.#mayAccept(sender, { round, number, entry }, from, repeated === true))
        addToRuns(fresh, round, number, entry);
    }
    this.#buffer.keep(message);
    for (const run of known) this.#converged(sender, number, run.from, endOf(run));
    for (const run of held) this.#confirm(sender, number, run.from, endOf(run));
    if (fresh.length > 0) this.#accept(sender, number, fresh);
  }

  #mayAccept(sender: NodeInfo, proposal: Proposal, messageFrom: RoundNum, isRepeated: boolean): boolean {
    const { round, number } = proposal;
    const { acceptor, learner, settings, effects, incarnation } = this.#shared;
    if (!this.#shared.mayVote(round)) return false;
    const { acceptAheadMax, openBytesMax } = settings.tuning;
    // If a message begins at or before the first uncommitted round, all its rounds are exempt from the byte limit. Otherwise, a full voter would
    // accept only one of these rounds each time that the leader resends the message.
    const isNeeded = messageFrom <= learner.committed + 1 || acceptor.acceptedIn(round) !== undefined;
    const isFull = acceptor.bytes > openBytesMax * 2 && !isNeeded;
    if (isFull || round > learner.committed + acceptAheadMax) {
      // A leader obeys the same limits on bytes and rounds. If its proposal exceeds them here, the leader must know of commits that this
      // node has missed, so fetch them.
      this.#fetcher.noteGap(sender);
      return false;
    }
    const vote = voteOn(settings.voter, proposal, isRepeated);
    if (vote.vote === 'nay') {
      effects.send([sender], { type: 'rejection', number, incarnation, round, data: vote.data });
      return false;
    }
    if (vote.data.length > 0) this.#data.set(round, vote.data);
    return true;
  }

  /** The data that the voter hook has returned with its yes votes on the current message, by round. */
  readonly #data = new Map<RoundNum, Uint8Array>();

  #accept(sender: NodeInfo, number: CoordNum, fresh: readonly Run[]): void {
    const { acceptor, learner, effects, incarnation } = this.#shared;
    const { committed } = learner;
    this.#shared.hasVoted = true;
    for (const run of fresh) {
      const { from, entries } = run;
      const record = acceptor.accept(number, from, entries);
      const data =
        this.#data.size === 0 ? noData : entries.map((_, at) => this.#data.get(from + at) ?? new Uint8Array());
      const message = { type: 'acceptance', number, incarnation, from, to: endOf(run), committed, data } as const;
      effects.persist([record], [{ type: 'send', to: [sender], message }]);
    }
    this.#data.clear();
    this.#onPromised(number);
  }

  /** Repeats an earlier acceptance, because the first answer may have been lost. */
  #confirm(sender: NodeInfo, number: CoordNum, from: RoundNum, to: RoundNum): void {
    const { learner, effects, incarnation } = this.#shared;
    const { committed } = learner;
    effects.sendDurably(sender, { type: 'acceptance', number, incarnation, from, to, committed, data: noData });
  }

  /**
   * Votes on a heartbeat as if it were a proposed no-op, but stores no entry. Answering also promises the leader's number, and that promise
   * must be durable. In an idle cluster, the number is already promised, and nothing is written.
   */
  lead(sender: NodeInfo, { number, beat }: LeadMessage): void {
    const { acceptor, incarnation, learner, participation, settings } = this.#shared;
    const { committed } = learner;
    acceptor.observe(number);
    this.#directive('lead', number, committed + 1, committed);
    if (participation.type === 'passive' || !this.#shared.mayVote(committed + 1)) return;
    if (acceptor.refuses(number)) return this.#supplant(sender, number);
    const vote = settings.voter.contemplateProposal(committed + 1, number, settings.entries.noop, true);
    if (vote.vote === 'yea')
      this.#promise(sender, { type: 'support', number, incarnation, beat, committed, data: vote.data });
  }

  /**
   * Handles a `commit` message, which contains only the ids of the entries. If this node has not accepted exactly the committed
   * proposal of a round, it fetches the entry (rule P8).
   */
  commit(sender: NodeInfo, { number, from, ids }: CommitMessage): void {
    const { acceptor, learner, effects } = this.#shared;
    acceptor.observe(number);
    this.#directive('commit', number, from, from + ids.length - 1);
    const learned: Run[] = [];
    let missing: RoundNum | undefined;
    for (let index = 0; index < ids.length; index += 1) {
      const round = from + index;
      if (learner.knows(round)) continue;
      const held = acceptor.acceptedIn(round);
      if (
        held === undefined ||
        !sameCoordNum(held.number, number) ||
        !sameBytes(held.entry.id, ids[index] as Uint8Array)
      ) {
        missing = round;
        continue;
      }
      learner.learn(round, number, held.entry);
      addToRuns(learned, round, number, held.entry);
    }
    for (const run of learned) {
      this.#onLearned(run);
      effects.persistLater({ type: 'commit', number, from: run.from, to: endOf(run) });
    }
    if (missing !== undefined) this.#fetcher.noteMissing(sender, missing);
    else if (learner.hasGap) this.#fetcher.noteGap(sender);
  }

  /**
   * Handles an `entries` message, which contains committed entries in full. If the disk does not keep up, drops the entries, and
   * fetches them again later (H87).
   *
   * If the message contradicts an entry that this node knows to be committed, the whole message is dropped (H80). An entry for a round
   * beyond the window is not stored, and counts only as a sign that this node is behind (H78). The exception is the entry that directly
   * follows the last round known to be committed.
   */
  entries(sender: NodeInfo, proposals: readonly Proposal[]): void {
    const { acceptor, learner, effects, window, writes } = this.#shared;
    if (writes.isFull) return;
    const contradiction = proposals.find(({ round, entry }) => learner.contradicts(round, entry));
    if (contradiction !== undefined)
      return this.#shared.distrust(
        sender.id,
        `the peer contradicts the committed entry of round ${contradiction.round}`,
      );
    const news: Proposal[] = [];
    const learned: Run[] = [];
    for (const proposal of proposals) {
      const { round, number, entry } = proposal;
      if (round > Math.max(window.reach, learner.committed + 1)) {
        this.#fetcher.noteMissing(sender, round);
        break;
      }
      if (learner.contradicts(round, entry)) {
        this.#shared.distrust(sender.id, `the peer sends two entries for round ${round} in one message`);
        break;
      }
      if (!learner.learn(round, number, entry)) continue;
      // Take note of the coordination number only if the entry is new. An entry that this node does not need must not be able to raise the counter
      // of this node's next election (H77).
      acceptor.observe(number);
      this.#shared.noteLeader(number);
      news.push(proposal);
      addToRuns(learned, round, number, entry);
    }
    for (const run of learned) this.#onLearned(run);
    if (news.length > 0) effects.persistLater({ type: 'entries', entries: news });
  }

  #directive(kind: 'prepare' | 'accept' | 'commit' | 'lead', number: CoordNum, from: RoundNum, to: RoundNum): void {
    const { effects, acceptor } = this.#shared;
    if (acceptor.promised !== undefined && compareCoordNums(number, acceptor.promised) < 0 && kind !== 'commit') return;
    if (kind !== 'prepare') this.#shared.noteLeader(number);
    effects.emit({ type: 'directive', kind, leader: number.node, number, rounds: { from, to }, at: effects.now });
  }

  privateFields(): object {
    return { '#granted': this.#granted, '#data': this.#data, '#buffer': this.#buffer };
  }
}
