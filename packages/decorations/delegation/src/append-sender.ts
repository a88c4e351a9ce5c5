import type { Commit, NodeId, Session, SessionTicket } from '@paxakos/core/contracts';
import type { Destination } from './append-router.ts';
import type { AttemptWindow } from './attempt-window.ts';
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
  readonly window: AttemptWindow;
  /** The limit for the memory of the appends that wait for the window, in bytes. */
  readonly queuedBytesMax: number;
  /** Returns true if a node has recently failed to answer. */
  isGone(id: NodeId): boolean;
  /** Returns the session of this node's delegated appends. Begins a new one if the current one is `expired`. */
  session(expired?: Session): Session;
  /** Calls `found` if this node applies the entry of an append. Returns a function that ends the watch. */
  watch(append: EncodedAppend, found: (commit: Commit<unknown>) => void): () => void;
  /** Sends an append to another node, and resolves to the result. */
  send(destination: Destination, append: EncodedAppend, attempt: Attempt): Promise<DelegationResult>;
}
