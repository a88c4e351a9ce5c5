import type { Clock, CoordNum, Message, NodeId, RoundNum, Sender } from '../../contracts/index.ts';
import type { Pace } from '../../contracts/pace.ts';
import { Estimate } from '../../internal/index.ts';
import type { Protocol } from '../../protocol/index.ts';
import { sameCoordNum } from '../../protocol/terms/coord-num.ts';
import { majorityOf } from '../../protocol/terms/quorum.ts';
import type { Tuning } from '../../protocol/terms/settings.ts';
import type { Period } from './loop-watch.ts';
import type { CheckedOptions } from './node-options.ts';

/**
 * The timeout of an attempt is at least this many times the duration of a round. An attempt may need an election and a commit, which together wait
 * for three disk writes in sequence.
 */
const roundsPerAttempt = 4;
/** Longer measurements count as this many milliseconds, so that no limit grows without bound. */
const measuredMsMax = 15_000;
/** The number of this node's recent bids (attempts to become the leader) that are remembered, so that late answers to them can be timed. */
const bidsMax = 8;

/** Measures the speed of the cluster from this node's writes and messages, and raises the protocol's default timeouts on a slow cluster. */
export class PaceMeter implements Pace {
  readonly #clock: Clock;
  readonly #options: CheckedOptions;
  readonly #protocol: () => Protocol;
  readonly #tuning: { -readonly [Name in keyof Tuning | 'hangMs' | 'stuckMs']: number };
  readonly #sync = new Estimate();
  readonly #round = new Estimate();
  readonly #trips = new Map<NodeId, Estimate>();
  /** The round trip that stands for the whole cluster: the one to the leader, or else the one to the slowest voter in the fastest majority. */
  #trip: Estimate | undefined;
  /** One write and one round are timed at a time, so that the cost does not grow with the load. */
  #timedWrite: { readonly ticket: number; readonly at: number } | undefined;
  #lastWrite: Period = { from: 0, to: 0 };
  #timedRound: { readonly number: CoordNum; readonly round: RoundNum; readonly at: number } | undefined;
  /** This node's bids (attempts to become the leader) since it last saw a leader propose entries, the newest first. */
  #bids: readonly { readonly number: CoordNum; readonly at: number }[] = [];

  constructor(options: CheckedOptions, protocol: () => Protocol) {
    this.#clock = options.clock;
    this.#options = options;
    this.#protocol = protocol;
    this.#tuning = { ...options.tuning, hangMs: options.tuning.persistMsMax, stuckMs: options.tuning.persistMsMax / 2 };
  }

  /** The timeouts and limits that the protocol uses. They change only in `retune`, which never runs while the protocol processes an input. */
  get tuning(): Tuning {
    return this.#tuning;
  }

  get syncMs(): number {
    return this.#syncMs(this.#clock.now());
  }

