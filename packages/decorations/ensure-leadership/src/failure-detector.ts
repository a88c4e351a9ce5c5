import type { BidVerdict, NodeId } from '@paxakos/core/contracts';
import { hopsMax, type Question } from './canvass-message.ts';
import { type Contact, following, type Inquiry, inquiring, type Turn } from './detector-state.ts';
import type { DetectorEffect, DetectorInput, Directive, NodeView, SurveyResults } from './detector-terms.ts';
import {
  checkMs,
  cycleMs,
  freshMs,
  gapMs,
  longAgo,
  missesIn,
  never,
  pauseMs,
  pausesMax,
  questions,
  stepMs,
  stepMsMax,
  turnMs,
  warnAt,
} from './detector-times.ts';
import { LeaderSigns } from './leader-signs.ts';

type InputOf<Type> = Extract<DetectorInput, { readonly type: Type }>;

const noEffects: readonly DetectorEffect[] = [];
const nobody = (): boolean => false;

/**
 * Decides when the leader counts as failed, so that this node may bid. A broken link of one node must not depose a working leader.
 *
 * The node repeats its question until the leader answers. If the answer is overdue, the other voters ask the leader too, and report the result (a
 * pre-vote). If one of them reaches the leader, this node routes through that voter (a detour). If a majority misses the leader, core may bid.
 *
 * The detector is pure. Call `step` with each input, carry out the returned effects, and pass the input `time` at `dueAt`.
 */
export class FailureDetector {
  contact: Contact = following;
  turn: Turn = { name: 'unstarted' };
  readonly #node: NodeView;
  readonly #survey: SurveyResults;
  readonly #signs: LeaderSigns;
  /** A random number from 0 to 1, which chooses the moment at which this node checks the leader. */
  #draw: number;
  /** The time of the last question. In a busy cluster, also the last time at which this node decided that no question was needed. */
  #askedAt = longAgo;
  /** The last answer from a leader. A leader that `lacksDecoration` accepts no calls that a peer forwards. */
  #reached: { readonly leader: NodeId; readonly at: number; readonly lacksDecoration: boolean } | undefined;
  /**
   * The period in which other nodes have reported that the leader's answer is overdue. This node offers to relay their messages to the leader only if
   * the leader has answered this node during that period.
   */
  #doubted = { from: longAgo, until: longAgo };
  /**
   * The time and the effects of the current call of `step`. `#effects` is created lazily, because most steps only note an applied entry, have no
   * effect, and must allocate nothing.
   */
  #now = longAgo;
  #effects: DetectorEffect[] | undefined;

  constructor(node: NodeView, survey: SurveyResults, draw: number) {
    this.#node = node;
    this.#survey = survey;
    this.#signs = new LeaderSigns(node);
    this.#draw = draw;
  }

  step(input: DetectorInput, now: number): readonly DetectorEffect[] {
    this.#now = now;
    this.#take(input);
    const effects = this.#effects ?? noEffects;
    this.#effects = undefined;
    return effects;
  }

  /** The time at which the detector needs the input `time`. */
  get dueAt(): number {
    return Math.min(this.#questionDueAt, this.#turnDueAt);
  }

  get #questionDueAt(): number {
    const { inquiry } = this.contact;
    return inquiry === undefined ? never : this.#askedAt + gapMs(this.#node, inquiry.since, this.#askedAt);
  }

  get #turnDueAt(): number {
    const { turn } = this;
    const node = this.#node;
    if (turn.name === 'unstarted' || turn.name === 'appending' || node.isLeading) return never;
    const { since, turnAt } = turn.quiet;
    if (this.#isCheckOpen) return Math.max(this.#silentSince, turnAt) + checkMs(node);
    const parts = { node, voters: node.latestVoters, intervalMs: node.intervalMs, draw: this.#draw };
    // Without the margin, a rounding error could schedule the check that has just been made.
    return since + turnMs(parts, turnAt - since + 0.001);
  }

  #take(input: DetectorInput): void {
    switch (input.type) {
      case 'started':
      case 'appended':
        return this.#restartTurns(input);
      case 'applied':
        return this.#onApplied();
      case 'elected':
        this.#signs.noteAlive(this.#now);
        return this.#follow();
      case 'time':
        return this.#onTime(input.armedFor);
      case 'directive':
        return this.#onDirective(input);
      case 'question':
        return this.#onQuestion(input);
      case 'answer':
        return this.#onAnswer(input);
      case 'mayBid':
        return this.#emit({ type: 'verdict', verdict: this.#decideBid(input) });
    }
  }

