import type {
  BidGuard,
  Candidacy,
  CandidateVote,
  ClusterId,
  CoordNum,
  FoundingSnapshot,
  LifeId,
  Member,
  NodeId,
  NodeInfo,
  ReplacedEntry,
  RoundNum,
} from '../../contracts/index.ts';
import type { MemberChange, Rejoin } from '../../contracts/member-change.ts';
import type { Entry } from '../../contracts/message.ts';
import type { IncarnationId } from '../../contracts/numbers.ts';

/** The vote on a candidate, with encoded data. */
export type EncodedCandidateVote = { readonly vote: CandidateVote['vote']; readonly data: Uint8Array };

/** The vote on a proposal, with encoded data. */
export type EncodedProposalVote = { readonly vote: 'yea' | 'nay'; readonly data: Uint8Array };

/** The application's hooks that vote on candidates and proposals. The driver wraps them, so that these functions never throw. */
export interface VoterHooks {
  contemplateCandidate(candidacy: Candidacy): EncodedCandidateVote;
  /** If `mayReject` is false, a rejection (`nay`) counts as an acceptance (`yea`). */
  contemplateProposal(round: RoundNum, number: CoordNum, entry: Entry, mayReject: boolean): EncodedProposalVote;
  observeCommit(round: RoundNum, number: CoordNum): void;
}

/** Creates and reads system entries. */
export interface SystemEntries {
  readonly noop: Entry;
  /** Returns the entry, of any kind, that has these bytes. */
  read(this: void, bytes: Uint8Array): Entry;
  /** Returns the no-op that replaces an entry which these voters have rejected. */
  replacement(rejected: Entry, rejectedBy: readonly NodeId[]): Entry;
  rejoin(rejoin: Rejoin): Entry;
  /** Returns the change that a `rejoin` or `members` entry makes; `undefined` for other entries and malformed payloads. */
  changeOf(entry: Entry): Rejoin | MemberChange | undefined;
  /** Returns the entry that a no-op replaces; `undefined` for other entries and malformed payloads. */
  replacedBy(entry: Entry): ReplacedEntry | undefined;
}

/** The delays and limits of the protocol. */
export interface Tuning {
  /**
   * The delay before an unanswered message is sent again, in milliseconds. It doubles up to `retransmitMsMax`.
   * @defaultValue 150, or 1.25 measured round trips if that is longer
   */
  readonly retransmitMs: number;
  /**
   * The maximum delay before an unanswered message is sent again, in milliseconds.
   * @defaultValue 2,000
   */
  readonly retransmitMsMax: number;
  /**
   * The timeout for one append attempt, in milliseconds. For an entry of 256 KiB or more, the timeout restarts whenever part of a long
   * message arrives.
   * @defaultValue 2,000, or four measured rounds if that is longer
   */
  readonly attemptMs: number;
  /**
   * The maximum random back-off after a lost election, in milliseconds. It doubles up to `backoffMsMax`.
   * @defaultValue 10
   */
  readonly backoffMs: number;
  /**
   * The limit of the back-off after several lost elections, in milliseconds. On a slow network, the back-off can be longer.
   * @defaultValue 1,000
   */
  readonly backoffMsMax: number;
  /**
   * The time after which a write counts as late, in milliseconds. If a write is late, the node reports that its storage is slow. The node gives
   * up leadership if no write completes within this time plus 1 ms per KB of the oldest pending write (H47). If its pending writes reach
   * `openBytesMax`, it stops sending heartbeats after half of this time, or after four times its usual write time if that is longer. Unless this
   * option is set, the limit grows on a disk that is always slow: to four times the usual write time, up to 20 s.
   * @defaultValue 5,000
   */
  readonly persistMsMax: number;
  /**
   * A node that has lost its disk may take over its former id once no process with the old disk has answered for this many milliseconds (rule P15).
   * @defaultValue 5,000
   */
  readonly challengeMs: number;
  /**
   * Founders wait this many milliseconds after they have met, so that a cluster that is already running can answer.
   * @defaultValue 300
   */
  readonly foundingDelayMs: number;
  /**
   * The size of the largest entry, in bytes. Such an entry must fit into one message.
   * @defaultValue 16 MiB
   */
  readonly entryBytesMax: number;
  /**
   * The maximum total size of the entries that wait for a round, in bytes. Each entry counts as its own size plus 1 KiB.
   * @defaultValue 64 MiB
   */
  readonly queuedBytesMax: number;
  /**
   * The maximum total size of the entries that are proposed but not committed yet, in bytes. It also limits how many bytes may be waiting
   * to be written to a node's disk: a leader stops proposing at this size, and a voter stops accepting at twice this size, but not
   * below 16 KiB (H87).
   * @defaultValue 32 MiB
   */
  readonly openBytesMax: number;
  /**
   * The maximum total size of the entries in one `promise`, `propose` or `entries` message, in bytes. A larger entry is sent alone.
   * @defaultValue 256 KiB
   */
  readonly messageEntryBytesMax: number;
  /**
   * The maximum total size of the committed entries that stay in memory for peers, in bytes.
   * @defaultValue 16 MiB
   */
  readonly recentBytesMax: number;
  /**
   * A leader may propose, and a voter may accept, at most this many rounds beyond the last one that it knows to be committed.
   * @defaultValue 65,536
   */
  readonly acceptAheadMax: number;
}

