import type { AnyLogEntry, DueTimer, EventOfType, PaxakosEvent } from '@paxakos/core/contracts';
import type { InternalHost, Pace } from '@paxakos/core/internal';
import type { Connectivity } from './connectivity.ts';
import { findMajority } from './find-majority.ts';

export interface HeartbeatSenderParts {
  readonly interval: () => number;
  /** The interval between a leader's heartbeats. Default: `interval`. */
  readonly ofLeader: (() => number) | undefined;
  /** The measured latencies, which lengthen the waits for answers. They are 0 if the user has set the interval. */
  readonly pace: Pick<Pace, 'roundTripMs' | 'roundMs' | 'syncMs'>;
  readonly dependsOnState: boolean;
  readonly entry: (() => AnyLogEntry) | undefined;
}

// The following times are multiples of the interval. Together, they let a node notice within two intervals that it is cut off.
/**
 * If a node sees no sign of the leader for this long, it asks the other nodes. The limit is longer than one interval, so that a regular
 * heartbeat arrives first.
 */
const silenceMax = 1.25;
/** The time within which a majority must answer a leader's heartbeats. After that, the leader appends a no-op. */
const answerMax = 0.25;
/**
 * The maximum time that a proposal may stay open in an idle log. After that, this node searches for a majority, because both it and the
 * leader may be cut off.
 */
const openMax = 0.125;
/** The maximum time that a node spends searching for a majority. */
const searchMax = 0.5;

const never = Number.POSITIVE_INFINITY;

/**
 * Sends a leader's heartbeats, which add nothing to the log. Searches for a majority if the heartbeats are not answered, or if this node
 * does not lead and hears nothing from the leader.
 */
export class HeartbeatSender {
  readonly #host: InternalHost;
  readonly #connectivity: Connectivity;
  readonly #parts: HeartbeatSenderParts;
  readonly #timer: DueTimer;
  /**
   * The time at which the last search for a majority began. Before the first search, it is the node's start time, and infinite until the node starts.
   */
  #searchedAt = never;
  /** The time of the last heartbeat that this node has sent. */
  #beatAt = Number.NEGATIVE_INFINITY;
  /** The time of the first heartbeat that no majority has answered; infinite if all were answered. */
  #unansweredSince = never;
  /** The time at which an entry was last applied. */
  #appliedAt = Number.NEGATIVE_INFINITY;
  /** The time at which a heartbeat last arrived. */
  #ledAt = Number.NEGATIVE_INFINITY;
  /** In an idle log, the time of the first proposal that is not applied yet; infinite if no proposal is open. */
  #proposedAt = never;
  #isSearching = false;
  /**
   * True if this node led when its last search for a majority began, and the search had no clear result. Another node may already be leading, even
   * though this node's status has not changed yet.
   */
  #isLeadershipUnclear = false;