  /**
   * Handles the timer. Repeats the question to the leader first, and only then looks at the timeout of the check. The order matters: `#askAgain`
   * detects a pause of this process, and such a pause extends that timeout.
   */
  #onTime(armedFor: number): void {
    const questionDueAt = this.#questionDueAt;
    if (this.#now >= questionDueAt) this.#askAgain(Math.max(questionDueAt, armedFor));
    if (this.#now >= this.#turnDueAt) this.#takeTurn();
  }

  #emit(effect: DetectorEffect): void {
    this.#effects ??= [];
    this.#effects.push(effect);
  }

  // Values derived from the state. Nothing in this section changes the state.

  /** The time by which the leader should have answered; infinite if no question is open. */
  get #overdueAt(): number {
    const { inquiry } = this.contact;
    if (inquiry === undefined) return never;
    const from = Math.max(inquiry.since, this.#signs.aliveAt, inquiry.resumedAt);
    return from + this.#node.answerMs + this.#survey.lossMs(this.#now);
  }

  /** The time from which the leader counts as silent. It is postponed while a candidate may still win an election. */
  get #silentSince(): number {
    return Math.max(this.#overdueAt, this.#signs.electingUntil);
  }

  /** The number of missed questions since the last sign of a working leader. */
  get #misses(): number {
    return missesIn(this.#node, this.#now - this.#silentSince);
  }

  /**
   * The number of questions that the leader has not answered. Unlike `#misses`, it ignores heartbeats, which still arrive if only the direction
   * towards the leader is broken.
   */
  get #unanswered(): number {
    return missesIn(this.#node, this.#now - ((this.contact.inquiry?.since ?? never) + this.#node.answerMs));
  }

