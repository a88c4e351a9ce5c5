import type { AnyLogEntry, DecorationHost, DueTimer, NodeInfo, Status } from '@paxakos/core/contracts';
import { isPaxakosError } from '@paxakos/core/contracts';
import { isEntryRefusal } from '@paxakos/core/plugin-kit';
import { Canvass, type CanvassTimes } from './canvass.ts';
import { turnMs } from './turn-ms.ts';

/** The dependencies of a monitor. */
export interface LeaderMonitorParts extends CanvassTimes {
  readonly dependsOnState: boolean;
  readonly entry: (() => AnyLogEntry) | undefined;
}

/** The statuses in which every append fails. */
const unable: ReadonlySet<Status> = new Set(['disoriented', 'outdated', 'failed']);

/**
 * If no entry is applied for a while, asks whether the leader is still there. If no leader answers, appends an entry, which
 * starts a bid once a majority misses the leader.
 */
export class LeaderMonitor {
  readonly #host: DecorationHost;
  readonly #parts: LeaderMonitorParts;
  readonly #canvass: Canvass;
  readonly #timer: DueTimer;
  #attempts = 0;
  #lastError: unknown;
  /**
   * The start of the current quiet period; infinite before the node starts. The period starts again when an entry is applied, when
   * an attempt ends, and when it is this node's turn but the node cannot lead.
   */
  #quietSince = Number.POSITIVE_INFINITY;
  /** The time at which this node last checked on the leader during the current quiet period. */
  #askedAt = Number.NEGATIVE_INFINITY;
  /** A random number from 0 to 1, which `turnMs` uses to choose the moment of this node's turn. */
  #draw: number;
  #isTrying = false;
  /** True from this node's turn until it bids, or learns that it need not. */
  #isAsking = false;

  constructor(host: DecorationHost, parts: LeaderMonitorParts) {
    this.#host = host;
    this.#parts = parts;
    this.#draw = host.random();
    this.#canvass = new Canvass(host, parts);
    this.#timer = host.dueTimer(
      () => this.#dueAt(),
      () => this.#onDue(),
    );
    const { onEvent } = host;
    onEvent('apply', () => {
      if (this.#quietSince === Number.POSITIVE_INFINITY) return;
      // While the log is idle, this node's turns are far apart. Once an entry is applied, the next turn is due earlier, so the timer must
      // be set again.
      const wasIdle = this.#askedAt > this.#quietSince;
      this.#rest();
      this.#canvass.noteApplied(this.#quietSince);
      if (wasIdle || parts.dependsOnState) this.#timer.armSoon();
    });
    onEvent('directive', () => {
      if (!this.#isAsking || this.#canvass.signs.aliveAt < this.#askedAt) return;
      this.#isAsking = false;
      this.#timer.arm();
    });
    for (const type of ['init', 'install'] as const) onEvent(type, () => this.#restart());
    // The turns depend on the voters, which are unknown before the founding.
    onEvent('activate', () => this.#timer.arm());
    onEvent('statusChange', ({ from }) => {
      if (from === 'leading') this.#timer.arm();
    });
  }

  get attempts(): number {
    return this.#attempts;
  }

  get lastError(): unknown {
    return this.#lastError;
  }

  /** Starts a new quiet period, and with it a new schedule of this node's turns. */
  #rest(): void {
    this.#quietSince = this.#host.clock.now();
    this.#askedAt = Number.NEGATIVE_INFINITY;
    this.#isAsking = false;
  }

  #restart(): void {
    this.#rest();
    this.#draw = this.#host.random();
    this.#timer.arm();
  }

  #dueAt(): number {
    const { node } = this.#host;
    const isOff = this.#quietSince === Number.POSITIVE_INFINITY || node.status === 'leading';
    if (this.#isTrying || isOff) return Number.POSITIVE_INFINITY;
    const intervalMs = this.#parts.interval();
    const silentSince = this.#isAsking ? this.#canvass.silentSince : Number.POSITIVE_INFINITY;
    if (silentSince < Number.POSITIVE_INFINITY) return Math.max(silentSince, this.#askedAt) + intervalMs / 2;
    const parts = { node, voters: this.#voters, intervalMs, draw: this.#draw };
    // Without the margin, rounding could yield the turn that has just been taken.
    return this.#quietSince + turnMs(parts, this.#askedAt - this.#quietSince + 0.001);
  }

  #onDue(): void {
    const isUnanswered = this.#isAsking && this.#canvass.silentSince < Number.POSITIVE_INFINITY;
    if (!isUnanswered) {
      this.#askedAt = this.#host.clock.now();
      this.#isAsking = true;
      return this.#canvass.check();
    }
    if (!this.#mayTry() || this.#canvass.isLedElsewhere) return this.#rest();
    this.#isTrying = true;
    this.#attempts += 1;
    void this.#append().then((error) => {
      this.#lastError = error;
      this.#isTrying = false;
      this.#restart();
    });
  }

  /** The voters that govern the last round of the window. */
  get #voters(): readonly NodeInfo[] {
    return this.#host.openRounds().clusters.at(-1)?.members ?? [];
  }

  #mayTry(): boolean {
    const { id, participation, status } = this.#host.node;
    if (participation.type === 'passive' || unable.has(status)) return false;
    return this.#voters.some((voter) => voter.id === id);
  }

  /** Appends an entry. Resolves to the error if the append fails, or to `undefined` if it succeeds. */
  async #append(): Promise<unknown> {
    const { appendNoop, node, reportError } = this.#host;
    const { entry } = this.#parts;
    const options = this.#canvass.bids.appendOptions;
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
