import type { CommunicatorTrouble } from './communicator.ts';
import type { AnyLogEntry } from './log-entry.ts';
import type { ReplacedEntry } from './message.ts';
import type { ClusterId, CoordNum, NodeId, RoundNum, RoundRange } from './numbers.ts';
import type { Participation, Status } from './status.ts';

/** An event of a node. `type` identifies its kind. */
export type PaxakosEvent<E extends AnyLogEntry = AnyLogEntry, Change = unknown> =
  /** The node has started. */
  | { readonly type: 'init'; readonly status: Status; readonly round: RoundNum }
  /**
   * The list of founders that this node is waiting for has changed. Once the cluster is founded, `cluster` is its id and `waitingFor` is
   * empty.
   */
  | { readonly type: 'founding'; readonly waitingFor: readonly NodeId[]; readonly cluster: ClusterId | undefined }
  /** The status changed. */
  | { readonly type: 'statusChange'; readonly from: Status; readonly to: Status }
  /** The participation changed: the rounds in which this node votes. */
  | { readonly type: 'activate'; readonly participation: Participation }
  /** A snapshot was installed. */
  | { readonly type: 'install'; readonly round: RoundNum }
  /**
   * This node learned that a round is committed. `number` is the coordination number of the leader that committed it. The events
   * may come out of order, and before the entry is applied.
   */
  | { readonly type: 'commit'; readonly round: RoundNum; readonly number: CoordNum }
  /** An entry was applied. `entry` is `undefined` for a system entry, and for an entry whose session ticket was used before. */
  | {
      readonly type: 'apply';
      readonly round: RoundNum;
      readonly entry: E | undefined;
      readonly outcome: unknown;
      readonly change: Change | undefined;
    }
  /**
   * The gaps changed. A gap is a range of rounds not yet known to be committed, followed by a committed round. The list contains the first
   * 1,024 gaps, and is empty once all gaps are closed.
   */
  | { readonly type: 'gaps'; readonly gaps: readonly RoundRange[] }
  /**
   * A message from a candidate or a leader arrived. `'accept'` stands for a proposal, and `'lead'` for a heartbeat. The range of a
   * heartbeat is empty: `from` is the next round, and `to` the round before it. `at` is in milliseconds on the node's clock.
   */
  | {
      readonly type: 'directive';
      readonly kind: 'prepare' | 'accept' | 'commit' | 'lead';
      readonly leader: NodeId;
      readonly number: CoordNum;
      readonly rounds: RoundRange;
      readonly at: number;
    }
  /**
   * The log contains an entry of a type that this node's code does not handle. The status is `outdated` from now on. If the node is
   * outdated when it starts, only decorations see this event.
   */
  | { readonly type: 'outdated'; readonly round: RoundNum; readonly entryType: string }
  /**
   * Voters had rejected an entry in this round, so a no-op was committed there instead. Every node that learns the log up to this
   * round emits the event.
   */
  | ({ readonly type: 'replaced'; readonly round: RoundNum } & ReplacedEntry)
  /**
   * The state was discarded after `round`. If the state threw `reason` while it applied the next entry, `entryType` is the type of that
   * entry.
   */
  | { readonly type: 'eject'; readonly reason: unknown; readonly round: RoundNum; readonly entryType?: string }
  /**
   * This node lacks the entry of `round`, and no peer that answers retains it. `retained` is the first round whose entry a peer
   * retains. The node needs a snapshot.
   */
  | { readonly type: 'stranded'; readonly round: RoundNum; readonly retained: RoundNum }
  /** An application function threw or rejected. `hook` says which function. */
  | { readonly type: 'hookError'; readonly hook: string; readonly error: unknown }
  /**
   * A connection was lost or restored, a frame or message was dropped or refused, the options differ from the log, old entries
   * are damaged, the storage is slow or has recovered, or a member rejects proposals. This never stops the node.
   */
  | { readonly type: 'trouble'; readonly trouble: CommunicatorTrouble }
  /** The node failed permanently. It no longer votes or acknowledges anything. */
  | { readonly type: 'failure'; readonly error: unknown };

/** The events whose type is `Type`. */
export type EventOfType<Event extends { readonly type: string }, Type extends Event['type']> = Extract<
  Event,
  { readonly type: Type }
>;
