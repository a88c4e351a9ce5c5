import type {
  BidVerdict,
  Channel,
  DecorationHost,
  DueTimer,
  Format,
  GuardedBids,
  NodeId,
  NodeInfo,
} from '@paxakos/core/contracts';
import { markedVersionOf } from '@paxakos/core/plugin-kit';
import {
  type Answer,
  canvassVersion,
  decodeCanvass,
  encodeCanvass,
  hopsMax,
  type Question,
} from './canvass-message.ts';
import { LeaderSigns } from './leader-signs.ts';
import { LogFeed } from './log-feed.ts';
import { ReadProxy } from './read-proxy.ts';

/** The times of a canvass, in milliseconds. */
export interface CanvassTimes {
  readonly interval: () => number;
  /** The time that an answer needs on this network. */
  readonly answerMs: () => number;
}

/** The number of unanswered questions after which the leader counts as out of reach. One lost message must not cause an election. */
const questions = 3;
/** The time between two questions on a fast network is a sixth of the interval, but at most this many milliseconds. */
const stepMsMax = 100;
/** The number of late timers in a row that excuse the leader. Without a limit, a busy process would never elect one. */
const latesMax = 3;
/** After this many milliseconds without an answer, a node asks less often, and reports its detour. */
const lastingMs = 3_000;
/** The number of questions whose answers are recognised. */
const sentMax = 128;
const never = Number.POSITIVE_INFINITY;
const longAgo = Number.NEGATIVE_INFINITY;

/**
 * Asks for the leader until it answers. If it does not, the other voters ask it, too, and report what they find. If a majority misses the
 * leader, this node may bid. If a voter reaches it, this node takes a detour through that voter.
 */
export class Canvass {
  readonly signs: LeaderSigns;
  readonly #host: DecorationHost;
  readonly #times: CanvassTimes;
  readonly #heartbeats: Channel;
  readonly #channel: Channel;
  readonly #format: Format;
  readonly bids: GuardedBids;
  readonly #feed: LogFeed;
  readonly #timer: DueTimer;
  /** The time of the first question that the leader has not answered; infinite if it has answered. */
  #since = never;
  #askedAt = longAgo;
  #lastId = 0;
  readonly #sentAt = new Map<number, number>();
  /** The last answer of each other voter. */
  readonly #answers = new Map<NodeId, Answer & { readonly at: number }>();
  /** The last answer of a leader. One of an older release sends only a heartbeat, and takes no calls through a peer. */
  #reached: { readonly leader: NodeId; readonly at: number; readonly isOlder: boolean } | undefined;
  /** The period in which other nodes have missed the leader. Only an answer of the leader within it tells them anything. */
  #doubted = { from: longAgo, until: longAgo };
  #isEndorsed = false;
  #hadDetour = false;
  #isReported = false;
  #lates = 0;
  #lateAt = longAgo;

