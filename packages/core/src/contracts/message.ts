import type { Member } from './node-info.ts';
import type { CoordNum, IncarnationId, LifeId, NodeId, RoundNum } from './numbers.ts';

/** The kind of an entry. All kinds except `'application'` are system entries, which never reach the state. */
export type EntryKind = 'application' | 'noop' | 'rejoin' | 'members';

/** An entry as it is sent and stored. It is encoded once, when it is appended. Nodes send and store the bytes without decoding them. */
export interface Entry {
  readonly kind: EntryKind;
  /** The entry's id in UTF-8; a part of `bytes`. */
  readonly id: Uint8Array;
  /** The encoded entry: version, kind, id, type and payload. */
  readonly bytes: Uint8Array;
}

/** An application entry that a no-op replaced, because voters had rejected the entry. */
export interface ReplacedEntry {
  readonly id: string;
  readonly entryType: string;
  /** The voters that had rejected the entry. */
  readonly rejectedBy: readonly NodeId[];
}

/** An entry with its round, and the coordination number under which it is proposed or accepted. */
export interface Proposal {
  readonly round: RoundNum;
  readonly number: CoordNum;
  readonly entry: Entry;
}

/** The incarnations of several nodes, as pairs of a node id and an incarnation id. */
export type Incarnations = readonly (readonly [NodeId, IncarnationId])[];

/** The snapshot with which a restored cluster begins: the last round that it includes, and the CRC-32 of its state. */
export interface FoundingSnapshot {
  readonly round: RoundNum;
  readonly checksum: number;
}

/** The facts with which a cluster begins: its members, the incarnation of each, and the size of its window in rounds. */
export interface Founding {
  readonly members: readonly Member[];
  readonly concurrency: number;
  readonly incarnations: Incarnations;
  /** `undefined` if the cluster begins with the initial state, in round 1. */
  readonly snapshot?: FoundingSnapshot;
}

/** Phase 1a: a bid for leadership of all rounds from `from` on. */
export interface PrepareMessage {
  readonly type: 'prepare';
  readonly number: CoordNum;
  readonly from: RoundNum;
}

/**
 * Phase 1b: a promise for all rounds from `from` on. `accepted` contains every proposal that the voter has accepted in the rounds
 * `from` to `through`. If the voter has accepted nothing in later rounds, `through` is `Number.MAX_SAFE_INTEGER`.
 */
export interface PromiseMessage {
  readonly type: 'promise';
  readonly number: CoordNum;
  readonly incarnation: IncarnationId;
  readonly from: RoundNum;
  readonly through: RoundNum;
  readonly accepted: readonly Proposal[];
  /** The voter knows that every round up to this one is committed. */
  readonly committed: RoundNum;
}

/** The voter refuses a request, because it has promised a greater coordination number. */
export interface SupplantedMessage {
  readonly type: 'supplanted';
  /** The number that was refused. */
  readonly refused: CoordNum;
  readonly greatest: CoordNum;
}

/**
 * The requested round is already committed. The sender also sends an `entries` message with the committed entries that it has in
 * memory.
 */
export interface ConvergedMessage {
  readonly type: 'converged';
  readonly refused: CoordNum;
  readonly greatest: CoordNum;
  readonly round: RoundNum;
  readonly committed: RoundNum;
}

/** The voter refuses to promise, because the application's voter hook abstains from the election. `data` is the hook's encoded reason. */
export interface AbstentionMessage {
  readonly type: 'abstention';
  readonly number: CoordNum;
  readonly incarnation: IncarnationId;
  readonly data: Uint8Array;
}

/** Sends a large entry to the members before the entry gets a round. The answer is `received`. */
export interface OfferMessage {
  readonly type: 'offer';
  readonly entry: Entry;
}

/** The sender has received the offered entry with this id. */
export interface ReceivedMessage {
  readonly type: 'received';
  readonly id: Uint8Array;
}

/** Phase 2a: a run of entries, beginning with round `from`. */
export interface ProposeMessage {
  readonly type: 'propose';
  readonly number: CoordNum;
  readonly from: RoundNum;
  readonly entries: readonly Entry[];
  /** True if a majority may have accepted the application entries under a lower number. The receiver must not reject them. */
  readonly repeated?: true;
}

/** Phase 2b: the voter has accepted the entries. With durable storage, the acceptance has been persisted. */
export interface AcceptanceMessage {
  readonly type: 'acceptance';
  readonly number: CoordNum;
  readonly incarnation: IncarnationId;
  readonly from: RoundNum;
  readonly to: RoundNum;
  readonly committed: RoundNum;
  /** The data from the voter hook for each entry of the run; empty if the hook returned no data. */
  readonly data: readonly Uint8Array[];
}

