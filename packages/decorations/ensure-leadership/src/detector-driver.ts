import type { AnyLogEntry, BidVerdict, Channel, DueTimer, NodeId, NodeInfo } from '@paxakos/core/contracts';
import { isPaxakosError } from '@paxakos/core/contracts';
import type { GuardedBids } from '@paxakos/core/internal';
import { type InternalHost, markedVersionOf } from '@paxakos/core/internal';
import { isEntryRefusal } from '@paxakos/errors/internal';
import { type Answer, decodeCanvass, encodeCanvass, type Question } from './canvass-message.ts';
import type { DetectorEffect, DetectorInput, SurveyResults } from './detector-terms.ts';
import { FailureDetector } from './failure-detector.ts';
import { LinkSurvey } from './link-survey.ts';
import { LogFeed } from './log-feed.ts';
import { type GivenTimes, viewOf } from './node-view.ts';
import { probeVersion } from './probe-message.ts';
import { ReadProxy } from './read-proxy.ts';
import { SurveyDriver } from './survey-driver.ts';

/** The options that the driver uses. */
export interface DetectorDriverParts extends GivenTimes {
  /** True if the user has set `intervalMs`. Packet loss then does not lengthen the time until a bid. */
  readonly isIntervalGiven: boolean;
  readonly dependsOnState: boolean;
  readonly entry: (() => AnyLogEntry) | undefined;
}

/** The number of recent questions to the leader and the voters whose send times are kept. Answers to older questions are ignored. */
const sentMax = 128;
const applied: DetectorInput = { type: 'applied' };

/** Feeds the failure detector with the events, messages and timer of a node, and carries out its effects. It decides nothing. */
export class DetectorDriver {
  readonly #host: InternalHost;
  readonly #entry: DetectorDriverParts['entry'];
  readonly #detector: FailureDetector;
  readonly #survey: LinkSurvey;
  readonly #surveyDriver: SurveyDriver;
  readonly #bids: GuardedBids;
  readonly #feed: LogFeed;
  readonly #timer: DueTimer;
  /** Carries requests for a heartbeat. */
  readonly #heartbeats: Channel;
  readonly #canvass: Channel;
  #lastId = 0;
  readonly #sentAt = new Map<number, number>();
  #attempts = 0;
  #lastError: unknown;