  constructor(host: DecorationHost, times: CanvassTimes) {
    this.#host = host;
    this.#times = times;
    this.signs = new LeaderSigns(host, times.interval);
    this.#format = host.format('ensureLeadership', canvassVersion);
    this.bids = host.guardBids((since, hasAnswered) => this.#verdict(since, hasAnswered));
    this.#feed = new LogFeed(host, this.bids);
    this.#timer = host.dueTimer(
      () => (this.#since === never ? never : this.#askedAt + this.#gapMs),
      () => this.#onDue(),
    );
    this.#heartbeats = host.channel('leader');
    this.#heartbeats.onMessage((sender, bytes) => {
      if (this.#format.accepts(sender.id, markedVersionOf(bytes))) host.sendHeartbeat([sender]);
    });
    this.#channel = host.channel('canvass');
    const reads = new ReadProxy(host, this.bids, (to, message) => this.#channel.send([to], encodeCanvass(message)));
    this.#channel.onMessage((sender, bytes) => {
      const message = this.#format.accepts(sender.id, bytes[0]) ? decodeCanvass(bytes) : undefined;
      if (message?.type === 'question') this.#onQuestion(sender, message);
      else if (message?.type === 'answer') this.#onAnswer(sender.id, message);
      else if (message !== undefined) reads.receive(sender, message);
    });
    host.onEvent('directive', (event) => {
      this.signs.note(event);
      if (this.#since === never) return;
      if (event.kind === 'lead' && this.#isOlder(event.leader)) this.#onReached(event.leader, true);
      this.bids.reconsider();
    });
    host.likelyLeader.onChange(() => {
      if (host.mandate() === undefined) return;
      this.signs.noteAlive(host.clock.now());
      this.#end();
    });
  }

  /** The time from which the silence of the leader counts; infinite if no question is open. */
  get silentSince(): number {
    const { aliveAt, electingUntil } = this.signs;
    return Math.max(Math.max(this.#since, aliveAt, this.#lateAt) + this.#times.answerMs(), electingUntil);
  }

  /** True if another member reaches a leader that no majority misses. */
  get isLedElsewhere(): boolean {
    return this.#host.likelyLeader.detour !== undefined && !this.#isVacant(() => false);
  }

  /** Asks for the leader, unless a question is open already. */
  check(): void {
    if (this.#since !== never || !this.#mayAsk) return;
    this.#since = this.#host.clock.now();
    this.#ask('first');
    this.#timer.arm();
  }

  /** Called for each applied entry. A busy node asks only if the entries do not come from the leader, or if it needs to know why they are slow. */
  noteApplied(now: number): void {
    this.#feed.sendSoon();
    if (this.#since !== never || now < this.#askedAt + this.#times.interval() * 2) return;
    this.#askedAt = now;
    if (this.signs.aliveAt < now - this.#times.interval() || this.#host.pace.roundMs > stepMsMax) this.check();
  }

  get #mayAsk(): boolean {
    const { id, members, participation, status } = this.#host.node;
    const isMember = participation.type !== 'passive' || members.all.some((member) => member.id === id);
    return isMember && status !== 'failed' && this.#host.mandate() === undefined;
  }

  get #stepMs(): number {
    return Math.min(this.#times.interval() / 2 / questions, stepMsMax);
  }

  get #gapMs(): number {
    const steps = this.#askedAt > this.#since + lastingMs ? questions : 1;
    return Math.max(this.#stepMs * steps, this.#times.answerMs() / 8);
  }

  /** Returns the number of questions since a time. One that is almost due counts, because the timers of two nodes differ a little. */
  #questionsSince(at: number): number {
    return Math.min(Math.max(Math.floor((this.#host.clock.now() - at) / this.#stepMs + 0.25), 0), questions);
  }

  get #unanswered(): number {
    return this.#questionsSince(this.#since + this.#times.answerMs());
  }

  #isOlder(member: NodeId): boolean {
    return this.#format.readBy(member) < canvassVersion;
  }

  #onDue(): void {
    if (!this.#mayAsk) return this.#end();
    const now = this.#host.clock.now();
    if (now - this.#timer.armedFor > this.#times.interval() / 4 && this.#lates < latesMax) {
      // This process was paused. It must handle the messages that arrived in the meantime before it concludes that the leader is gone.
      this.#lates += 1;
      this.#lateAt = now;
    }
    this.#chooseDetour();
    this.#ask(this.#unanswered > 0 ? 'overdue' : 'again');
    this.bids.reconsider();
  }

  /** Asks all voters, because this node may not know yet that another node leads. A leader also answers with a heartbeat. */
  #ask(urgency: Question['urgency']): void {
    const { clock, likelyLeader, node, openRounds } = this.#host;
    const voters = new Map<string, NodeInfo>();
    for (const { members } of openRounds().clusters) for (const voter of members) voters.set(voter.id, voter);
    voters.delete(node.id);
    const receivers = [...voters.values()];
    const id = ++this.#lastId;
    const via = likelyLeader.detour?.[0] ?? '';
    this.#askedAt = clock.now();
    this.#sentAt.set(id, this.#askedAt).delete(id - sentMax);
    this.#heartbeats.send(receivers, new Uint8Array());
    this.#channel.send(receivers, encodeCanvass({ type: 'question', id, urgency, via, committed: node.committed }));
  }

  #onQuestion(sender: NodeInfo, { committed, id, urgency, via }: Question): void {
    const { clock, mandate, node } = this.#host;
    const now = clock.now();
    const answer = (misses: number, path: readonly NodeId[]): void =>
      this.#channel.send([sender], encodeCanvass({ type: 'answer', id, misses, path }));
    if (mandate() !== undefined) return answer(0, [node.id]);
    if (urgency === 'first') return;
    if (urgency === 'overdue') {
      this.#doubted = { from: now > this.#doubted.until ? now : this.#doubted.from, until: now + this.#freshMs };
      if (now >= this.#askedAt + this.#stepMs / 2) this.check();
    }
    if (via === node.id) this.#feed.add(sender, committed, this.#freshMs);
    const { from, until } = this.#doubted;
    const reached = this.#unanswered < questions && now <= until ? this.#reached : undefined;
    const isReached = reached !== undefined && reached.at >= from;
    // The sender could not use an older leader, and a node that cannot ask knows of none.
    if ((isReached && reached.isOlder) || !this.#mayAsk) return answer(questions, []);
    const rest = isReached ? [reached.leader] : this.#host.likelyLeader.detour;
    answer(this.#misses, rest && rest.length < hopsMax ? [node.id, ...rest] : []);
  }

  get #misses(): number {
    const misses = this.#questionsSince(this.silentSince);
    // A candidate that a majority wanted is about to lead.
    if (this.#host.isBidding()) return this.#isEndorsed ? 0 : misses;
    return misses < questions ? misses : questions + 1;
  }

  /** The time for which a message of another node describes the present. That node may ask at its slowest rate, and lose two messages. */
  get #freshMs(): number {
    return Math.max(stepMsMax * questions, this.#times.answerMs() / 8) * questions;
  }

  #onAnswer(sender: NodeId, answer: Answer): void {
    const { clock, node, pace } = this.#host;
    const at = clock.now();
    const sentAt = this.#sentAt.get(answer.id);
    if (sentAt === undefined) return;
    pace.noteRoundTrip(sender, at - sentAt);
    if (answer.misses > questions) this.signs.noteIdle(sender, sentAt);
    if (answer.path.length === 1 && sender === node.leader) this.#onReached(sender, false);
    if (this.#since === never || answer.id < (this.#answers.get(sender)?.id ?? 0)) return;
    this.#answers.set(sender, { ...answer, at });
    this.#chooseDetour();
    this.bids.reconsider();
  }

  #onReached(leader: NodeId, isOlder: boolean): void {
    const at = this.#host.clock.now();
    // The heartbeat that comes with the answer has not counted, so the leader is stuck or replaced.
    if (this.signs.aliveAt < at - this.#stepMs) return;
    this.#reached = { leader, at, isOlder };
    this.#end();
  }

  #end(): void {
    this.#since = never;
    this.#lates = 0;
    this.#isEndorsed = false;
    this.#hadDetour = false;
    this.#isReported = false;
    this.#answers.clear();
    this.#chooseDetour();
  }

  /** Takes the shortest path to the leader that another voter offers. */
  #chooseDetour(): void {
    const { clock, likelyLeader, node, reportTrouble } = this.#host;
    const now = clock.now();
    for (const [id, { at }] of this.#answers) if (now > at + this.#freshMs) this.#answers.delete(id);
    const [detour] = (this.#unanswered < questions ? [] : [...this.#answers.values()])
      .map(({ path }) => path)
      .filter((path) => path.length > 1 && !path.includes(node.id))
      .sort((a, b) => a.length - b.length);
    if (detour?.join() !== likelyLeader.detour?.join()) this.bids.reportDetour(detour);
    if (detour === undefined) return;
    this.#hadDetour = true;
    if (this.#isReported || now < this.#since + this.#times.answerMs() * 4 + lastingMs) return;
    this.#isReported = true;
    const reason = `this node reaches the leader "${detour.at(-1)}" only through "${detour[0]}": repair the link between this node and the leader`;
    reportTrouble({ type: 'warning', reason });
  }

  /** Returns true if this node and a majority of the next round's voters miss the leader. A voter that cannot say so only has to answer. */
  #isVacant(hasAnswered: (member: NodeId) => boolean): boolean {
    const { node, openRounds } = this.#host;
    const voters = openRounds().clusters.findLast(({ from }) => from <= node.committed + 1)?.members ?? [];
    // A detour makes the voters ask all the time, so that one of their questions is bound to get lost.
    const needed = this.#hadDetour ? questions : 1;
    const missing = voters.filter(({ id }) => {
      const answer = this.#answers.get(id);
      return id === node.id || (answer === undefined ? this.#isOlder(id) && hasAnswered(id) : answer.misses >= needed);
    });
    const isAlone = voters.length === 1 && voters[0]?.id === node.id;
    return isAlone || (missing.length * 2 > voters.length && this.#questionsSince(this.silentSince) >= needed);
  }

  #verdict(since: number, hasAnswered: (member: NodeId) => boolean): BidVerdict {
    const { likelyLeader, node, promised } = this.#host;
    // A new cluster has no leader to protect.
    if (promised === undefined && node.committed === 0) return 'free';
    this.#isEndorsed = this.#isVacant(hasAnswered);
    // A voter that cannot answer the canvass may well have a leader, which this node must not come to refuse (H56).
    if (this.#isEndorsed) return this.#isVacant(() => false) ? 'vacant' : 'free';
    this.check();
    if (likelyLeader.detour !== undefined || (this.signs.aliveAt >= since && node.leader !== node.id)) return 'led';
    return 'unknown';
  }
}
