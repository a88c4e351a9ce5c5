import type { AppendError, InvalidError, RoundNum } from '@paxakos/core/contracts';
import type { AppendItem } from './delegation-message.ts';

/** The result of an append that was sent to a delegatee. */
export type RequestResult =
  | { readonly type: 'committed'; readonly round: RoundNum }
  | { readonly type: 'failed'; readonly error: AppendError | InvalidError }
  /**
   * The delegatee has not appended the entry and never will, because the request was not sent, or was cancelled without effect.
   */
  | { readonly type: 'unreached' }
  /** The request was never sent, and another node seems to lead now. */
  | { readonly type: 'moved' }
  /** The delegatee may have appended the entry, but no longer leads or has restarted. The entry has a ticket, so it can be sent again. */
  | { readonly type: 'left'; readonly error: AppendError };

/** A request to one delegatee to append one entry. It commits the entry at most once. */
export interface Request {
  /** The item that is sent. Its `id` equals the id of the request. */
  readonly item: Omit<AppendItem, 'id'> & { id: number };
  readonly finish: (result: RequestResult) => void;
  /** The id of the request. It is 0 until the request is sent, and then unique between this node and the delegatee. */
  id: number;
  /**
   * - `waiting`: the request has not been sent yet.
   * - `sent`: the delegatee may be handling it.
   * - `cancelling`: this node has cancelled the request, and asks for the result.
   * - `doubtful`: the delegatee will not report the result any more.
   * - `finished`: this node has the result.
   */
  phase: 'waiting' | 'sent' | 'cancelling' | 'doubtful' | 'finished';
  /** The time at which the request was last sent. Polling for the result does not change this time. */
  sentAt: number;
  resends: number;
  /**
   * The `floor` of the message that first carried this request: all requests with lower ids had their results by then. A resent message has the same
   * `floor`.
   */
  floor: number;
  /** The error with which the request fails at `endsAt`, unless its result is known by then. */
  error: AppendError | undefined;
  endsAt: number;
}
