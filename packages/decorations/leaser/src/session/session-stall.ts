import type { Clock, CommunicatorTrouble } from '@paxakos/core/contracts';

/**
 * The state of a stall, a period in which this process gets the answers to its lease entries too late (see `SessionStall`). All sessions of a process
 * share this object, so that a new session inherits the stall. Otherwise, a caller could bypass the stall by giving up and calling again.
 */
export interface Lag {
  /** True from the start of a stall until an entry of this process is answered in time. */
  isOn?: boolean;
  /** The milliseconds that earlier sessions have spent in this stall. The time between sessions does not count. */
  waitedMs?: number;
  isReported?: boolean;
}

/** If a session ends while its last renewal has been unanswered for this many milliseconds, the next session starts stalled: it sends only probes. */
const lagMsMin = 500;

/**
 * Detects a *stall*: the entries of a session may reach the log, but this process learns of them too late, for example while it catches up. The
 * process could then hold a lock without knowing, and each renewal would keep the others waiting (H119). So a stalled session renews nothing. It
 * sends only probes, which are entries without effect, until one is answered in time.
 */
export class SessionStall {
  readonly #clock: Clock;
  readonly #lag: Lag;
  /**
   * The id of the last renewal, and the time since which renewals have been unanswered. Cleared by a timely answer, or if this renewal certainly
   * had no effect.
   */
  #open: { readonly id: string; readonly since: number } | undefined;
  #since: number | undefined;

  constructor(clock: Clock, lag: Lag) {
    this.#clock = clock;
    this.#lag = lag;
    if (lag.isOn) this.#since = clock.now() - (lag.waitedMs ?? 0);
  }

  get isOn(): boolean {
    return this.#since !== undefined;
  }

  sending(id: string): void {
    this.#open = { id, since: this.#open?.since ?? this.#clock.now() };
  }

  /** Called if an entry has certainly not reached the log. */
  refused(id: string): void {
    if (this.#open?.id === id) this.#open = undefined;
  }

  /** Called when a renewal is due while the session is not valid. Starts a stall if an earlier renewal is still unanswered. */
  suspect(): void {
    this.#since ??= this.#open?.since;
    this.#lag.isOn ||= this.isOn;
  }

  /** Called for an answer that came in time. Returns true if it ends a stall. */
  answered(): boolean {
    const wasOn = this.isOn;
    this.#open = undefined;
    this.#since = undefined;
    this.#lag.isOn = false;
    this.#lag.waitedMs = 0;
    if (wasOn) this.#lag.isReported = false;
    return wasOn;
  }

  /** Called when the session has no claim left. */
  end(): void {
    if (this.#open !== undefined && this.#clock.now() - this.#open.since >= lagMsMin) this.suspect();
    if (this.#since !== undefined) this.#lag.waitedMs = this.#clock.now() - this.#since;
  }

  /** Returns a warning once per stall, after the stall has lasted for `durationMs`. */
  trouble(durationMs: number, awaited: () => string): CommunicatorTrouble | undefined {
    const ms = Math.round(this.#clock.now() - (this.#since ?? Number.POSITIVE_INFINITY));
    if (ms < durationMs || this.#lag.isReported) return undefined;
    this.#lag.isReported = true;
    const what = `this process waits for ${awaited()}, but has had no answer in time for ${ms} ms`;
    const why = 'It would not learn of a grant, so it gives up its place in line, and asks again once it gets answers';
    const remedy = 'Check that it reaches a majority and has caught up, or raise durationMs';
    return { type: 'warning', reason: `${what}. ${why}. ${remedy}` };
  }
}
