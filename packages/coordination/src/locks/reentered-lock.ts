import type { NodeId } from '@paxakos/core/contracts';
import { whenAborted } from '@paxakos/core/plugin-kit';
import type { LeaseLostReason } from '@paxakos/errors';
import { type Lease, LeaseLostError } from '@paxakos/leaser';
import { reservedUseOf } from './reserved-use.ts';

/** Returns true if the holder has released the lock before it ended in any other way. */
export function isReleased(lock: Lease): boolean {
  return !lock.isHeld && (lock.signal.reason as LeaseLostError).reason === 'released';
}

/**
 * The lock of a reentrant call. It is held as long as the enclosing locks are, and never releases them. If the call asks for further names, it
 * takes and releases a lock of its own for those.
 */
export class ReenteredLock implements Lease {
  readonly name: string;
  readonly names: readonly string[];
  /** The greatest token of the underlying locks. Only that token exceeds the tokens of all earlier holders of every name. */
  readonly token: number;
  readonly holder: NodeId;
  readonly value: unknown;
  readonly #parts: readonly Lease[];
  readonly #own: Lease | undefined;
  readonly #endSignal: AbortSignal | undefined;
  readonly #ended = new AbortController();
  readonly #unwatchers: readonly (() => void)[];

  constructor(
    names: readonly string[],
    entered: readonly Lease[],
    own: Lease | undefined,
    endSignal: AbortSignal | undefined,
  ) {
    this.#parts = own === undefined ? entered : [...entered, own];
    this.#own = own;
    const latest = this.#parts.reduce((one, other) => (other.token > one.token ? other : one));
    this.name = names[0] as string;
    this.names = names;
    this.token = latest.token;
    this.holder = latest.holder;
    this.value = latest.value;
    this.#endSignal = endSignal;
    const signals = [...this.#parts.map(({ signal }) => signal), endSignal];
    this.#unwatchers = signals.map((signal) => whenAborted(signal, () => this.#look()));
  }

  get signal(): AbortSignal {
    this.#look();
    return this.#ended.signal;
  }

  get isHeld(): boolean {
    return !this.signal.aborted;
  }

  get expiresAt(): number {
    return Math.min(...this.#parts.map(({ expiresAt }) => expiresAt));
  }

  get remainingMs(): number {
    return this.isHeld ? Math.min(...this.#parts.map(({ remainingMs }) => remainingMs)) : 0;
  }

  readonly check = (): void => this.signal.throwIfAborted();

  readonly release = async (options?: { readonly signal?: AbortSignal }): Promise<void> => {
    if (this.isHeld) this.#end(this.#error('it was released', 'released'));
    await this.#own?.release(options);
  };

  [Symbol.asyncDispose](): Promise<void> {
    return this.release();
  }

  #look(): void {
    if (this.#ended.signal.aborted) return;
    const ended = this.#parts.find(({ isHeld }) => !isHeld);
    if (ended !== undefined)
      this.#end(isReleased(ended) ? this.#error('the enclosing call has released it', 'ended') : ended.signal.reason);
    else if (this.#endSignal?.aborted) this.#end(this.#error('the signal that ends it was aborted', 'ended'));
  }

  #error(why: string, reason: LeaseLostReason): LeaseLostError {
    return new LeaseLostError(this.names, this.token, why, { subject: reservedUseOf(this.name)?.purpose }, reason);
  }

  #end(error: unknown): void {
    for (const unwatch of this.#unwatchers) unwatch();
    this.#ended.abort(error);
  }
}
