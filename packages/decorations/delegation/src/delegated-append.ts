import {
  AbortedError,
  type AnyLogEntry,
  type AppendError,
  type AppendFunction,
  type AppendOptions,
  type Commit,
  type DecorationHost,
  InvalidError,
  type LostError,
  type NodeId,
  type RetryContext,
  type RetryPolicy,
  ShutDownError,
} from '@paxakos/core/contracts';
import { backoff, whenAborted } from '@paxakos/core/plugin-kit';
import type { AppendRouter, Destination } from './append-router.ts';
import type { AppendItem } from './delegation-message.ts';
import type { RequestResult } from './request.ts';
import { isAppendError } from './wire-error.ts';

/** An append in encoded form, and the signal that cancels it. */
export interface EncodedAppend {
  readonly item: Omit<AppendItem, 'id' | 'type' | 'mustLead'>;
  readonly signal: AbortSignal | undefined;
}

/** The result of an append. The delegatee reports it, or this node finds the entry in the log. */
export type DelegationResult =
  | Exclude<RequestResult, { type: 'committed' }>
  | { readonly type: 'committed'; readonly commit: Commit<unknown> };

/** Sends appends to other nodes. */
export interface AppendSender {
  /** Functions that cut short the waits between attempts. */
  readonly pausing: Set<() => void>;
  /** Returns true if a node has recently failed to answer. */
  isGone(id: NodeId): boolean;
  /** Sends an append to `peer`, and resolves to the result. */
  send(peer: NodeId, mustLead: boolean, append: EncodedAppend): Promise<DelegationResult>;
}

/** The default retry policy for appends, the same as in core. */
const defaultRetry: RetryPolicy = backoff();

/** The number of redirections after which an attempt counts as failed. */
const redirectsMax = 4;

/** Error codes indicating that the delegatee cannot append anything at the moment. This node may still be able to append the entry. */
const unable: ReadonlySet<string> = new Set([
  'PAXAKOS_SHUT_DOWN',
  'PAXAKOS_PASSIVE',
  'PAXAKOS_DISORIENTED',
  'PAXAKOS_EXILED',
  'PAXAKOS_OUTDATED',
]);

/**
 * One append with all its attempts. The next attempt begins only once it is certain that the previous one has not taken effect and never
 * will.
 */
export class DelegatedAppend {
  readonly #sender: AppendSender;
  readonly #host: DecorationHost;
  readonly #router: AppendRouter;
  readonly #next: AppendFunction;
  readonly #entry: AnyLogEntry;
  readonly #options: AppendOptions;
  readonly #encode: () => EncodedAppend | undefined;
  #encoded: EncodedAppend | undefined;
  readonly #policy: RetryPolicy;
  readonly #startedAt: number;
  #attempts = 0;
  #redirects = 0;
  /** The error of the last attempt that failed. */
  #lastError: AppendError | undefined;

  constructor(
    sender: AppendSender,
    host: DecorationHost,
    router: AppendRouter,
    next: AppendFunction,
    entry: AnyLogEntry,
    options: AppendOptions,
    encode: () => EncodedAppend | undefined,
  ) {
    this.#sender = sender;
    this.#host = host;
    this.#router = router;
    this.#next = next;
    this.#entry = entry;
    this.#options = options;
    this.#encode = encode;
    this.#policy = options.retry ?? defaultRetry;
    this.#startedAt = host.clock.now();
  }

  async run(): Promise<Commit<unknown>> {
    let destination = this.#choose(undefined);
    for (;;) {
      const result = destination === undefined ? await this.#appendLocally() : await this.#appendRemotely(destination);
      if (!('error' in result) && !('destination' in result)) return result;
      if ('destination' in result) {
        destination = result.destination;
        continue;
      }
      await this.#pause(result.error);
      this.#redirects = 0;
      destination = this.#choose(result.error);
    }
  }