  constructor(host: InternalHost, parts: DetectorDriverParts) {
    const format = host.format('ensureLeadership', probeVersion);
    const view = viewOf(host, format, parts);
    this.#host = host;
    this.#entry = parts.entry;
    this.#survey = new LinkSurvey(view);
    this.#surveyDriver = new SurveyDriver(host, format, this.#survey);
    const surveyResults: SurveyResults = {
      isStandingAside: (now) => this.#survey.isStandingAside(now),
      lossMs: (now) => (parts.isIntervalGiven ? 0 : this.#survey.lossMs(now)),
    };
    this.#detector = new FailureDetector(view, surveyResults, host.random());
    this.#bids = host.guardBids((since, hasAnswered) => this.#guard(since, hasAnswered));
    this.#feed = new LogFeed(host, this.#bids);
    this.#timer = host.dueTimer(
      () => this.#detector.dueAt,
      () => this.#step({ type: 'time', armedFor: this.#timer.armedFor }),
    );
    this.#heartbeats = host.channel('leader');
    this.#heartbeats.onMessage((sender, bytes) => {
      if (format.accepts(sender.id, markedVersionOf(bytes))) host.sendHeartbeat([sender]);
    });
    this.#canvass = host.channel('canvass');
    const reads = new ReadProxy(host, this.#bids, (to, message) => this.#canvass.send([to], encodeCanvass(message)));
    this.#canvass.onMessage((sender, bytes) => {
      const message = format.accepts(sender.id, bytes[0]) ? decodeCanvass(bytes) : undefined;
      if (message?.type === 'question') this.#step({ type: 'question', from: sender, question: message });
      else if (message?.type === 'answer') this.#onAnswer(sender.id, message);
      else if (message !== undefined) reads.receive(sender, message);
    });
    this.#listen(parts.dependsOnState);
  }

  get attempts(): number {
    return this.#attempts;
  }

  get lastError(): unknown {
    return this.#lastError;
  }

  get hasLossyLinks(): boolean {
    return this.#survey.standing !== 'sound';
  }

  #listen(dependsOnState: boolean): void {
    const { likelyLeader, mandate, onEvent, random } = this.#host;
    onEvent('directive', (directive) => this.#step(directive));
    likelyLeader.onChange(() => {
      if (mandate() !== undefined) this.#step({ type: 'elected' });
    });
    onEvent('apply', () => {
      this.#feed.sendSoon();
      this.#step(applied);
      if (dependsOnState) this.#timer.armSoon();
    });
    for (const type of ['init', 'install'] as const)
      onEvent(type, () => this.#step({ type: 'started', draw: random() }));
    // The times at which this node checks the leader depend on the voters, which are unknown until the cluster is founded. So set the timer again.
    onEvent('activate', () => this.#timer.arm());
    onEvent('statusChange', ({ from }) => {
      if (from === 'leading') this.#timer.arm();
    });
  }

  #step(input: DetectorInput): void {
    for (const effect of this.#detector.step(input, this.#host.clock.now())) this.#perform(effect);
  }

  /**
   * Asks the detector whether this node may bid for leadership, and returns its verdict. An effect of the detector can cause this call, but the
   * detector is not re-entered: effects run only after `step` has returned.
   */
  #guard(since: number, hasAnswered: (member: NodeId) => boolean): BidVerdict {
    for (const effect of this.#detector.step({ type: 'mayBid', since, hasAnswered }, this.#host.clock.now())) {
      if (effect.type === 'verdict') return effect.verdict;
      this.#perform(effect);
    }
    return 'free';
  }

  #onAnswer(from: NodeId, answer: Answer): void {
    const { clock, pace } = this.#host;
    const askedAt = this.#sentAt.get(answer.id);
    if (askedAt === undefined) return;
    pace.noteRoundTrip(from, clock.now() - askedAt);
    this.#step({ type: 'answer', from, answer, askedAt });
  }

  #perform(effect: DetectorEffect): void {
    switch (effect.type) {
      case 'ask':
        return this.#ask(effect.urgency, effect.via);
      case 'answer':
        return this.#canvass.send([effect.to], encodeCanvass(effect.answer));
      case 'feed':
        return this.#feed.add(effect.to, effect.committed, effect.forMs);
      case 'detour':
        return this.#bids.reportDetour(effect.path);
      case 'warn':
        return this.#warn(effect.path);
      case 'append':
        return this.#attempt();
      case 'survey':
        return this.#surveyDriver.step({ type: 'suspicion' });
      case 'reconsider':
        return this.#bids.reconsider();
      case 'wake':
        return effect.isLazy ? this.#timer.armSoon() : this.#timer.arm();
      case 'verdict':
        return;
    }
  }

  #ask(urgency: Question['urgency'], via: NodeId): void {
    const { clock, node, openRounds } = this.#host;
    const voters = new Map<NodeId, NodeInfo>();
    for (const { members } of openRounds().clusters) for (const voter of members) voters.set(voter.id, voter);
    voters.delete(node.id);
    const receivers = [...voters.values()];
    const id = ++this.#lastId;
    this.#sentAt.set(id, clock.now()).delete(id - sentMax);
    this.#heartbeats.send(receivers, new Uint8Array());
    this.#canvass.send(receivers, encodeCanvass({ type: 'question', id, urgency, via, committed: node.committed }));
  }

  #warn(path: readonly NodeId[]): void {
    const reason = `this node reaches the leader "${path.at(-1)}" only through "${path[0]}": repair the link between this node and the leader`;
    this.#host.reportTrouble({ type: 'warning', reason });
  }

  #attempt(): void {
    this.#attempts += 1;
    void this.#append().then((error) => {
      this.#lastError = error;
      this.#step({ type: 'appended', draw: this.#host.random() });
    });
  }

  /** Appends an entry. Resolves to the error if the append fails, or to `undefined` if it succeeds. */
  async #append(): Promise<unknown> {
    const { appendNoop, node, reportError } = this.#host;
    const entry = this.#entry;
    const options = this.#bids.appendOptions;
    if (entry !== undefined) {
      try {
        await node.append(entry(), options);
        return undefined;
      } catch (error) {
        // An invalid entry must not leave the cluster without a leader, so a no-op replaces it.
        if (isPaxakosError(error) && !isEntryRefusal(error)) return error;
        reportError('entry', error);
      }
    }
    return appendNoop(options).then(
      () => undefined,
      (error: unknown) => error,
    );
  }
}