/** The application's voter hook rejects the entry in `round`. The rejection is not binding: the voter may still accept the entry later. */
export interface RejectionMessage {
  readonly type: 'rejection';
  readonly number: CoordNum;
  readonly incarnation: IncarnationId;
  readonly round: RoundNum;
  readonly data: Uint8Array;
}

/**
 * Announces that a run of rounds starting at `from` has been committed. The message contains only the ids of the entries, because the
 * receiver is expected to have accepted the entries under `number`.
 */
export interface CommitMessage {
  readonly type: 'commit';
  readonly number: CoordNum;
  readonly from: RoundNum;
  readonly ids: readonly Uint8Array[];
  /**
   * The leader's own durable vote under `number`; `undefined` if it has none yet. Receivers remember this vote, so that they can reveal a rollback
   * of the leader's storage (see `SeenVote`).
   */
  readonly vote?: LeaderVote;
}

/** The leader's incarnation, and the greatest round in which it has durably accepted an entry under its own coordination number. */
export interface LeaderVote {
  readonly incarnation: IncarnationId;
  readonly accepted: RoundNum;
}

/**
 * A heartbeat: the sender leads under `number`. The receiver votes on it as if it were a proposal, but there is no entry to store. `beat`
 * is the heartbeat's sequence number within the mandate.
 */
export interface LeadMessage {
  readonly type: 'lead';
  readonly number: CoordNum;
  readonly beat: number;
}

/** Answers a heartbeat. Like an acceptance, it is sent only after the voter has durably promised `number`. */
export interface SupportMessage {
  readonly type: 'support';
  readonly number: CoordNum;
  readonly incarnation: IncarnationId;
  readonly beat: number;
  readonly committed: RoundNum;
  /** The data from the voter hook; empty if the hook returned no data. */
  readonly data: Uint8Array;
}

/** Committed entries in full. A `commit` message contains only their ids. */
export interface EntriesMessage {
  readonly type: 'entries';
  readonly entries: readonly Proposal[];
  /** The sender knows that every round up to this one is committed. */
  readonly committed: RoundNum;
}

/** Asks for committed entries. The answer is `entries` or `progress`. */
export interface FetchMessage {
  readonly type: 'fetch';
  readonly from: RoundNum;
  readonly to: RoundNum;
}

/**
 * The latest vote that a node has seen from an incarnation of a peer: the vote's coordination number, and the life (run of the process) that cast
 * it. The node sends this back to the peer, which can then detect that its storage has lost the vote.
 */
export interface SeenVote {
  readonly incarnation: IncarnationId;
  readonly life: LifeId;
  readonly number: CoordNum;
  /** The greatest round in which this life has accepted an entry under `number`, if the sender has seen an acceptance. */
  readonly accepted?: RoundNum;
}

/**
 * Reports the progress of the sender. `retained` is the first round whose entry the sender can still send. `reply` asks the
 * receiver to report its own progress. `seen` is the latest vote that the sender has seen from the receiver. If the receiver has
 * forgotten this vote, its storage was rolled back (H9). A sender that does not vote reports only the rounds that it has applied.
 */
export interface ProgressMessage {
  readonly type: 'progress';
  readonly committed: RoundNum;
  readonly retained: RoundNum;
  readonly reply: boolean;
  /**
   * In an answer: some entries up to `committed` may be missing from the sender's storage. In a request (`reply`): the sender does not vote, and
   * its code cannot apply the entry after `committed`.
   */
  readonly partial?: true;
  readonly seen?: SeenVote;
}

/**
 * Asks for the last round that the receiver knows of, so that the sender can serve linearizable reads. `query` identifies the request.
 * `through` is the last round whose commit the sender is still waiting for, or 0. A leader proposes entries in the free rounds up to
 * `through`.
 */
export interface ReadQueryMessage {
  readonly type: 'readQuery';
  readonly query: number;
  readonly through: RoundNum;
  /** True if the receiver must bid for leadership, because no leader has answered the sender. */
  readonly mustBid?: true;
}

/** Answers a `readQuery`. */
export interface ReadAnswerMessage {
  readonly type: 'readAnswer';
  readonly query: number;
  readonly incarnation: IncarnationId;
  /** The greatest round in which the sender has accepted an entry, or knows that one is committed; 0 before the first one. */
  readonly last: RoundNum;
  readonly isLeader: boolean;
}

