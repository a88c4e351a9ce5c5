import type { Message } from './message.ts';
import type { NodeInfo, Sender } from './node-info.ts';
import type { ClusterId, LifeId, NodeId } from './numbers.ts';
import type { StorageTrouble } from './storage.ts';
import type { TransportTrouble } from './transport.ts';

/**
 * A problem that an operator should know about. It does not stop the node.
 *
 * - `'refused'`: a frame or message from a peer was dropped.
 * - `'differs'`: this node's options differ from the log, which takes precedence.
 * - `'damaged'`: the storage cannot read old entries that a peer needs. The peer gets them from another node.
 * - `'slow'`: the storage cannot keep up with this node's writes. `'recovered'`: the storage is no longer slow.
 * - `'rejects'`: the voter hook of `peer` has rejected a proposal from this node, for a reason that was not reported before.
 * - `'lost'`: this process has lost a lock or a term. `'deadlock'`: a call waits for a lock that its own caller holds.
 * - `'warning'`: any other problem of a decoration.
 * - The other types come from the transport and the storage.
 */
export interface CommunicatorTrouble extends Omit<TransportTrouble, 'type'> {
  readonly type:
    | TransportTrouble['type']
    | StorageTrouble['type']
    | 'refused'
    | 'differs'
    | 'damaged'
    | 'slow'
    | 'rejects'
    | 'lost'
    | 'deadlock'
    | 'warning';
  readonly peer?: string;
  readonly count?: number;
  readonly reason?: string;
  /** True if an operator need not do anything. */
  readonly isHarmless?: boolean;
  /** What the application's code has thrown, such as the job of a schedule. */
  readonly error?: unknown;
  /** True if a job has thrown `error`. A logger should then print the error's stack. */
  readonly isThrown?: boolean;
  /** A text that similar troubles share, such as the failures of many jobs with one error. A logger may treat them as repeats. */
  readonly topic?: string;
}

/**
 * Carries typed messages to and from peers, unreliably. `overTransport` creates a communicator from any transport.
 *
 * No input from a peer can make a communicator throw or exceed its memory limits.
 */
export interface Communicator {
  /** True if all nodes on this bus run in one process. A node then needs no storage. */
  readonly isInMemory?: boolean;
  /**
   * Starts receiving messages. Every frame contains `life`, which identifies this run of the node's process (rule P13), and `version`, the
   * version of the application's code, which is 1 by default.
   */
  open(
    self: NodeInfo,
    life: LifeId,
    deliver: (sender: Sender, message: Message) => void,
    version?: number,
  ): Promise<void>;
  /** Sets the cluster id that all later frames contain. Until the first call, frames contain no cluster id. */
  setCluster(cluster: ClusterId): void;
  /**
   * Sends a message. Never throws and never waits. Messages that are sent to the same receivers in one synchronous step are sent together,
   * in order.
   */
  send(receivers: readonly NodeInfo[], message: Message): void;
  onTrouble(listener: (trouble: CommunicatorTrouble) => void): void;
  /**
   * Sets the listener for the progress of long messages, and replaces any earlier one. While parts of such a message travel to or from a
   * peer, the listener is called at most once every 100 ms per peer. Without these calls, a peer that is busy with a long message could
   * seem to be gone.
   */
  onTransfer(listener: (peer: NodeId) => void): void;
  /**
   * Calls `callback` once every long message that has begun to arrive from `peer` is delivered or lost. If there is no such message, calls it
   * immediately. The node uses this to restore the order of appends that have overtaken a large entry. If a communicator lacks this method, a
   * process that has appended a large entry waits for the result before it sends its later appends.
   */
  afterTransfers?(peer: NodeId, callback: () => void): void;
  close(): Promise<void>;
}
