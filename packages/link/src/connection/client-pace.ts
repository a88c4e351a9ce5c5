import type { Clock } from '@paxakos/core/contracts';
import { Estimate } from '@paxakos/core/internal';
import type { AppendRequest, QueryRequest } from '../wire/client-message.ts';

/** Measurements above these limits, in milliseconds, are ignored, because they come from an outage or a pause. */
const tripMsMax = 4_000;
const callMsMax = 20_000;
/** The number of recent checks whose send times are kept. A check (a probe or a tally) asks the member whether it still has the open requests. */
const checksMax = 16;

/** Measures how fast the cluster answers this client. The default timeouts adapt to the result. Safety never depends on it. */
export class ClientPace {
  readonly #clock: Clock;
  readonly #trip = new Estimate();
  readonly #calls = { append: new Estimate(), query: new Estimate() };
  /**
   * Calls that began before the last measured call ended are not measured. So one delay counts once, however many concurrent calls it has affected.
   */
  readonly #measuredFrom = { append: Number.NEGATIVE_INFINITY, query: Number.NEGATIVE_INFINITY };
  /** The send times of the recent checks, by the id that their answers echo. */
  readonly #checks = new Map<number, number>();
  /** The time until the member answers a check, in milliseconds. It does not expire, because an idle client measures nothing. */
  roundTripMs = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** The time of a call that needs a majority, in milliseconds. */
  get callMs(): number {
    const now = this.#clock.now();
    const { append, query } = this.#calls;
    return Math.max(append.typicalMs(now), query.typicalMs(now), this.roundTripMs * 2);
  }

  onCheck(id: number): void {
    this.#checks.set(id, this.#clock.now());
    if (this.#checks.size > checksMax) this.#checks.delete(Math.min(...this.#checks.keys()));
  }

  onCheckAnswer(id: number): void {
    const sentAt = this.#checks.get(id);
    if (sentAt !== undefined) this.noteRoundTrip(sentAt);
    this.#checks.delete(id);
  }

  noteRoundTrip(sentAt: number): void {
    const now = this.#clock.now();
    if (now - sentAt > tripMsMax) return;
    this.#trip.note(now - sentAt, now);
    this.roundTripMs = this.#trip.typicalMs(now);
  }

  noteCall(body: AppendRequest | QueryRequest, startedAt: number): void {
    const now = this.#clock.now();
    const ms = now - startedAt;
    // A fast call ends before the client sends any check that could measure the round trip. So a call that beats the estimate
    // counts as a measurement.
    if (ms < this.roundTripMs) this.noteRoundTrip(startedAt);
    const needsMajority = body.type === 'append' || body.isLinearizable;
    if (!needsMajority || startedAt < this.#measuredFrom[body.type] || ms > callMsMax) return;
    this.#measuredFrom[body.type] = now;
    this.#calls[body.type].note(ms, now);
  }

  /** Excludes the open calls from the measurements. They wait for an outage to end, which says nothing about the cluster's speed. */
  onOutage(): void {
    const now = this.#clock.now();
    this.#measuredFrom.append = now;
    this.#measuredFrom.query = now;
  }
}
