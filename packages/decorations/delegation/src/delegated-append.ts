import {
  AbortedError,
  type AnyLogEntry,
  type AppendError,
  type AppendFunction,
  type AppendOptions,
  type Commit,
  type CoordNum,
  type DecorationHost,
  InvalidError,
  isPaxakosError,
  LostError,
  type NodeId,
  type RetryContext,
  type RetryPolicy,
  type Session,
  type SessionTicket,
  ShutDownError,
} from '@paxakos/core/contracts';
import { backoff, isAppendError, whenAborted } from '@paxakos/core/plugin-kit';
import type { AppendRouter, Destination } from './append-router.ts';
import type { AppendItem } from './delegation-message.ts';
import type { RequestResult } from './request.ts';

/** An append in encoded form, and the signal that cancels it. */
export interface EncodedAppend {
  readonly item: Omit<AppendItem, 'id' | 'type' | 'mustLead' | 'ticket'>;
  readonly signal: AbortSignal | undefined;
}

/** The result of an append. The delegatee reports it, or this node finds the entry in the log. */
export type DelegationResult =
  | Exclude<RequestResult, { type: 'committed' }>
  | { readonly type: 'committed'; readonly commit: Commit<unknown> };

/** The data that an append shares with its current attempt. */
export interface Attempt {
  ticket: SessionTicket | undefined;
  /** Ends the attempt, because this node has applied the entry. */
  onFound: ((commit: Commit<unknown>) => void) | undefined;
}

