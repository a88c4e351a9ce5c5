import {
  type AppendError,
  type Attempt,
  type AttemptListener,
  type CancelError,
  type Commit,
  type CoordNum,
  LostError,
  type NodeId,
  OverloadedError,
  type Route,
  type RoutedAppend,
} from '@paxakos/core/contracts';
import { isAppendError, realTime } from '@paxakos/core/plugin-kit';
import type { AppendRouter, Destination } from './append-router.ts';
import type { AttemptEnd, AttemptWindow } from './attempt-window.ts';
import type { RequestResult } from './request.ts';
import type { TicketFailures } from './ticket-failures.ts';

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

/** Receives the result of an append that was sent to another node. */
export interface ResultListener {
  onResult(destination: Destination, result: RequestResult): void;
}

/** The things that all attempts of a node share. */
export interface AttemptContext {
  readonly self: NodeId;
  readonly router: AppendRouter;
  readonly window: AttemptWindow;
  /**
   * The failed attempts for each session ticket. Set only if the application has a `delegatee` function, because only that function uses the counts.
   */
  readonly failures: TicketFailures | undefined;
  /** The route to this node's own replica. */
  readonly local: Route;
  /** The limit for the memory of the appends that wait in `window`, in bytes. */
  readonly queuedBytesMax: number;
  /** Returns false if a node has recently failed to answer, or if the append cannot be sent to it. */
  reaches(peer: NodeId, append: RoutedAppend): boolean;
  /** Returns true if a local attempt must not depose a working leader. Returns false if this node can append the entry only by taking over. */
  sparesLeader(append: RoutedAppend): boolean;
  /** Sends an append to another node. Throws an `OverloadedError` if that would exceed `queuedBytesMax`. */
  send(destination: Destination, append: RoutedAppend, listener: ResultListener): Attempt;
  commitOf(round: number): Commit<unknown>;
}

/** The next step of an attempt: the node to try next (this node if `destination` is `undefined`), or the error with which the attempt ends. */
type NextStep = { readonly destination: Destination | undefined } | { readonly error: unknown };

/**
 * One attempt of an append, made of one or more hops. The first hop goes to the node that seems to lead, which may be this node. If that node
 * does not lead, the attempt follows up to `redirectsMax` redirects. After that it fails, and the retry policy of the append decides. A hop may
 * first have to wait in the `AttemptWindow`.
 */
export class DelegatedAttempt implements Attempt, AttemptListener, ResultListener {
  readonly #context: AttemptContext;
  readonly #append: RoutedAppend;
  readonly #listener: AttemptListener;
  /** The current hop, or the wait for the window. */
  #hop: Attempt | undefined;
  #isLocal = false;
  #hasEnded = false;
  /** True if the leader has answered that it is shutting down. This node may then bid without delay. */
  #hasLeaderStopped = false;
  #cancelError: CancelError | undefined;
  #redirects = 0;
  /** The nodes that have refused this append and named another leader. Each maps to the value of `router.lastBid` at the time of its refusal. */
  #refused: Map<NodeId, CoordNum | undefined> | undefined;
  /**
   * The value that `AttemptWindow.enter` has returned for the current hop, and that `leave` needs; `undefined` if the hop does not count towards the
   * window.
   */
  #generation: number | undefined;

  /** Begins the attempt. Throws if it fails at once. */
  constructor(context: AttemptContext, append: RoutedAppend, listener: AttemptListener) {
    this.#context = context;
    this.#append = append;
    this.#listener = listener;
    try {
      this.#proceed(this.#choose(append.lastError), false);
    } catch (error) {
      this.#end('refused', error);
      throw error;
    }
  }

  cancel(errorOf: CancelError): void {
    this.#cancelError = errorOf;
    this.#hop?.cancel(errorOf);
  }

  drop(): void {
    this.#hasEnded = true;
    this.#hop?.drop();
    this.#end('committed');
  }

