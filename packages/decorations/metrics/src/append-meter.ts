import {
  type AppendError,
  type Attempt,
  type AttemptListener,
  type CancelError,
  type Clock,
  type Commit,
  type Decoration,
  isPaxakosError,
  type Route,
  type RoutedAppend,
} from '@paxakos/core/contracts';
import { defineInternalDecoration, type InternalHost } from '@paxakos/core/internal';
import { Durations } from './durations.ts';
import { type Samples, single } from './families.ts';
import { Tally } from './tally.ts';

const settled = Promise.resolve();
const expectedCodes = ['PAXAKOS_ABORTED', 'PAXAKOS_LOST', 'PAXAKOS_NO_QUORUM', 'PAXAKOS_OVERLOADED'];

/** Measures the appends that pass through it. It is a `Route`, because a wrapper of `aroundAppend` would cost several promises for each append. */
export class AppendMeter implements Route {
  readonly durations: Durations = new Durations();
  readonly failures: Tally = new Tally('code', expectedCodes);
  /** The start time of each append that had a failed attempt, so that its duration includes the retries. */
  readonly retried: WeakMap<RoutedAppend, number> = new WeakMap();
  /** The number of open attempts, and the size of their entries. */
  count = 0;
  bytes = 0;
  /**
   * False until the `metrics` decoration is installed, which never happens if that decoration is switched off. While it is false, nothing is
   * measured.
   */
  isOn = false;
  readonly #clock: Clock;
  readonly #host: InternalHost;
  #next!: Route;
  #now: number | undefined;

  constructor(host: InternalHost) {
    const { aroundRoute, clock } = host;
    this.#host = host;
    this.#clock = clock;
    aroundRoute((next) => {
      this.#next = next;
      return this;
    });
  }

  /**
   * Returns the current time, which is cached until the next microtask. Appends begin and end in bursts, and reading the clock costs more than the
   * rest of the measurement.
   */
  now(): number {
    if (this.#now !== undefined) return this.#now;
    void settled.then(this.#forgetTime);
    this.#now = this.#clock.now();
    return this.#now;
  }

  readonly #forgetTime = (): void => {
    this.#now = undefined;
  };

  begin(append: RoutedAppend, listener: AttemptListener): Attempt {
    if (!this.isOn) return this.#next.begin(append, listener);
    const attempt = new TimedAttempt(this, append, listener);
    try {
      attempt.inner = this.#next.begin(append, attempt);
    } catch (error) {
      attempt.noteFailure(error);
      throw error;
    }
    return attempt;
  }

  samples(): Samples {
    return {
      appends_in_progress: single(this.count + this.#host.waitingAppends.count),
      append_duration_seconds: this.durations.samples(),
      append_failures_total: this.failures.samples(),
    };
  }
}

/** Wraps both an attempt and its listener. One object plays both roles, to save an allocation. */
class TimedAttempt implements Attempt, AttemptListener {
  inner: Attempt | undefined;
  readonly #meter: AppendMeter;
  readonly #append: RoutedAppend;
  readonly #listener: AttemptListener;
  readonly #startedAt: number;
  readonly #bytes: number;
  #isOpen = true;
  /** The error that `onStall` has counted, if the retry policy then gave up. `onFailure` receives the same error, which must not be counted twice. */
  #lastStall: unknown;

  constructor(meter: AppendMeter, append: RoutedAppend, listener: AttemptListener) {
    this.#meter = meter;
    this.#append = append;
    this.#listener = listener;
    this.#startedAt =
      append.startedAt ?? (append.attempts === 0 ? undefined : meter.retried.get(append)) ?? meter.now();
    this.#bytes = append.entry.bytes.length;
    meter.count += 1;
    meter.bytes += this.#bytes;
  }

  onCommit(commit: Commit<unknown>): void {
    this.#noteSuccess();
    this.#listener.onCommit(commit);
  }

  onFailure(error: unknown): void {
    this.noteFailure(error);
    this.#listener.onFailure(error);
  }

  onStall(error: AppendError): number | undefined {
    this.#meter.failures.addError(error);
    const delayMs = this.#listener.onStall(error);
    if (delayMs === undefined) this.#lastStall = error;
    return delayMs;
  }

  cancel(errorOf: CancelError): void {
    this.inner?.cancel(errorOf);
  }

  drop(): void {
    this.#noteSuccess();
    this.inner?.drop();
  }

  noteFailure(error: unknown): void {
    if (!this.#close()) return;
    // `PAXAKOS_OUT_OF_TURN` does not count as a failure: the send queue sends the entry again, and the caller notices nothing.
    if (error !== this.#lastStall && !isPaxakosError(error, 'PAXAKOS_OUT_OF_TURN'))
      this.#meter.failures.addError(error);
    this.#meter.retried.set(this.#append, this.#startedAt);
  }

  #noteSuccess(): void {
    if (this.#close()) this.#meter.durations.add(this.#meter.now() - this.#startedAt);
  }

  /** Marks the attempt as ended, and removes it from the meter's open attempts. Returns false if it had already ended. */
  #close(): boolean {
    if (!this.#isOpen) return false;
    this.#isOpen = false;
    this.#meter.count -= 1;
    this.#meter.bytes -= this.#bytes;
    return true;
  }
}

/**
 * Creates a decoration that marks the layer at which `metrics` times appends. Add it right after `delegation`, so that the appends of
 * clients, locks and maps count, too. Without it, `metrics` times only the appends of the layers above itself.
 */
export function appendMeter(): Decoration<'appendMeter', object, Record<never, never>> {
  return defineInternalDecoration()({ name: 'appendMeter', install: (host): object => new AppendMeter(host) });
}
