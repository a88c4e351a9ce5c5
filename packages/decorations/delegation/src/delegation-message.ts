import type { AppendLeadership, RoundNum, SessionTicket } from '@paxakos/core/contracts';
import type { WireError } from '@paxakos/errors/internal';

/** The entry to append, and the options of the append. */
export interface AppendItem {
  readonly type: 'append';
  readonly id: number;
  readonly leadership: AppendLeadership;
  /** If true, the receiver must refuse the append if another node seems to lead. */
  readonly mustLead: boolean;
  readonly from: RoundNum | undefined;
  readonly to: RoundNum | undefined;
  readonly ticket: SessionTicket | undefined;
  readonly entryId: string;
  readonly payload: Uint8Array;
  /** True if the item changes the members of the cluster. Only version 2 of the message format has such items. */
  readonly isChange: boolean;
}

/** An item that concerns one of an appender's requests. The item appends the entry, asks for the result, or cancels the request. */
export type RequestItem =
  AppendItem | { readonly type: 'again'; readonly id: number } | { readonly type: 'cancel'; readonly id: number };

/**
 * The result of a request. `missing`: the request never arrived. `forgotten`: the delegatee no longer knows whether it arrived.
 * In both cases, the delegatee is not working on the request.
 */
export type AnswerItem =
  | { readonly type: 'committed'; readonly id: number; readonly round: RoundNum }
  | { readonly type: 'failed'; readonly id: number; readonly error: WireError }
  | { readonly type: 'missing'; readonly id: number }
  | { readonly type: 'forgotten'; readonly id: number };

/** The messages between appenders and delegatees. An appender is a node on which `append` was called. */
export type DelegationMessage =
  /** Asks for a session. */
  | { readonly type: 'hello'; readonly nonce: string }
  /** Answers `hello`, and opens a session. The session ends at the latest when the delegatee restarts. */
  | { readonly type: 'welcome'; readonly nonce: string; readonly session: string }
  /** Carries a batch of request items. The appender already has the results of all requests below `floor`. */
  | {
      readonly type: 'requests';
      readonly session: string;
      readonly floor: number;
      readonly items: readonly RequestItem[];
    }
  | { readonly type: 'answers'; readonly session: string; readonly items: readonly AnswerItem[] }
  /** The delegatee does not know this session, and will append no further request from it. */
  | { readonly type: 'unknownSession'; readonly session: string };