export const defaultTuning: Tuning = {
  retransmitMs: 150,
  retransmitMsMax: 2_000,
  attemptMs: 2_000,
  backoffMs: 10,
  backoffMsMax: 1_000,
  persistMsMax: 5_000,
  challengeMs: 5_000,
  foundingDelayMs: 300,
  entryBytesMax: 16 * 1024 * 1024,
  queuedBytesMax: 64 * 1024 * 1024,
  openBytesMax: 32 * 1024 * 1024,
  messageEntryBytesMax: 256 * 1024,
  recentBytesMax: 16 * 1024 * 1024,
  acceptAheadMax: 65_536,
};

/** The role of a node whose storage contains no founding when it starts. */
export type Origin =
  /** A founding member of a new cluster. */
  | 'founder'
  /** A new node, or a member that has lost its storage. It asks the members to add its incarnation to the log. */
  | 'newcomer';

/** The size of the window that founders propose by default, in rounds. */
export const concurrencyDefault = 1_024;

/** The settings of one protocol instance. */
export interface ProtocolSettings {
  /** The name of the cluster. */
  readonly cluster: string;
  readonly self: NodeInfo;
  readonly incarnation: IncarnationId;
  /** True if the incarnation was created during this startup, so that no other process can be running with a copy of it. */
  readonly isNewIncarnation: boolean;
  readonly life: LifeId;
  /**
   * A secret in this node's storage. The end of each life id (the id of one run of the process) is computed from it, so that the node can recognise
   * the ids of its own earlier runs.
   */
  readonly secret: string;
  /** Returns true if this node created the given life id with this storage, even if the storage has forgotten that life (H9). */
  readonly createdLife: (life: LifeId) => boolean;
  /** Returns true if this storage created the incarnation, even if `forceActive` has replaced that incarnation since. */
  readonly createdIncarnation: (incarnation: IncarnationId) => boolean;
  /** The only cluster that this node may join; `undefined` if it may join any cluster. */
  readonly clusterId: ClusterId | undefined;
  readonly origin: Origin;
  /**
   * The initial configuration that this node proposes if it is a founder. Any other node only uses `members`, as addresses
   * at which it may find the cluster.
   */
  readonly initial: {
    readonly members: readonly Member[];
    readonly concurrency: number | undefined;
    readonly snapshot?: FoundingSnapshot;
  };
  readonly random: () => number;
  readonly voter: VoterHooks;
  /** Decides whether the node may bid for leadership. Must not throw. Without a guard, the node bids whenever it needs a leader. */
  readonly bidGuard?: BidGuard;
  /** Returns false while a founder must not bind itself, although all founders agree. Feed the input `time` when that ends. */
  readonly mayFound?: () => boolean;
  readonly entries: SystemEntries;
  /**
   * The delays and limits. The driver may change the delays between calls of `step`. `hangMs` is the time until a disk counts as hung (default:
   * `persistMsMax`). `stuckMs` is the time until a leader with a full write queue stops sending heartbeats (default: half of `persistMsMax`).
   */
  readonly tuning: Tuning & { readonly hangMs?: number; readonly stuckMs?: number };
  /** Returns true if the protocol must emit `vote` events. */
  readonly votesWanted: () => boolean;
}