  #choose(error: AppendError | undefined): Destination | undefined {
    const destination = this.#router.next(this.#entry, this.#attempts, error);
    return destination === undefined || this.#sender.isGone(destination.peer) ? undefined : destination;
  }

  /** Tries once to append the entry on this node. */
  async #appendLocally(): Promise<Commit<unknown> | { readonly error: AppendError }> {
    const retry = (context: RetryContext): number | undefined => {
      // If an attempt's effect is unknown, it may only be retried locally. All other failures go back to `run`, which may choose another
      // node.
      if (context.error.effect === 'none') return undefined;
      return this.#ask(context.error, context.attempts);
    };
    try {
      return await this.#next(this.#entry, Object.assign({}, this.#options, { retry }));
    } catch (error) {
      if (!isAppendError(error)) throw error;
      if (error.code === 'PAXAKOS_ABORTED') throw new AbortedError(error.effect, error.cause, this.#lastError);
      if (error.effect === 'none') return { error };
      throw error;
    }
  }

  /**
   * Tries once to append the entry on another node. Returns the commit, the next destination to try, or the error if the attempt
   * had no effect.
   */
  async #appendRemotely(
    destination: Destination,
  ): Promise<Commit<unknown> | { readonly error: AppendError } | { readonly destination: Destination | undefined }> {
    this.#encoded ??= this.#encode();
    // If the append cannot be sent, this node appends the entry itself. If the codec fails, the layers below report the reason.
    if (this.#encoded === undefined) return { destination: undefined };
    const result = await this.#sender.send(destination.peer, destination.mustLead, this.#encoded);
    this.#checkAbort(result);
    switch (result.type) {
      case 'committed':
        return result.commit;
      case 'unreached':
        return { destination: undefined };
      case 'moved':
        this.#redirects += 1;
        return { destination: this.#redirects > redirectsMax ? undefined : this.#choose(undefined) };
      case 'failed': {
        const { error } = result;
        if (!isAppendError(error) || error.effect === 'unknown') throw error;
        return destination.mustLead ? this.#redirect(destination, error) : { error };
      }
    }
  }

  /**
   * If the delegatee does not lead or cannot append, returns the next destination. Otherwise, returns the error of the attempt.
   */
  #redirect(
    destination: Destination,
    error: AppendError,
  ): { readonly error: AppendError } | { readonly destination: Destination | undefined } {
    if (unable.has(error.code)) return { destination: undefined };
    if (error.code !== 'PAXAKOS_LOST') return { error };
    const named = (error as LostError).leader;
    // The error names the last bidder, whose bid may have failed. If that bidder is the delegatee or the local node, it is certainly not
    // the leader.
    const leader = named === destination.peer || named === this.#host.node.id ? this.#router.leader : named;
    this.#redirects += 1;
    if (leader === undefined || leader === this.#host.node.id || leader === destination.peer)
      return { destination: undefined };
    if (this.#redirects > redirectsMax || this.#sender.isGone(leader)) return { error };
    return { destination: { peer: leader, mustLead: true } };
  }

  #checkAbort(result: DelegationResult): void {
    const { signal } = this.#options;
    if (signal === undefined || !signal.aborted) return;
    const isNone = result.type === 'moved' || result.type === 'unreached' || isWithoutEffect(result);
    throw new AbortedError(isNone ? 'none' : 'unknown', signal.reason, this.#lastError);
  }

  /** Waits until the next attempt. If the policy permits no further attempt, throws the error. */
  async #pause(error: AppendError): Promise<void> {
    this.#checkOver();
    this.#attempts += 1;
    const delayMs = this.#ask(error, 0);
    if (delayMs === undefined) throw error;
    const { signal } = this.#options;
    await new Promise<void>((resolve) => {
      const end = (): void => {
        cancel();
        this.#sender.pausing.delete(end);
        unwatch();
        resolve();
      };
      const cancel = this.#host.clock.after(delayMs, end);
      this.#sender.pausing.add(end);
      const unwatch = whenAborted(signal, end);
    });
    if (signal?.aborted) throw new AbortedError('none', signal.reason, error);
    this.#checkOver();
  }

  /** Throws a `ShutDownError` if the node has stopped or failed, regardless of the policy. */
  #checkOver(): void {
    const { node, signal } = this.#host;
    if (signal.aborted || node.status === 'failed') throw new ShutDownError('none', node.failure);
  }

  /** Asks the retry policy for a delay. `more` is the number of failed attempts that `#attempts` does not include yet. */
  #ask(error: AppendError, more: number): number | undefined {
    const { clock, random, reportError } = this.#host;
    this.#lastError = error;
    try {
      const elapsedMs = clock.now() - this.#startedAt;
      const delayMs: unknown = this.#policy({ attempts: this.#attempts + more, error, elapsedMs, random });
      if (delayMs === undefined || (typeof delayMs === 'number' && delayMs >= 0)) return delayMs;
      if (delayMs instanceof Promise) delayMs.catch(() => {});
      throw new InvalidError('retry', delayMs, 'a policy must return a delay of 0 or more milliseconds, or undefined');
    } catch (thrown) {
      reportError('retry', thrown);
      return undefined;
    }
  }
}

function isWithoutEffect(result: DelegationResult): boolean {
  return result.type === 'failed' && (!isAppendError(result.error) || result.error.effect === 'none');
}
