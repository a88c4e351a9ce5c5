import type { BidVerdict, EventOfType, NodeId, NodeInfo, PaxakosEvent, RoundNum } from '@paxakos/core/contracts';
import type { Answer, Question } from './canvass-message.ts';

/** The base values from which all timeouts are computed, in milliseconds. */
export interface Timing {
  readonly intervalMs: number;
  /** The time that an answer needs on this network. */
  readonly answerMs: number;
  /** The time from a proposal to its commit. */
  readonly commitMs: number;
}

/** The values that the failure detector reads from its node. No value changes during a step. */
export interface NodeView extends Timing {
  readonly id: NodeId;
  /** The node that last led, as far as this node knows. */
  readonly leader: NodeId | undefined;
  readonly committed: RoundNum;
  readonly hasMandate: boolean;
  /**
   * True while the status is `leading`. A leader that is cut off still has `hasMandate`, but not `isLeading`, so it checks for a leader as a follower
   * does.
   */
  readonly isLeading: boolean;
  readonly isBidding: boolean;
  /** True if this node has never voted, and knows of no commit. */
  readonly isNew: boolean;
  /** True if this node may ask the voters for the leader. False for a node that has failed, or that is no member. */
  readonly mayAsk: boolean;
  /** False for a node whose appends would all fail, such as a learner or a node without a state. */
  readonly mayAppend: boolean;
  /** The voters of the next round, who decide an election. */
  readonly voters: readonly NodeInfo[];
  /** The voters of the last round that may be proposed now, so the newest known set of voters. They take turns to check the leader. */
  readonly latestVoters: readonly NodeInfo[];
  /**
   * Returns true if a member has not declared the format of this decoration. Without the decoration, it answers neither a `Question` nor a probe, and
   * only its heartbeats show that it leads.
   */
  mayLackDecoration(member: NodeId): boolean;
}

/** The results of the `LinkSurvey`, which measures packet loss between the voters, as far as the failure detector uses them. */
export interface SurveyResults {
  /** Returns true while this node must not bid, because it has given up the leadership for a node with better links. */
  isStandingAside(now: number): boolean;
  /** Returns the extra time to wait for the leader because of packet loss, in milliseconds. */
  lossMs(now: number): number;
}

export type Directive = EventOfType<PaxakosEvent, 'directive'>;

export type DetectorInput =
  /** The node has started or installed a snapshot. `draw` is a random number from 0 to 1. */
  | { readonly type: 'started'; readonly draw: number }
  /** The append that the detector has requested has succeeded or failed. */
  | { readonly type: 'appended'; readonly draw: number }
  | { readonly type: 'applied' }
  /** This node has won an election. */
  | { readonly type: 'elected' }
  /** The detector's `dueAt` has come. The timer was set for the time `armedFor`. */
  | { readonly type: 'time'; readonly armedFor: number }
  /** A leader or a candidate has sent a message. */
  | Directive
  | { readonly type: 'question'; readonly from: NodeInfo; readonly question: Question }
  /** `askedAt` is the time of the question that is answered. */
  | { readonly type: 'answer'; readonly from: NodeId; readonly answer: Answer; readonly askedAt: number }
  /**
   * Core asks whether this node may bid for leadership. The fields are the arguments of a `BidGuard`. The last effect of this step is the `verdict`.
   */
  | { readonly type: 'mayBid'; readonly since: number; readonly hasAnswered: (member: NodeId) => boolean };

export type DetectorEffect =
  /** Sends a `Question` to all voters, and not only to the known leader, because this node may not know yet that another node leads. */
  | { readonly type: 'ask'; readonly urgency: Question['urgency']; readonly via: NodeId }
  | { readonly type: 'answer'; readonly to: NodeInfo; readonly answer: Answer }
  /** Passes the commits after the round `committed` on to a member, for `forMs` milliseconds. */
  | { readonly type: 'feed'; readonly to: NodeInfo; readonly committed: RoundNum; readonly forMs: number }
  | { readonly type: 'detour'; readonly path: readonly NodeId[] | undefined }
  /** Warns the operator that this node has reached the leader only through other members for some time. */
  | { readonly type: 'warn'; readonly path: readonly NodeId[] }
  /** Appends an entry, which makes core try to bid for leadership. */
  | { readonly type: 'append' }
  /** Starts a measurement of the packet loss between the voters (`LinkSurvey`), because messages seem to get lost. */
  | { readonly type: 'survey' }
  /** Makes core send `mayBid` again, if it has a bid waiting for permission. */
  | { readonly type: 'reconsider' }
  | { readonly type: 'verdict'; readonly verdict: BidVerdict }
  /**
   * Sets the timer again, because the detector's `dueAt` may have moved earlier. With `isLazy`, the timer is set only after the current batch of
   * entries has been applied.
   */
  | { readonly type: 'wake'; readonly isLazy?: true };