/** Asks whether `round` is committed. The answer is `progress`. */
export interface InquireMessage {
  readonly type: 'inquire';
  readonly number: CoordNum;
  readonly round: RoundNum;
}

/**
 * A founder proposes the initial configuration (`founding`) of a new cluster, with the incarnations of the founders that it has heard from. `bound`
 * is true if the founder has durably decided on this configuration. It then takes part in no other founding, unless it loses its storage.
 */
export interface MeetMessage {
  readonly type: 'meet';
  readonly incarnation: IncarnationId;
  readonly founding: Founding;
  readonly bound: boolean;
}

/** The log's record of one node: its incarnation, if any, and the round that last changed its membership or incarnation. */
export interface MemberFact {
  readonly since: RoundNum;
  readonly incarnation: IncarnationId | undefined;
}

/**
 * Reports that the cluster already exists. `receiver` is the log's record of the receiver; `undefined` if the receiver is not a
 * member. `committed` is the same round that the sender reports in `progress`.
 */
export interface FoundedMessage {
  readonly type: 'founded';
  readonly founding: Founding;
  readonly receiver: MemberFact | undefined;
  readonly committed: RoundNum;
}

/**
 * Asks a member to append a `rejoin` entry, because the log has no record of the sender's incarnation. `since` is the round that last changed the
 * sender's membership or incarnation. If the log has a later change, the request has no effect, so a late request from before a restart does no
 * harm. `since` is `undefined` until a member has reported it. A sender that has not caught up sends `Number.MAX_SAFE_INTEGER - since` instead.
 * `attempt` is the request number, starting at 1.
 */
export interface RejoinMessage {
  readonly type: 'rejoin';
  readonly incarnation: IncarnationId;
  readonly since: RoundNum | undefined;
  readonly attempt: number;
}

/** Announces that a process has started with this incarnation. The process does not vote until a majority of the members has answered (rule P15). */
export interface AnnounceMessage {
  readonly type: 'announce';
  readonly incarnation: IncarnationId;
}

/**
 * Answers an `announce` message. The sender knows that the process with the id `life` has started, and knows of no other process with the same
 * incarnation that still answers.
 */
export interface AnnouncedMessage {
  readonly type: 'announced';
  readonly life: LifeId;
}

/** Asks every running process with this incarnation to answer with the same `nonce`. */
export interface ChallengeMessage {
  readonly type: 'challenge';
  readonly incarnation: IncarnationId;
  readonly nonce: number;
}

/** Answers a `challenge` message. `voted` is true if the sender has voted since its process started. */
export interface ResponseMessage {
  readonly type: 'response';
  readonly incarnation: IncarnationId;
  readonly nonce: number;
  readonly voted: boolean;
}

/**
 * Reports that a second process runs with the receiver's incarnation, because both have answered the same challenge. `life` identifies that
 * process, and `voted` is true if it has voted.
 */
export interface OverlapMessage {
  readonly type: 'overlap';
  readonly incarnation: IncarnationId;
  readonly nonce: number;
  readonly life: LifeId;
  readonly voted: boolean;
}

/** Reports that another process is running under the receiver's id. `incarnation` belongs to that process. */
export interface OccupiedMessage {
  readonly type: 'occupied';
  readonly incarnation: IncarnationId;
}

/** Bytes sent by a decoration to the same decoration on another node. */
export interface ChannelMessage {
  readonly type: 'channel';
  readonly channel: string;
  readonly bytes: Uint8Array;
  /** A hint that the receiver runs on this machine, and takes long bytes inside the message. A communicator may ignore it, and need not deliver it. */
  readonly isInline?: boolean;
}

/** Every message between nodes. */
export type Message =
  | PrepareMessage
  | PromiseMessage
  | SupplantedMessage
  | ConvergedMessage
  | AbstentionMessage
  | OfferMessage
  | ReceivedMessage
  | ProposeMessage
  | AcceptanceMessage
  | RejectionMessage
  | CommitMessage
  | LeadMessage
  | SupportMessage
  | EntriesMessage
  | FetchMessage
  | ProgressMessage
  | InquireMessage
  | ReadQueryMessage
  | ReadAnswerMessage
  | MeetMessage
  | FoundedMessage
  | RejoinMessage
  | AnnounceMessage
  | AnnouncedMessage
  | ChallengeMessage
  | ResponseMessage
  | OverlapMessage
  | OccupiedMessage
  | ChannelMessage;
