import type { AppendError } from '../../contracts/index.ts';
import { AbortedError } from '../../contracts/index.ts';
import { realTime } from '../../platform/real-time.ts';
import { unlessAborted } from '../../plugin-kit/index.ts';
import type { AttemptFailure } from '../../protocol/terms/effect.ts';

/** The linearizable reads that began in the same turn of the event loop. */
interface ReadGroup {
  readonly resolve: () => void;
  readonly reject: (error: AppendError) => void;
}

/** Makes linearizable reads wait until the state is recent enough. Reads from the same turn of the event loop wait together. */
export class ReadQueue {
  readonly #start: (key: number) => void;
  readonly #errorOf: (failure: AttemptFailure) => AppendError;
  readonly #aborted: (reason: unknown) => AppendError;
  readonly #groups = new Map<number, ReadGroup>();
  #lastKey = 0;
  /** The group for the current event loop turn; `undefined` until a read begins in that turn. */
  #current: Promise<void> | undefined;
  #refusal: AppendError | undefined;

  /**
   * `start` tells the protocol that a group of reads, identified by `key`, has begun. The protocol answers with `settled`. `awaited`
   * returns a phrase for what the reads wait for, if that is known.
   */
  constructor(
    start: (key: number) => void,
    errorOf: (failure: AttemptFailure) => AppendError,
    awaited: () => string | undefined,
  ) {
    this.#aborted = (reason) => new AbortedError('none', reason, undefined, awaited());
    this.#start = start;
    this.#errorOf = errorOf;
  }

  /** Resolves once this node's state contains every entry that was committed before this call. */
  wait(signal: AbortSignal | undefined): Promise<void> {
    if (this.#refusal !== undefined) return Promise.reject(this.#refusal);
    if (signal?.aborted) return Promise.reject(this.#aborted(signal.reason));
    this.#current ??= this.#begin();
    return unlessAborted(this.#current, signal, this.#aborted);
  }

  #begin(): Promise<void> {
    this.#lastKey += 1;
    const key = this.#lastKey;
    realTime.queueMicrotask(() => {
      this.#current = undefined;
      if (this.#groups.has(key)) this.#start(key);
    });
    return new Promise((resolve, reject) => this.#groups.set(key, { resolve, reject }));
  }

  /** Ends the reads with this key. */
  settled(key: number, failure: AttemptFailure | undefined): void {
    const group = this.#groups.get(key);
    this.#groups.delete(key);
    if (failure === undefined) group?.resolve();
    else group?.reject(this.#errorOf(failure));
  }

  /** Ends all reads and refuses new ones, because the node is stopping or has failed. */
  shut(refusal: AppendError): void {
    this.#refusal = refusal;
    for (const { reject } of this.#groups.values()) reject(refusal);
    this.#groups.clear();
  }
}
