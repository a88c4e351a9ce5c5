import type { AppendOptions } from '../contracts/index.ts';
import type { QueuedAppend, SendQueue } from './send-queue.ts';

/**
 * The key of an internal append option, which holds a `KeptPlace`, or `'none'` to bypass the send queue. An `aroundAppend` wrapper passes it on with
 * the other options. If a wrapper drops it, the append is queued like any other.
 */
const placeKey: unique symbol = Symbol.for('paxakos.place') as never;

type WithPlace = { readonly [placeKey]?: KeptPlace | 'none' };

/**
 * Returns options with which an append bypasses the send queue: it neither waits for other appends nor delays them. The renewal of a lock uses
 * such options.
 */
export const bypassSendQueue = (options: AppendOptions): AppendOptions =>
  usesSendQueue(options) ? ({ ...options, [placeKey]: 'none' } as AppendOptions) : options;

/** Returns true if an append with these options goes through the send queue, which keeps the appends of a node in order. */
export function usesSendQueue(options: AppendOptions): boolean {
  if (typeof options !== 'object' || options === null) return false;
  const { ordered, round, session } = options;
  return (
    ordered !== false && session === undefined && round === undefined && (options as WithPlace)[placeKey] !== 'none'
  );
}

/**
 * Keeps the position of an append in the send queue while its caller repeats the append, for example while the members reload their code. Later
 * appends wait until the append has succeeded, or until `release` is called.
 */
export class KeptPlace {
  #kept: { readonly line: SendQueue; readonly place: QueuedAppend } | undefined;
  #hasSucceeded = false;

  static of(options: AppendOptions): KeptPlace | undefined {
    const kept = (options as WithPlace)[placeKey];
    return kept === 'none' ? undefined : kept;
  }

  get hasEntered(): boolean {
    return this.#kept !== undefined;
  }

  /** True if a later append waits behind this one. */
  get hasSuccessor(): boolean {
    return this.#kept?.place.next !== undefined;
  }

  /** Returns the options that each repetition must pass, so that it finds this position. */
  options<Options extends AppendOptions>(given: Options): Options {
    return usesSendQueue(given) ? { ...given, [placeKey]: this } : given;
  }

  /** Returns the queue entry of the append. The first call adds that entry to the queue. */
  placeIn(line: SendQueue, bytes: number): QueuedAppend {
    this.#kept ??= { line, place: line.enter(bytes) };
    return this.#kept.place;
  }

  /** Records the result of one repetition. */
  onResult(hasSucceeded: boolean): void {
    this.#hasSucceeded = hasSucceeded;
    if (hasSucceeded) this.#kept?.line.finish(this.#kept.place);
    else this.#kept?.line.interrupt(this.#kept.place, false);
  }

  /** Gives the append a new ticket number. Returns false if a later append has already entered the queue (see `SendQueue.renumber`). */
  renumber(): boolean {
    return this.#kept?.line.renumber(this.#kept.place) ?? true;
  }

  release(): void {
    this.#kept?.line.leave(this.#kept.place, this.#hasSucceeded);
  }
}