  /**
   * The start and end of the last measured write, or of the pending write if that has already taken longer than usual. `usualMs` is the usual
   * duration of a write. Unlike `syncMs`, it ignores a single slow write that has ended.
   */
  get latestWrite(): Period & { readonly usualMs: number } {
    const now = this.#clock.now();
    const from = this.#timedWrite?.at ?? now;
    const usualMs = Math.min(this.#sync.typicalMs(now), this.#lastWrite.to - this.#lastWrite.from);
    return now - from > usualMs ? { from, to: now, usualMs: now - from } : { ...this.#lastWrite, usualMs };
  }

  get roundTripMs(): number {
    return this.#trip?.typicalMs(this.#clock.now()) ?? 0;
  }

  get roundMs(): number {
    return this.#roundMs(this.#clock.now());
  }

  #syncMs(now: number): number {
    const waitingMs = now - (this.#timedWrite?.at ?? now);
    return Math.min(Math.max(this.#sync.longestMs(now), waitingMs), this.#tuning.persistMsMax * 2);
  }

  #roundMs(now: number): number {
    return Math.max(this.#round.typicalMs(now), this.#syncMs(now) + (this.#trip?.typicalMs(now) ?? 0));
  }

  /**
   * Updates the timeouts that the user has not set. The resend interval follows the network's round trip, not the duration of a round. A lost message
   * lengthens a round, and must not also delay later resends.
   */
  retune(now: number): void {
    const { givenTuning, tuning } = this.#options;
    const resendMs = Math.min((this.#trip?.typicalMs(now) ?? 0) * 1.25, tuning.retransmitMsMax);
    this.#tuning.attemptMs = givenTuning.attemptMs ?? Math.max(tuning.attemptMs, this.#roundMs(now) * roundsPerAttempt);
    this.#tuning.retransmitMs = givenTuning.retransmitMs ?? Math.max(tuning.retransmitMs, resendMs);
    // Allows four times the usual duration of a write, because a write that begins a new file needs several disk syncs.
    const writesMs = Math.min(this.#sync.typicalMs(now), tuning.persistMsMax) * 4;
    this.#tuning.hangMs = givenTuning.persistMsMax ?? Math.max(tuning.persistMsMax, writesMs);
    this.#tuning.stuckMs = Math.max(tuning.persistMsMax / 2, writesMs);
  }

  noteWrite(ticket: number): void {
    this.#timedWrite ??= { ticket, at: this.#clock.now() };
  }

  noteDurable(ticket: number): void {
    if (this.#timedWrite?.ticket !== ticket) return;
    const now = this.#clock.now();
    this.#sync.note(now - this.#timedWrite.at, now);
    this.#lastWrite = { from: this.#timedWrite.at, to: now };
    this.#timedWrite = undefined;
  }

  noteRoundTrip(member: NodeId, ms: number): void {
    const { audience, leader, window } = this.#protocol().view;
    const now = this.#clock.now();
    if (!(ms >= 0) || !audience.some(({ id }) => id === member)) return;
    const estimate = this.#trips.get(member) ?? new Estimate();
    estimate.note(Math.min(ms, measuredMsMax), now);
    this.#trips.set(member, estimate);
    for (const [id, each] of this.#trips) if (!each.isKnown(now)) this.#trips.delete(id);
    const voters = window.latest?.members ?? [];
    const fastest = voters
      .flatMap(({ id }) => this.#trips.get(id) ?? [])
      .sort((a, b) => a.typicalMs(now) - b.typicalMs(now))
      .slice(0, majorityOf(voters.length) - 1);
    this.#trip = this.#trips.get(leader ?? '') ?? fastest.at(-1);
  }

  noteSent(message: Message): void {
    if (message.type !== 'prepare') this.#timeRound(message);
    else if (this.#protocol().mandate === undefined && !sameCoordNum(this.#bids[0]?.number, message.number))
      this.#bids = [{ number: message.number, at: this.#clock.now() }, ...this.#bids].slice(0, bidsMax);
  }

  noteReceived({ cluster, id }: Sender, message: Message): void {
    const protocol = this.#protocol();
    if (cluster !== protocol.view.clusterId) return;
    if (message.type === 'support') {
      const { mandate } = protocol;
      const at = sameCoordNum(mandate?.number, message.number) ? mandate?.support.sentAt.get(message.beat) : undefined;
      if (at !== undefined) this.noteRoundTrip(id, this.#clock.now() - at);
    } else if (message.type === 'promise' && !sameCoordNum(protocol.bid, message.number)) {
      // This promise came after the election timed out, so give the next election more time. Silence does not raise the timeout, so calls still
      // fail quickly in an outage.
      const bid = this.#bids.find(({ number }) => sameCoordNum(number, message.number));
      const now = this.#clock.now();
      if (bid !== undefined) this.#round.backOff(Math.min(now - bid.at, measuredMsMax), now);
    } else if (id === protocol.view.leader) this.#timeRound(message);
  }

  /** Measures the time from a proposal to its commit. This works on followers too, because they see the same interval as the leader. */
  #timeRound(message: Message): void {
    if (message.type !== 'propose' && message.type !== 'commit') return;
    const { from, number } = message;
    const timed = sameCoordNum(this.#timedRound?.number, number) ? this.#timedRound : undefined;
    if (message.type === 'propose') {
      if (this.#bids.length > 0) this.#bids = [];
      this.#timedRound = timed ?? { number, round: from, at: this.#clock.now() };
    } else if (timed !== undefined && from + message.ids.length > timed.round) {
      const now = this.#clock.now();
      if (from <= timed.round) this.#round.note(Math.min(now - timed.at, measuredMsMax), now);
      this.#timedRound = undefined;
    }
  }
}