/** Sends appends to other nodes. */
export interface AppendSender {
  /** Functions that cut short the waits between attempts. */
  readonly pausing: Set<() => void>;
  /** Returns true if a node has recently failed to answer. */
  isGone(id: NodeId): boolean;
  /** Returns the session of this node's delegated appends. Begins a new one if the current one is `expired`. */
  session(expired?: Session): Session;
  /** Calls `found` if this node applies the entry of an append. Returns a function that ends the watch. */
  watch(append: EncodedAppend, found: (commit: Commit<unknown>) => void): () => void;
  /** Sends an append to another node, and resolves to the result. */
  send(destination: Destination, append: EncodedAppend, attempt: Attempt): Promise<DelegationResult>;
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
 * One append with all its attempts. The entry gets a session ticket when it first leaves this node, so it takes effect once, even if
 * several attempts commit it. An entry for particular rounds gets no ticket. Its next attempt begins only if the previous one had no
 * effect.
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
  /** The delegatee that last named another leader during this attempt, and the last bid at that time. */
  #refused: { readonly peer: NodeId; readonly bid: CoordNum | undefined } | undefined;
  /** The error of the last attempt that failed. */
  #lastError: AppendError | undefined;
  readonly #attempt: Attempt;
  /** The session that issued the ticket; `undefined` if there is no ticket, or if the caller has passed one. */
  #session: Session | undefined;
  /** The error of the first attempt whose effect is unknown. */
  #doubt: AppendError | undefined;
  /** The commit of the entry, once this node has applied it. */
  #found: Commit<unknown> | undefined;
  #unwatch: (() => void) | undefined;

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
    this.#attempt = { ticket: options.session, onFound: undefined };
  }

  async run(): Promise<Commit<unknown>> {
    try {
      const commit = await this.#runAttempts();
      // Only the first copy of the entry has the outcome.
      return this.#doubt === undefined ? commit : (this.#found ?? commit);
    } catch (error) {
      if (this.#found !== undefined) return this.#found;
      // A caller may replace a ticket that has expired unused. So the caller must not get this code if an attempt may have used the ticket.
      const isMisleading = isPaxakosError(error, 'PAXAKOS_SESSION_EXPIRED') && this.#session === undefined;
      if (this.#doubt === undefined || (isAppendError(error) && error.effect === 'unknown' && !isMisleading))
        throw error;
      // The last attempt had no effect, but an earlier one may still take effect.
      const { signal } = this.#options;
      throw signal?.aborted ? new AbortedError('unknown', signal.reason, this.#lastError ?? this.#doubt) : this.#doubt;
    } finally {
      this.#unwatch?.();
      this.#acknowledge();
    }
  }

  #acknowledge(): void {
    if (this.#attempt.ticket !== undefined) this.#session?.acknowledge(this.#attempt.ticket);
  }

  #takeTicket(expired?: Session): void {
    this.#session = this.#sender.session(expired);
    this.#attempt.ticket = this.#session.next();
  }

  /** Replaces an expired ticket. Returns false if that is not safe, because an earlier attempt may have taken effect. */
  #renewTicket(error: AppendError): boolean {
    const isRenewable =
      error.code === 'PAXAKOS_SESSION_EXPIRED' && this.#session !== undefined && this.#doubt === undefined;
    if (isRenewable) this.#takeTicket(this.#session);
    return isRenewable;
  }

  async #runAttempts(): Promise<Commit<unknown>> {
    let destination = this.#choose(undefined);
    for (;;) {
      if (this.#found !== undefined) return this.#found;
      const result = destination === undefined ? await this.#appendLocally() : await this.#appendRemotely(destination);
      if (!('error' in result) && !('destination' in result)) return result;
      if ('destination' in result) {
        destination = result.destination;
        continue;
      }
      await this.#pause(result.error);
      this.#redirects = 0;
      this.#refused = undefined;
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
      if (context.error.effect === 'none' || this.#found !== undefined) return undefined;
      return this.#ask(context.error, context.attempts);
    };
    const { ticket } = this.#attempt;
    this.#router.countLocalAttempt(1);
    try {
      return await this.#next(this.#entry, Object.assign({}, this.#options, { retry }, ticket && { session: ticket }));
    } catch (error) {
      if (!isAppendError(error)) throw error;
      if (error.code === 'PAXAKOS_ABORTED')
        throw this.#lastError === undefined ? error : new AbortedError(error.effect, error.cause, this.#lastError);
      return { error: error.effect === 'none' ? error : this.#inDoubt(error) };
    } finally {
      this.#router.countLocalAttempt(-1);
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
    if (this.#attempt.ticket === undefined && this.#options.round === undefined) this.#takeTicket();
    this.#unwatch ??= this.#sender.watch(this.#encoded, (commit) => {
      this.#found ??= commit;
      this.#attempt.onFound?.(commit);
    });
    const result = await this.#sender.send(destination, this.#encoded, this.#attempt);
    this.#checkAbort(result, destination.peer);
    switch (result.type) {
      case 'committed':
        return result.commit;
      case 'unreached':
        return { destination: undefined };
      case 'left':
      case 'moved':
        if (result.type === 'left') this.#doubt ??= result.error;
        return this.#move();
      case 'failed': {
        const { error } = result;
        if (!isAppendError(error)) throw error;
        if (error.effect === 'unknown') return { error: this.#inDoubt(error) };
        return destination.mustLead ? this.#redirect(destination, error) : { error };
      }
    }
  }

  /** Returns the next destination after the previous one has ceased to be the likely leader. */
  #move(): { readonly error: AppendError } | { readonly destination: Destination | undefined } {
    const destination = this.#choose(undefined);
    const refused = this.#refused;
    // Without a new bid, that delegatee would only name the same wrong leader again.
    if (destination === undefined || (destination.peer === refused?.peer && this.#router.lastBid === refused.bid))
      return { destination: undefined };
    this.#redirects += 1;
    // If the leader changes this often, a bid of this node would only make matters worse.
    if (this.#redirects <= redirectsMax) return { destination };
    return { error: new LostError(this.#doubt === undefined ? 'none' : 'unknown', destination.peer) };
  }

  /** Handles an attempt whose effect is unknown. Returns the error for the retry policy. Throws if another attempt is not safe. */
  #inDoubt(error: AppendError): AppendError {
    if (this.#renewTicket(error)) return new LostError('none', this.#router.leader);
    if (this.#attempt.ticket === undefined || error.code === 'PAXAKOS_SESSION_EXPIRED') throw error;
    this.#doubt ??= error;
    // For the policy, a delegatee that fails is a lost leader. If the policy gives up, the caller gets the original error.
    return error.isRetryable ? error : new LostError('unknown', this.#router.leader);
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
    // The error names the last leader that the delegatee has seen. If that is the delegatee or the local node, it certainly no longer
    // leads.
    const leader = named === destination.peer || named === this.#host.node.id ? this.#router.leader : named;
    this.#redirects += 1;
    if (leader === undefined || leader === this.#host.node.id || leader === destination.peer)
      return { destination: undefined };
    if (this.#redirects > redirectsMax || this.#sender.isGone(leader)) return { error };
    this.#refused = { peer: destination.peer, bid: this.#router.lastBid };
    return { destination: { peer: leader, mustLead: true } };
  }

  #checkAbort(result: DelegationResult, peer: NodeId): void {
    const { signal } = this.#options;
    if (signal === undefined || !signal.aborted) return;
    const isNone = result.type === 'moved' || result.type === 'unreached' || isWithoutEffect(result);
    throw new AbortedError(isNone ? 'none' : 'unknown', signal.reason, this.#lastError, `an answer from "${peer}"`);
  }

  /** Waits until the next attempt. If the policy permits no further attempt, throws the error. */
  async #pause(error: AppendError): Promise<void> {
    this.#checkOver();
    this.#attempts += 1;
    const delayMs = this.#ask(error, 0);
    if (delayMs === undefined) throw this.#doubt ?? error;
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
