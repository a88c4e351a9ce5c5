import { AbortedError, type AppendOptions, type Clock, ShutDownError } from '@paxakos/core/contracts';
import { type InternalHost, type LongestWait, QueueWatch, usesSendQueue } from '@paxakos/core/internal';
import { whenAborted } from '@paxakos/core/plugin-kit';

/** The parts of a node or a client that a queue needs to end its waits, and to report long ones. */
export interface CheckQueueParts extends Partial<Pick<InternalHost, 'problems'>> {
  readonly clock: Clock;
  /** Aborted when the node or the client stops. */
  readonly signal: AbortSignal;
  reportTrouble?(trouble: { readonly type: 'warning'; readonly reason: string }): void;
}

/** An append and its check. */
export interface CheckedAppend<Value, Result> {
  readonly options: AppendOptions;
  /** The result of the check. */
  readonly value: Value | Promise<Value>;
  /** Describes the check for messages, such as `the schema of type "put"`. */
  awaited?(this: void): string;
  pass(value: Value): Promise<Result>;
}

interface Waiting {
  readonly since: number;
  readonly awaited: (() => string) | undefined;
  /** Passes the append on. Set once its check has succeeded. */
  proceed: (() => void) | undefined;
}

/**
 * The waiting appends of one caller, in order. `first` keeps using one iterator, because each new iterator of the `Set` would have to skip all
 * deleted items, which is slow.
 */
class Sequence {
  readonly all = new Set<Waiting>();
  readonly #rest = this.all.values();
  #first: Waiting | undefined;

  /** The oldest waiting append. Once this is `undefined`, the iterator has ended, and the sequence must not be used again. */
  get first(): Waiting | undefined {
    if (this.#first === undefined || !this.all.has(this.#first)) this.#first = this.#rest.next().value;
    return this.#first;
  }
}

/** Returns the name of the sequence in which an append keeps its order; `undefined` for an unordered append. */
function sequenceOf(options: AppendOptions): string | undefined {
  if (options.ordered === false) return undefined;
  return options.session?.session ?? (usesSendQueue(options) ? 'application' : 'decorations');
}

/**
 * Keeps the appends of each caller in order while some of them wait for an asynchronous check, such as a schema or `authorize`.
 *
 * Each caller has a queue, and an append is passed on only from the head of its queue. Unordered appends and those of other sessions do not wait
 * for it. An append leaves the queue as soon as its check fails or its signal is aborted. All appends that are ready are passed on in the same
 * turn of the event loop, so that they are proposed as one batch.
 */
export class CheckQueue {
  readonly #sequences = new Map<string | Waiting, Sequence>();
  readonly #parts: CheckQueueParts | undefined;
  readonly #watch: QueueWatch | undefined;

  /** Without `parts`, a stop does not end the waits, and long waits are not reported. */
  constructor(parts?: CheckQueueParts) {
    this.#parts = parts;
    if (parts === undefined) return;
    const warn = (reason: string): void => parts.reportTrouble?.({ type: 'warning', reason });
    this.#watch = new QueueWatch(parts.clock, () => this.#longestWait, warn);
    parts.problems?.add(this.#watch.problem);
  }

  /** True if no append waits. */
  get isIdle(): boolean {
    return this.#sequences.size === 0;
  }

  /** Calls `pass` as soon as this check and the caller's earlier checks have ended. If no check is pending, calls it synchronously. */
  run<Value, Result>(append: CheckedAppend<Value, Result>): Promise<Result> {
    const { options, value } = append;
    if (value instanceof Promise) return this.#wait(append, sequenceOf(options));
    const name = this.isIdle ? undefined : sequenceOf(options);
    return name !== undefined && this.#sequences.has(name) ? this.#wait(append, name) : append.pass(value);
  }

  /** Like `run`, for an append that has no check. The appends of decorations, such as the renewal of a lock, do not wait. */
  runUnchecked<Result>(options: AppendOptions, pass: () => Promise<Result>): Promise<Result> {
    const mayWait = !this.isIdle && (options.session !== undefined || usesSendQueue(options));
    return mayWait ? this.run({ options, value: undefined, pass }) : pass();
  }

  #wait<Value, Result>(append: CheckedAppend<Value, Result>, name: string | undefined): Promise<Result> {
    const { awaited, options, value } = append;
    const [{ signal }, stopped] = [options, this.#parts?.signal];
    return new Promise((resolve, reject) => {
      const waiting: Waiting = { since: this.#parts?.clock.now() ?? 0, awaited, proceed: undefined };
      const key = name ?? waiting;
      const sequence = this.#sequences.getOrInsertComputed(key, () => new Sequence());
      sequence.all.add(waiting);
      this.#watch?.start();
      const leave = (): boolean => {
        for (const unwatch of unwatches) unwatch();
        return sequence.all.delete(waiting);
      };
      const fail = (error: unknown): void => {
        if (!leave()) return;
        reject(error);
        this.#advance(key, sequence);
      };
      const abort = (): void =>
        fail(new AbortedError('none', signal?.reason, undefined, awaited?.() ?? 'an earlier append'));
      const stop = (): void => fail(new ShutDownError('none'));
      const unwatches = [whenAborted(signal, abort), whenAborted(stopped, stop)];
      const onChecked = (checked: Value): void => {
        waiting.proceed = () => {
          leave();
          try {
            resolve(append.pass(checked));
          } catch (error) {
            reject(error);
          }
        };
        if (sequence.all.has(waiting)) this.#advance(key, sequence);
      };
      if (value instanceof Promise) value.then(onChecked, fail);
      else onChecked(value);
      if (signal?.aborted) abort();
      else if (stopped?.aborted) stop();
    });
  }

  #advance(key: string | Waiting, sequence: Sequence): void {
    for (let { first } = sequence; first !== undefined; { first } = sequence) {
      if (first.proceed === undefined) return;
      first.proceed();
    }
    if (this.#sequences.get(key) === sequence) this.#sequences.delete(key);
    if (this.isIdle) this.#watch?.stop();
  }

  get #longestWait(): LongestWait | undefined {
    let longest: Waiting | undefined;
    for (const { first } of this.#sequences.values())
      if (first !== undefined && first.since < (longest?.since ?? Number.POSITIVE_INFINITY)) longest = first;
    return longest && { since: longest.since, awaited: longest.awaited?.() ?? 'a check' };
  }
}