  get #isCheckOpen(): boolean {
    return this.turn.name === 'checking' && this.contact.name !== 'following';
  }

  get #mayAsk(): boolean {
    return this.#node.mayAsk && !this.#node.hasMandate;
  }

  /**
   * Returns true if a majority of the voters, this node among them, gets no answer from the leader. A voter without this decoration cannot report
   * that, so it counts towards the majority if `hasAnswered` shows that it is reachable.
   */
  #isVacant(hasAnswered: (member: NodeId) => boolean): boolean {
    const node = this.#node;
    const { voters } = node;
    const { inquiry } = this.contact;
    // If this node has had to reach the leader through other voters, those voters ask the leader constantly, so some question will get lost. One
    // missed answer is then not enough.
    const needed = inquiry?.hadDetour ? questions : 1;
    const missing = voters.filter(({ id }) => {
      const answer = inquiry?.answers.get(id);
      return (
        id === node.id ||
        (answer === undefined ? node.mayLackDecoration(id) && hasAnswered(id) : answer.misses >= needed)
      );
    });
    const isAlone = voters.length === 1 && voters[0]?.id === node.id;
    return isAlone || (missing.length * 2 > voters.length && this.#misses >= needed);
  }

  /** Returns the number of missed questions that this node reports to `member`. One more than `questions` also says that this node is not bidding. */
  #missesFor(member: NodeId): number {
    const misses = this.#misses;
    // If a majority has approved this node's bid, report no misses, so that no rival starts another election.
    if (this.#node.isBidding) return this.contact.name === 'vacant' ? 0 : misses;
    // `#misses` stays 0 for a while after another node's bid. Ignore that delay in an answer to the candidate itself. The candidate may be waiting
    // for an earlier bid of this node, and must learn that this earlier bid is over.
    const isCandidate = member === this.#signs.candidate;
    const isIdle = (isCandidate ? missesIn(this.#node, this.#now - this.#overdueAt) : misses) === questions;
    return isIdle ? questions + 1 : misses;
  }

  // The transitions of `turn`.

  #restartTurns({ draw, type }: InputOf<'started' | 'appended'>): void {
    if (type === 'appended' || this.turn.name !== 'appending')
      this.turn = { name: 'waiting', quiet: { since: this.#now, turnAt: longAgo } };
    this.#draw = draw;
    this.#emit({ type: 'wake' });
  }

  /** Restarts the period without entries (`turn.quiet`), from whose beginning this node's checks of the leader are scheduled. */
  #rest(): void {
    const { turn } = this;
    if (turn.name !== 'waiting' && turn.name !== 'checking') return;
    turn.quiet.since = this.#now;
    turn.quiet.turnAt = longAgo;
    if (turn.name === 'checking') this.turn = { name: 'waiting', quiet: turn.quiet };
  }

  #takeTurn(): void {
    const { contact, turn } = this;
    if (turn.name !== 'waiting' && turn.name !== 'checking') return;
    if (!this.#isCheckOpen) {
      turn.quiet.turnAt = this.#now;
      this.turn = { name: 'checking', quiet: turn.quiet };
      return this.#inquire();
    }
    const isLedElsewhere = contact.path !== undefined && !this.#isVacant(nobody);
    if (!this.#node.mayAppend || isLedElsewhere) return this.#rest();
    this.turn = { name: 'appending' };
    this.#emit({ type: 'append' });
  }

  // The transitions of `contact`.

  /** Asks for the leader, unless a question is open already. */
  #inquire(): void {
    if (this.contact.name !== 'following' || !this.#mayAsk) return;
    const inquiry: Inquiry = {
      since: this.#now,
      leader: this.#node.leader,
      answers: new Map(),
      pauses: 0,
      resumedAt: longAgo,
      hadDetour: false,
      hasWarned: false,
    };
    this.contact = { name: 'asking', inquiry };
    this.#ask('first');
    this.#emit({ type: 'wake' });
  }

  #ask(urgency: Question['urgency']): void {
    this.#askedAt = this.#now;
    this.#emit({ type: 'ask', urgency, via: this.contact.path?.[0] ?? '' });
  }

  #askAgain(dueAt: number): void {
    const { inquiry } = this.contact;
    if (inquiry === undefined || !this.#mayAsk) return this.#follow();
    if (this.#now - dueAt > pauseMs(this.#node) && inquiry.pauses < pausesMax) {
      // This process must handle the messages that arrived during its pause before it concludes that the leader is gone.
      inquiry.pauses += 1;
      inquiry.resumedAt = this.#now;
    }
    this.#chooseDetour(inquiry);
    this.#ask(this.#unanswered > 0 ? 'overdue' : 'again');
    // Start measuring packet loss if the leader's messages arrive, but three questions went unanswered, and no voter offers a path to the leader.
    // Also measure again while earlier losses lengthen the timeout, because these losses may have ended.
    const isHeard = this.#signs.heardAt > inquiry.since && this.#node.leader === inquiry.leader;
    const isLossy = isHeard && this.#unanswered === questions && this.contact.path === undefined;
    if (isLossy || this.#survey.lossMs(this.#now) > 0) this.#emit({ type: 'survey' });
    this.#emit({ type: 'reconsider' });
  }

  /** Takes the shortest path to the leader that another voter offers. */
  #chooseDetour(inquiry: Inquiry): void {
    const node = this.#node;
    const { answers } = inquiry;
    for (const [id, { at }] of answers) if (this.#now > at + freshMs(node)) answers.delete(id);
    const [path] = (this.#unanswered < questions ? [] : [...answers.values()])
      .map((answer) => answer.path)
      .filter((offered) => offered.length > 1 && !offered.includes(node.id))
      .sort((a, b) => a.length - b.length);
    this.#enter(inquiring(inquiry, path, this.contact.name === 'vacant'));
    if (path === undefined) return;
    inquiry.hadDetour = true;
    if (inquiry.hasWarned || this.#now < warnAt(node, inquiry.since)) return;
    inquiry.hasWarned = true;
    this.#emit({ type: 'warn', path });
  }

  #follow(): void {
    this.#enter(following);
  }

  #enter(contact: Contact): void {
    if (contact.path?.join() !== this.contact.path?.join()) this.#emit({ type: 'detour', path: contact.path });
    this.contact = contact;
  }

  #onReached(leader: NodeId, lacksDecoration: boolean): void {
    // A leader sends a heartbeat with its answer. If that heartbeat has not updated `aliveAt`, the leader commits nothing or has been replaced, so
    // its answer does not count.
    if (this.#signs.aliveAt < this.#now - stepMs(this.#node)) return;
    this.#reached = { leader, at: this.#now, lacksDecoration };
    this.#follow();
  }

  #decideBid({ hasAnswered, since }: InputOf<'mayBid'>): BidVerdict {
    const node = this.#node;
    // A new cluster has no leader to protect.
    if (node.isNew) return 'free';
    const { inquiry, path } = this.contact;
    const isVacant = this.#isVacant(hasAnswered) && !this.#survey.isStandingAside(this.#now);
    if (inquiry !== undefined) this.#enter(inquiring(inquiry, path, isVacant));
    // Both verdicts allow the bid, but `'vacant'` requires a majority that does not rely on voters without this decoration. Such a voter cannot
    // report that it misses the leader, and may still follow a working one. This node must then not promise its own bid early, which would make it
    // reject that leader (H56).
    if (isVacant) return this.#isVacant(nobody) ? 'vacant' : 'free';
    this.#inquire();
    const isLed = path !== undefined || (this.#signs.aliveAt >= since && node.leader !== node.id);
    return isLed ? 'led' : 'unknown';
  }

  // The handlers for applied entries and for messages from other nodes.

  #onApplied(): void {
    const { turn } = this;
    const node = this.#node;
    const now = this.#now;
    if (turn.name === 'unstarted') return;
    // While the log is idle, this node's checks are far apart. After an entry, the next check is due earlier.
    if (turn.name !== 'appending' && turn.quiet.turnAt > turn.quiet.since) this.#emit({ type: 'wake', isLazy: true });
    this.#rest();
    if (this.contact.name !== 'following' || now < this.#askedAt + cycleMs(node)) return;
    this.#askedAt = now;
    // In a busy cluster, ask only if the leader itself has been silent, or if commits are slow. The round trip of the answer then shows whether the
    // network is the cause of the slow commits.
    if (this.#signs.aliveAt < now - node.intervalMs || node.commitMs > stepMsMax) this.#inquire();
  }

  #onDirective(directive: Directive): void {
    const { kind, leader } = directive;
    const { turn } = this;
    this.#signs.note(directive);
    if (this.contact.name !== 'following') {
      if (kind === 'lead' && this.#node.mayLackDecoration(leader)) this.#onReached(leader, true);
      this.#emit({ type: 'reconsider' });
    }
    if (turn.name !== 'checking' || this.#signs.aliveAt < turn.quiet.turnAt) return;
    this.turn = { name: 'waiting', quiet: turn.quiet };
    this.#emit({ type: 'wake' });
  }

  #onQuestion({ from, question: { committed, id, urgency, via } }: InputOf<'question'>): void {
    const node = this.#node;
    const now = this.#now;
    const answer = (misses: number, path: readonly NodeId[]): void =>
      this.#emit({ type: 'answer', to: from, answer: { type: 'answer', id, misses, path } });
    if (node.hasMandate) return answer(0, [node.id]);
    if (urgency === 'first') return;
    if (urgency === 'overdue') {
      this.#doubted = { from: now > this.#doubted.until ? now : this.#doubted.from, until: now + freshMs(node) };
      if (now >= this.#askedAt + stepMs(node) / 2) this.#inquire();
    }
    if (via === node.id) this.#emit({ type: 'feed', to: from, committed, forMs: freshMs(node) });
    const reached = this.#unanswered < questions && now <= this.#doubted.until ? this.#reached : undefined;
    const isReached = reached !== undefined && reached.at >= this.#doubted.from;
    // Offer no path if the leader lacks this decoration, and so accepts no forwarded calls, or if this node cannot ask for the leader.
    if ((isReached && reached.lacksDecoration) || !this.#mayAsk) return answer(questions, []);
    const rest = isReached ? [reached.leader] : this.contact.path;
    answer(this.#missesFor(from.id), rest && rest.length < hopsMax ? [node.id, ...rest] : []);
  }

  #onAnswer({ answer, askedAt, from }: InputOf<'answer'>): void {
    if (answer.misses > questions) this.#signs.noteIdle(from, askedAt);
    if (answer.path.length === 1 && from === this.#node.leader) {
      // The leader answers every question, but this answer is to a repeated one. So the first question or its answer was lost: measure the packet
      // loss.
      const open = this.contact.inquiry;
      if (open?.leader === from && askedAt > open.since) this.#emit({ type: 'survey' });
      this.#onReached(from, false);
    }
    const { inquiry } = this.contact;
    if (inquiry === undefined || answer.id < (inquiry.answers.get(from)?.id ?? 0)) return;
    inquiry.answers.set(from, { ...answer, at: this.#now });
    this.#chooseDetour(inquiry);
    this.#emit({ type: 'reconsider' });
  }
}