  onCommit(commit: Commit<unknown>): void {
    this.#end('committed');
    this.#listener.onCommit(commit);
  }

  onStall(error: AppendError): number | undefined {
    return this.#listener.onStall(error);
  }

  onFailure(error: unknown): void {
    this.#soon(() => this.#follow({ error }));
  }

  /** Runs `step` in a microtask, because the current synchronous code may still inform this node of a new leader. */
  #soon(step: () => void): void {
    this.#hop = undefined;
    realTime.queueMicrotask(() => {
      try {
        if (!this.#hasEnded) step();
      } catch (error) {
        this.#follow({ error });
      }
    });
  }

  #follow(next: NextStep): void {
    if ('destination' in next) {
      this.#endHop('interrupted');
      return this.#proceed(next.destination, true);
    }
    const { error } = next;
    const mayRepeat = this.#append.ticket !== undefined && this.#cancelError === undefined;
    const isInterrupted = isAppendError(error) && (error.isRetryable || (error.effect === 'unknown' && mayRepeat));
    this.#end(isInterrupted ? 'interrupted' : 'refused', error);
    this.#listener.onFailure(error);
  }

  #proceed(destination: Destination | undefined, isRedirected: boolean): void {
    const { leadership, rounds } = this.#append;
    // Appends with `round` or another `leadership` bypass the window. They may wait for a long time, or fail without any change of leader.
    const usesWindow = rounds === undefined && leadership === 'acquire';
    if (usesWindow) this.#generation = this.#context.window.enter();
    if (usesWindow && this.#generation === undefined) this.#waitForWindow(destination, isRedirected);
    else this.#beginHop(destination);
  }

  #beginHop(destination: Destination | undefined): void {
    const { local, router } = this.#context;
    if (destination !== undefined) {
      this.#hop = this.#context.send(destination, this.#append, this);
      return;
    }
    this.#isLocal = true;
    router.countLocalAttempt(1);
    this.#append.sparesLeader = !this.#hasLeaderStopped && this.#context.sparesLeader(this.#append);
    this.#hop = local.begin(this.#append, this);
  }

  #end(end: AttemptEnd, error?: unknown): void {
    this.#hasEnded = true;
    this.#context.failures?.note(this.#append, isAppendError(error) ? error : undefined);
    this.#endHop(end);
  }

  #endHop(end: AttemptEnd): void {
    const generation = this.#generation;
    if (this.#isLocal) this.#context.router.countLocalAttempt(-1);
    this.#isLocal = false;
    this.#hop = undefined;
    this.#generation = undefined;
    if (generation !== undefined) this.#context.window.leave(generation, end);
  }

  /** Waits until the window admits this append. If nothing commits for a while, the wait counts as a failed attempt. */
  #waitForWindow(destination: Destination | undefined, isRedirected: boolean): void {
    const { queuedBytesMax, router, window } = this.#context;
    const append = this.#append;
    const { attempts, order } = append;
    const { lastBid } = router;
    const bytes = append.payload.length;
    const isNew = attempts === 0 && !isRedirected;
    if (isNew && window.waitingBytes > 0 && window.waitingBytes + bytes > queuedBytesMax)
      throw new OverloadedError(queuedBytesMax);
    const fail = (error: AppendError): void => {
      drop();
      this.onFailure(error);
    };
    const onAdmit = (generation: number): void => {
      this.#generation = generation;
      this.#soon(() => {
        if (this.#cancelError !== undefined) throw this.#cancelError('none');
        // After a redirect, keep its destination, unless a new bid or a failed attempt has made it outdated. Without a new bid, the router would
        // again choose the node that has just refused this append.
        const isOutdated = router.lastBid !== lastBid || append.attempts !== attempts;
        this.#beginHop(isRedirected && !isOutdated ? destination : this.#choose(append.lastError));
      });
    };
    const onStall = (): void => {
      const error = append.lastError ?? new LostError(append.isInDoubt ? 'unknown' : 'none', router.leader);
      if (this.#listener.onStall(error) === undefined) fail(error);
    };
    const drop = window.wait({ order, bytes, onAdmit, onStall, fail });
    this.#hop = { drop, cancel: (errorOf) => fail(errorOf('none')) };
  }

  #choose(error: AppendError | undefined): Destination | undefined {
    const append = this.#append;
    const earlier = this.#context.failures?.of(append);
    const destination = this.#context.router.next(
      append.value,
      (earlier ?? append).attempts,
      earlier?.lastError ?? error,
    );
    return destination !== undefined && this.#context.reaches(destination.peer, append) ? destination : undefined;
  }

  onResult(destination: Destination, result: RequestResult): void {
    if (result.type === 'committed' && this.#cancelError === undefined)
      this.onCommit(this.#context.commitOf(result.round));
    else this.#soon(() => this.#follow(this.#nextStepOf(destination, result)));
  }

  #nextStepOf(destination: Destination, result: RequestResult): NextStep {
    if (this.#cancelError !== undefined || result.type === 'committed') {
      const errorOf = this.#cancelError as CancelError;
      return { error: errorOf(isWithoutEffect(result) ? 'none' : 'unknown', `an answer from "${destination.peer}"`) };
    }
    if (result.type === 'unreached') return { destination: undefined };
    if (result.type === 'left') this.#append.doubt(result.error);
    if (result.type !== 'failed') return this.#move();
    const { error } = result;
    const isRefusal = isAppendError(error) && error.effect === 'none' && destination.mustLead;
    return isRefusal ? this.#redirect(destination, error) : { error };
  }

  /**
   * Returns the next step after the previous destination has ceased to be the likely leader: a new destination, or an error after too many redirects.
   */
  #move(): NextStep {
    const destination = this.#choose(undefined);
    if (destination === undefined || this.#hasRefused(destination.peer)) return { destination: undefined };
    this.#redirects += 1;
    // After `redirectsMax` changes of leader, fail instead of appending on this node. A local append would start yet another election.
    if (this.#redirects <= redirectsMax) return { destination };
    return { error: new LostError(this.#append.isInDoubt ? 'unknown' : 'none', destination.peer) };
  }

  /**
   * Returns true if `peer` has refused this append and named another leader, and no node has bid since. If asked again, `peer` would only name the
   * same leader.
   */
  #hasRefused(peer: NodeId): boolean {
    return this.#refused?.has(peer) === true && this.#refused.get(peer) === this.#context.router.lastBid;
  }

  /**
   * Handles a refusal by `peer`. Returns the next destination if `peer` does not lead or cannot append. Otherwise, returns the error that ends the
   * attempt.
   */
  #redirect({ peer }: Destination, error: AppendError): NextStep {
    const { router, self } = this.#context;
    this.#hasLeaderStopped = error.code === 'PAXAKOS_SHUT_DOWN' && peer === router.leader;
    if (unable.has(error.code)) return { destination: undefined };
    if (error.code !== 'PAXAKOS_LOST') return { error };
    const named = (error as LostError).leader;
    // The error names the node that `peer` takes for the leader. If it names no node, `peer` itself or this node, use the leader that this node
    // knows.
    const leader = named === undefined || named === peer || named === self ? router.leader : named;
    this.#redirects += 1;
    if (leader === undefined || leader === self || leader === peer || this.#hasRefused(leader))
      return { destination: undefined };
    if (this.#redirects > redirectsMax || !this.#context.reaches(leader, this.#append)) return { error };
    this.#refused ??= new Map();
    this.#refused.set(peer, router.lastBid);
    return { destination: { peer: leader, mustLead: true } };
  }
}

function isWithoutEffect(result: RequestResult): boolean {
  if (result.type === 'failed') return !isAppendError(result.error) || result.error.effect === 'none';
  return result.type === 'moved' || result.type === 'unreached';
}