  constructor(host: InternalHost, connectivity: Connectivity, parts: HeartbeatSenderParts) {
    this.#host = host;
    this.#connectivity = connectivity;
    this.#parts = parts;
    this.#timer = host.dueTimer(
      () => this.#dueAt(),
      () => this.#onDue(),
    );
  }

  start(): void {
    const { clock, onEvent, signal } = this.#host;
    onEvent('init', () => {
      this.#searchedAt = clock.now();
      this.#timer.arm();
    });
    onEvent('apply', () => this.#onApply());
    onEvent('directive', (event) => this.#onDirective(event));
    // The interval depends on whether the node leads.
    onEvent('statusChange', ({ from, to }) => {
      this.#unansweredSince = never;
      if (from === 'leading' || to === 'leading') this.#timer.armSoon();
    });
    signal.addEventListener('abort', () => this.#connectivity.close(), { once: true });
  }

  #onApply(): void {
    if (this.#searchedAt === never) return;
    this.#appliedAt = this.#host.clock.now();
    this.#proposedAt = never;
    if (this.#connectivity.isCutOff || this.#parts.dependsOnState) this.#timer.armSoon();
    this.#connectivity.alive(this.#appliedAt);
  }

  #onDirective({ at, kind }: EventOfType<PaxakosEvent, 'directive'>): void {
    if (kind === 'lead') {
      this.#ledAt = at;
      if (this.#connectivity.isCutOff) this.#timer.arm();
    }
    // A leader appends a no-op if no majority answers its heartbeats. So if the log is idle, and a proposal arrives but is not
    // committed soon, this node may be cut off together with the leader.
    if (kind !== 'accept' || this.#ledAt < this.#appliedAt || this.#proposedAt !== never) return;
    this.#proposedAt = at;
    this.#timer.arm();
  }

  #dueAt(): number {
    if (this.#isSearching || this.#searchedAt === never) return never;
    const ms = this.#parts.interval();
    if (this.#leads) return Math.min(this.#nextBeatAt, this.#unansweredSince + this.#answerMs);
    // A heartbeat does not prove that a majority can be reached, but it is a reason to search again.
    if (this.#connectivity.isCutOff && this.#ledAt > this.#searchedAt) return this.#ledAt;
    // Heartbeats that this node sent as leader prove nothing unless a majority answered them.
    const heardAt = Math.max(this.#ledAt, this.#connectivity.lastAliveAt ?? this.#appliedAt);
    const since = this.#isLeadershipUnclear ? heardAt : Math.max(this.#searchedAt, heardAt);
    return Math.min(since + ms * silenceMax, this.#proposedAt + Math.max(ms * openMax, this.#parts.pace.roundMs * 2));
  }

  /**
   * True if this node leads and is not cut off. A leader that is cut off cannot commit anything, so it need not send frequent
   * heartbeats.
   */
  get #leads(): boolean {
    return this.#host.node.status === 'leading' && !this.#connectivity.isCutOff;
  }

  get #tripMs(): number {
    const { pace } = this.#parts;
    return pace.roundTripMs || pace.roundMs - pace.syncMs;
  }

  get #answerMs(): number {
    return Math.max(this.#parts.interval() * answerMax, this.#tripMs * 2);
  }

  get #nextBeatAt(): number {
    const { interval, ofLeader } = this.#parts;
    return Math.max(this.#beatAt, this.#searchedAt) + (ofLeader ?? interval)();
  }

  #onDue(): void {
    const now = this.#host.clock.now();
    const { participation, status } = this.#host.node;
    const isAble = participation.type !== 'passive' && status !== 'disoriented' && status !== 'failed';
    if (isAble && this.#leads && this.#parts.entry === undefined && this.#isAnswered(now)) {
      if (now >= this.#nextBeatAt) this.#send(now);
      return;
    }
    this.#searchedAt = now;
    this.#proposedAt = never;
    const wasUnclear = this.#isLeadershipUnclear;
    this.#isLeadershipUnclear = false;
    // An unclear result causes only one further search. Otherwise, a leader whose appends fail at once would search in a tight loop.
    if (isAble) this.#search(!wasUnclear && (status === 'leading' || this.#host.mandate() !== undefined));
  }

  #send(now: number): void {
    this.#beatAt = now;
    this.#unansweredSince = Math.min(this.#unansweredSince, now);
    this.#host.sendHeartbeat();
  }

  /** Returns false if no majority has answered this leader's heartbeats in time. */
  #isAnswered(now: number): boolean {
    const supportedAt = this.#host.mandate()?.supportedAt ?? Number.NEGATIVE_INFINITY;
    if (supportedAt >= this.#unansweredSince) {
      this.#unansweredSince = never;
      this.#connectivity.alive(supportedAt);
    }
    return now < this.#unansweredSince + this.#answerMs;
  }

  #search(mayRepeat: boolean): void {
    const { clock, signal } = this.#host;
    const { entry, interval, pace } = this.#parts;
    const from = clock.now();
    this.#isSearching = true;
    // With slow disks, a leader's no-op may need longer than the usual limit. It gets extra time only if a majority answers this heartbeat, which
    // shows that the network works.
    if (pace.roundMs * 3 > interval() * searchMax) this.#host.sendHeartbeat();
    const isSupported = (): boolean => (this.#host.mandate()?.supportedAt ?? Number.NEGATIVE_INFINITY) >= from;
    const answerMs = (): number => (isSupported() ? pace.roundMs : this.#tripMs);
    void findMajority(this.#host, () => Math.max(interval() * searchMax, answerMs() * 3), entry).then((result) => {
      this.#isSearching = false;
      this.#unansweredSince = never;
      if (signal.aborted) return;
      if (result === 'found') this.#connectivity.alive(clock.now());
      else if (result === 'none' && this.#appliedAt < from) this.#connectivity.lost();
      else this.#isLeadershipUnclear = mayRepeat;
      this.#timer.arm();
    });
  }
}
