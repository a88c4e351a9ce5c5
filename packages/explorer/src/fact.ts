import type { LifeId, Message, NodeId, RoundNum, Sender } from '@paxakos/core/contracts';
import type { IncarnationId } from '@paxakos/core/internal';
import type { ConflictKind } from '@paxakos/core/internal/protocol';

/**
 * Something that has happened in a run, such as a sent message, and that stays true in all later states. A message that was sent may arrive any
 * number of times, or never.
 */
export type Fact =
  | { readonly type: 'sent'; readonly sender: Sender; readonly to: string; readonly message: Message }
  /** A message from another cluster with the same name and the same ids. */
  | { readonly type: 'strayed'; readonly sender: Sender; readonly to: string; readonly message: Message }
  /** A durable acceptance. */
  | {
      readonly type: 'accepted';
      readonly node: NodeId;
      readonly incarnation: IncarnationId;
      readonly number: string;
      readonly round: RoundNum;
      readonly text: string;
    }
  /** A candidate's durable promise to itself. It is not sent as a message. */
  | { readonly type: 'promised'; readonly incarnation: IncarnationId; readonly number: string }
  /** A node treats the entry as committed in this round, or reports that to the caller of `append`. */
  | { readonly type: 'known'; readonly round: RoundNum; readonly text: string }
  /** A node reports that its entry will never be committed. */
  | { readonly type: 'denied'; readonly text: string }
  /** The voters that a node derives from its log for all rounds from `from` on. */
  | { readonly type: 'governs'; readonly from: RoundNum; readonly voters: string }
  | EphemeralFact;

/** A fact that only goals check. It is not stored in the state, because it cannot affect later events. */
export type EphemeralFact =
  /** A life ended. `promised` is the greatest coordination number that it had durably promised. */
  | {
      readonly type: 'ended';
      readonly node: NodeId;
      readonly promised: string | undefined;
      readonly keeps: 'nothing' | 'log' | 'snapshot';
    }
  /** A process detected that it must not continue under its identity. */
  | { readonly type: 'yielded'; readonly life: LifeId; readonly kind: ConflictKind }
  /** A node reported that it distrusts a peer. */
  | { readonly type: 'reported'; readonly node: NodeId; readonly reason: string };

export function isEphemeral(fact: Fact): fact is EphemeralFact {
  return fact.type === 'ended' || fact.type === 'yielded' || fact.type === 'reported';
}
