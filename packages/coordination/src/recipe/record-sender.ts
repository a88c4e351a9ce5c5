import { randomId } from '@paxakos/core/plugin-kit';
import type { ClusterLink } from '@paxakos/link';
import type { RecordBatch, Recorded } from '@paxakos/link/internal';
import { lacksService } from '@paxakos/link/internal';

/** A client sends at most one batch in this many milliseconds. */
const spacingMs = 100;
/** After a failure, the next attempt waits this many milliseconds. */
const retryMs = 10_000;
/** After this many failures in a row, the sender stops retrying until a new record is added. */
const failuresMax = 3;
/** The maximum number of sums in a batch. Further sums wait for the next one. */
const batchLengthMax = 1_024;
/** The maximum number of unsent sums. Beyond it, records with new labels are dropped, because labels such as job kinds are unbounded. */
const sumsMax = 65_536;

/**
 * Rounds a duration up to two significant digits. The durations with the same result form a bin, and are sent as one sum. No bucket of a histogram
 * ends inside a bin, and there are at most 632 bins.
 */
function binOf(ms: number): number {
  const bounded = Math.min(Math.max(ms, 1), 1e7);
  const step = 10 ** (Math.floor(Math.log10(bounded)) - 1);
  return Math.ceil(bounded / step) * step;
}

/**
 * Sends the metric records of a client to its member. It keeps one sum for each label and bin, so neither its memory nor its traffic grows with the
 * number of records.
 */
export class RecordSender {
  static readonly #senders = new WeakMap<ClusterLink, RecordSender>();
  readonly #link: ClusterLink;
  readonly #sums = new Map<string, Recorded>();
  /** The batch that no member has confirmed. It keeps its number, so a member that has counted it ignores the copy. */
  #batch: RecordBatch | undefined;
  #last: Omit<RecordBatch, 'records'> | undefined;
  #sending: Promise<void> | undefined;
  #cancel: (() => void) | undefined;
  #dueAt = Number.NEGATIVE_INFINITY;
  #failures = 0;

  static of(link: ClusterLink): RecordSender {
    return RecordSender.#senders.getOrInsertComputed(link, () => new RecordSender(link));
  }

  private constructor(link: ClusterLink) {
    this.#link = link;
    link.signal.addEventListener('abort', () => this.#cancel?.(), { once: true });
  }

  /** True if `flush` has something to do. */
  get isDue(): boolean {
    return this.#failures === 0 && (this.#batch !== undefined || this.#sums.size > 0);
  }

  add(type: 'counter' | 'histogram', metric: string, amount: number, label = ''): void {
    const id = `${metric} ${type === 'histogram' ? binOf(amount) : label}`;
    if (this.#sums.size >= sumsMax && !this.#sums.has(id)) return;
    const [, , sum = 0, count = 0] = this.#sums.get(id) ?? [];
    this.#sums.set(id, [metric, label, sum + amount, count + 1]);
    this.#plan();
  }

  /** Sends all unsent records. Call it while the client stops. Never rejects. */
  async flush(): Promise<void> {
    while (this.isDue) await (this.#sending ?? this.#send());
  }

  #plan(): void {
    const { clock, signal } = this.#link;
    if (this.#cancel !== undefined || this.#sending !== undefined || signal.aborted) return;
    this.#cancel = clock.after(Math.max(0, this.#dueAt - clock.now()), () => {
      this.#cancel = undefined;
      void this.#send();
    });
  }

  #send(): Promise<void> {
    this.#batch ??= this.#nextBatch();
    const confirm = (): void => {
      this.#batch = undefined;
      this.#failures = 0;
    };
    // A member without metrics lacks the service.
    const fail = (error: unknown): void => {
      this.#failures += lacksService(error) ? failuresMax : 1;
    };
    this.#sending = this.#link
      .query('metrics/record', this.#batch, { mode: 'stale' })
      .then(confirm, fail)
      .then(() => {
        this.#sending = undefined;
        this.#dueAt = this.#link.clock.now() + (this.#failures === 0 ? spacingMs : retryMs);
        if (this.#failures === 0 ? this.#sums.size > 0 : this.#failures < failuresMax) this.#plan();
      });
    return this.#sending;
  }

  #nextBatch(): RecordBatch {
    const { sender = randomId(this.#link.random), number = 0 } = this.#last ?? {};
    const taken = [...this.#sums].slice(0, batchLengthMax);
    for (const [id] of taken) this.#sums.delete(id);
    this.#last = { sender, number: number + 1 };
    return { ...this.#last, records: taken.map(([, record]) => record) };
  }
}
