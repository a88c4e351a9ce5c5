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
  OverloadedError,
  type RetryContext,
  type RetryPolicy,
  type Session,
  ShutDownError,
} from '@paxakos/core/contracts';
import { backoff, isAppendError, whenAborted } from '@paxakos/core/plugin-kit';
import type { AppendRouter, Destination } from './append-router.ts';
import type { AppendSender, Attempt, DelegationResult, EncodedAppend } from './append-sender.ts';
import type { AttemptEnd } from './attempt-window.ts';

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
  readonly #order: number;
  #attempts = 0;
  #redirects = 0;
  /** The delegatees that have named another leader during this attempt, each with the last bid at that time. */
  #refused: Map<NodeId, CoordNum | undefined> | undefined;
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
  /** The generation of the window in which the current attempt has begun; `undefined` if the attempt takes no room there. */
  #generation: number | undefined;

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
    this.#order = sender.window.nextOrder();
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
      this.#leaveWindow('refused');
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
    let isRedirected = false;
    for (;;) {
      if (this.#found !== undefined) return this.#found;
      if (!this.#enterWindow()) {
        const [lastBid, attempts] = [this.#router.lastBid, this.#attempts];
        await this.#waitForTurn();
        if (this.#found !== undefined) return this.#found;
        // After a short wait without a new bid, the router would only choose the node that has just refused this append.
        const isOutdated = this.#router.lastBid !== lastBid || this.#attempts !== attempts;
        if (!isRedirected || isOutdated) destination = this.#choose(this.#lastError);
      }
      const result = destination === undefined ? await this.#appendLocally() : await this.#appendRemotely(destination);
      this.#leaveWindow(endOf(result));
      if (!('error' in result) && !('destination' in result)) return result;
      isRedirected = 'destination' in result;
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

  /** Returns false if the next attempt must wait for its turn. */
  #enterWindow(): boolean {
    const { leadership = 'acquire', round } = this.#options;
    // These appends may wait for a long time, or fail without any change of leader.
    if (round !== undefined || leadership !== 'acquire') return true;
    this.#generation = this.#sender.window.enter();
    return this.#generation !== undefined;
  }

  #leaveWindow(end: AttemptEnd): void {
    const generation = this.#generation;
    this.#generation = undefined;
    if (generation !== undefined) this.#sender.window.leave(generation, end);
  }

  /** Waits until the window has room. A wait without any commit counts as a failed attempt. */
  async #waitForTurn(): Promise<void> {
    const { queuedBytesMax, window } = this.#sender;
    const isNew = this.#encoded === undefined && this.#attempts === 0;
    this.#encoded ??= this.#encode();
    const bytes = this.#encoded?.item.payload.length ?? 0;
    if (isNew && window.waitingBytes > 0 && window.waitingBytes + bytes > queuedBytesMax)
      throw new OverloadedError(queuedBytesMax);
    await this.#wait((end) => {
      const onTurn = (generation: number): void => {
        this.#generation = generation;
        end();
      };
      const onStall = (): void => {
        if (this.#found !== undefined) return end();
        const error = this.#lastError ?? new LostError(this.#doubt ? 'unknown' : 'none', this.#router.leader);
        this.#attempts += 1;
        if (this.#ask(error, 0) === undefined) end(this.#doubt ?? error);
      };
      return window.wait({ order: this.#order, bytes, onTurn, onStall });
    });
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
    if (this.#encoded === undefined) return this.#appendLocally();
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
    if (destination === undefined || this.#hasRefused(destination.peer)) return { destination: undefined };
    this.#redirects += 1;
    // If the leader changes this often, a bid of this node would only make matters worse.
    if (this.#redirects <= redirectsMax) return { destination };
    return { error: new LostError(this.#doubt === undefined ? 'none' : 'unknown', destination.peer) };
  }

  /** Returns true if a delegatee has named another leader, and no node has bid since. It would only name that leader again. */
  #hasRefused(peer: NodeId): boolean {
    return this.#refused?.has(peer) === true && this.#refused.get(peer) === this.#router.lastBid;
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
    // The delegatee names the node that seems to lead. If it knows of none, or names this node, then this node's own view counts.
    const isUseless = named === undefined || named === destination.peer || named === this.#host.node.id;
    const leader = isUseless ? this.#router.leader : named;
    this.#redirects += 1;
    if (
      leader === undefined ||
      leader === this.#host.node.id ||
      leader === destination.peer ||
      this.#hasRefused(leader)
    )
      return { destination: undefined };
    if (this.#redirects > redirectsMax || this.#sender.isGone(leader)) return { error };
    this.#refused ??= new Map();
    this.#refused.set(destination.peer, this.#router.lastBid);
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
    await this.#wait((end) => this.#host.clock.after(delayMs, () => end()));
  }

  /**
   * Waits until `end` is called, and throws its error if there is one. Also throws if the append is aborted, or the node stops. `begin`
   * returns a function that cancels the wait.
   */
  async #wait(begin: (end: (error?: AppendError) => void) => () => void): Promise<void> {
    const { signal } = this.#options;
    this.#checkOver();
    if (!signal?.aborted)
      await new Promise<void>((resolve, reject) => {
        const end = (error?: AppendError): void => {
          cancel();
          this.#sender.pausing.delete(end);
          unwatch();
          if (error === undefined) resolve();
          else reject(error);
        };
        const cancel = begin(end);
        this.#sender.pausing.add(end);
        const unwatch = whenAborted(signal, end);
      });
    if (signal?.aborted) throw new AbortedError('none', signal.reason, this.#lastError);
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

function endOf(
  result: Commit<unknown> | { readonly error: AppendError } | { readonly destination: unknown },
): AttemptEnd {
  if ('error' in result) return result.error.isRetryable ? 'interrupted' : 'refused';
  return 'destination' in result ? 'interrupted' : 'committed';
}
