import type { AppendLeadership, AppendOptions, Commit } from './append.ts';
import type { AppendEffect, AppendError } from './errors.ts';
import type { AnyLogEntry } from './log-entry.ts';
import type { Entry } from './message.ts';
import type { RoundRange } from './numbers.ts';
import type { SessionTicket } from './session.ts';

/** The fields of an append that are sent to another process. */
export interface TravellingAppend {
  /** `'members'` for a change of the members or of the window. */
  readonly kind: 'application' | 'members';
  readonly id: string;
  /** For an application entry, the codec's encoding of everything but the id. */
  readonly payload: Uint8Array;
  readonly ticket: SessionTicket | undefined;
  readonly rounds: RoundRange | undefined;
  readonly leadership: AppendLeadership;
}

/** An append whose entry is checked and encoded, as a route sees it. */
export interface RoutedAppend extends TravellingAppend {
  /** The entry as the log holds it, with the ticket. */
  readonly entry: Entry;
  /** The entry as the application sees it; `undefined` for a change of the members. */
  readonly value: AnyLogEntry | undefined;
  /** The options that the caller has passed; `undefined` if the append comes from another node. */
  readonly options: AppendOptions | undefined;
  /** A sequence number, in the order of this node's appends. */
  readonly order: number;
  /** The time of the call, by the node's clock. An append from another node has none. */
  readonly startedAt?: number;
  /** The number of failed attempts, and the error of the last one. */
  readonly attempts: number;
  readonly lastError: AppendError | undefined;
  /** True if an earlier attempt may have committed the entry, or may still commit it. */
  readonly isInDoubt: boolean;
  /** If true, the append bids for leadership only if the `BidGuard` agrees. A route may set this before it passes an attempt to the next route. */
  sparesLeader?: boolean;
  /**
   * Must be called before the entry is forwarded to another node. Gives the entry a session ticket if it can have one, so that a second copy would
   * have no effect, and the entry may be sent again. From now on, the append succeeds as soon as this node applies the entry.
   */
  prepareToLeave(): void;
  /** Records that an earlier copy of the entry may still take effect, while the attempt continues with another copy. The entry must have a ticket. */
  doubt(error: AppendError): void;
}

/** Receives the result of an attempt: one call of `onCommit` or `onFailure`. */
export interface AttemptListener {
  onCommit(commit: Commit<unknown>): void;
  /** If `error` is an `AppendError`, the retry policy decides whether to try again. Any other error ends the append. */
  onFailure(error: unknown): void;
  /**
   * Called if the attempt takes too long, but can go on without a second copy of the entry. Returns the delay in milliseconds after which
   * the route tries again. If it returns `undefined`, the route must fail the attempt with this error.
   */
  onStall(error: AppendError): number | undefined;
}

/** Creates the error of a cancelled attempt. `awaited` is a phrase for the thing that the attempt was waiting for. */
export type CancelError = (effect: AppendEffect, awaited?: string) => AppendError;

/** An attempt in progress. */
export interface Attempt {
  /** Cancels the attempt. It fails with the error from `errorOf` as soon as the route knows whether the entry may still be committed. */
  cancel(errorOf: CancelError): void;
  /** Ends the attempt without a call of its listener, because this node has applied the entry. */
  drop(): void;
}

/**
 * Carries an append to the log, through this node's own protocol or through another node. A route makes single attempts, and the append decides
 * whether to retry.
 */
export interface Route {
  /** Begins one attempt. Throws if the attempt fails immediately. Never calls the listener synchronously. */
  begin(append: RoutedAppend, listener: AttemptListener): Attempt;
}
