import type { AppendOptions, Commit } from './append.ts';
import type { BidGuard, GuardedBids } from './bid-guard.ts';
import type { CommunicatorTrouble } from './communicator.ts';
import {
  type Decoration,
  type DecorationDefinition,
  type DecorationHost,
  defineDecoration,
  type Needs,
  type OfState,
} from './decoration.ts';
import type { Standbys } from './format.ts';
import type { DecorationProblem } from './health.ts';
import type { AnyLogEntry } from './log-entry.ts';
import type { LoggedEntry } from './logged-entry.ts';
import type { NodeInfo, Sender } from './node-info.ts';
import type { CoordNum, IncarnationId, NodeId, RoundNum, RoundRange } from './numbers.ts';
import type { Pace } from './pace.ts';
import type { LowSpace, StorageHolders, StoredSnapshot } from './storage.ts';

/** A long part of an encoded state. The length of each piece but the last is a multiple of 4. */
export interface DividedPart {
  readonly length: number;
  readonly pieces: Iterable<Uint8Array>;
}

/**
 * Exchanges messages with processes that need not be members. Anyone on the bus can send to it, so the decoration must check each message
 * and limit the memory that it spends on the senders (rule P14). Messages from another cluster do not arrive.
 */
export interface ClientChannel {
  /** Sends bytes to a process. Never throws and never waits. The node sends by id alone, and never connects to an address that a client names. */
  send(client: NodeId, bytes: Uint8Array, isInline?: boolean): void;
  /** Calls `listener` for each message. If the sender does not know the cluster's id yet, `sender.cluster` is `undefined` (rule P13). */
  onMessage(listener: (sender: Sender, bytes: Uint8Array) => void): void;
}

/** The voters of the rounds from `from` on, until the next membership change takes effect. Each of them votes under one incarnation. */
export interface GoverningCluster {
  readonly from: RoundNum;
  readonly members: readonly NodeInfo[];
  readonly incarnations: ReadonlyMap<NodeId, IncarnationId>;
}

/** The open rounds: a leader may propose in them, and this node has not applied them yet (rule P9). */
export interface OpenRounds {
  /** The first round that is not applied. */
  readonly from: RoundNum;
  /** The last open round. To propose in a later round, a node must have applied more of the log than this node has. */
  readonly to: RoundNum;
  /** The greatest round that this node knows to be committed. This node may lack the entries of some lower rounds. */
  readonly committed: RoundNum;
  /** The sets of voters for the open rounds, in round order; empty until the cluster is founded. */
  readonly clusters: readonly GoverningCluster[];
}

/** The mandate of this node while it leads: its right to propose entries (rule P5). */
export interface MandateSeen {
  readonly number: CoordNum;
  /** The node may propose in every uncommitted round up to this one. */
  readonly holdsThrough: RoundNum;
  /** The last round in which an earlier leader may have placed an entry that this leader must complete. */
  readonly inheritedThrough: RoundNum;
  /**
   * The latest time since which a majority of the voters, including this node, has answered a heartbeat, in milliseconds on the node's clock. If no
   * majority has answered yet, the value is minus infinity. If this node alone is a majority, it is the current time.
   */
  readonly supportedAt: number;
}

/** The node that is likely to lead. In contrast, `node.leader` is the node that last led. */
export interface LikelyLeader {
  /**
   * The id of the other node that last bid for leadership. If the last known leader has sent a proposal, a commit or a heartbeat since that bid, it
   * is the id of that leader. `undefined` if this node knows of neither, or if its status is not `following`, `lagging` or `leading`.
   */
  readonly id: NodeId | undefined;
  /** The greatest coordination number that this node has seen since it started. It is the same object until there is a greater one. */
  readonly lastBid: CoordNum | undefined;
  /**
   * The path to the leader, if this node reaches it only through other members: these members in order, and then the
   * leader. The last item equals `id`.
   */
  readonly detour?: readonly NodeId[] | undefined;
  /** Calls `listener` after `id`, `lastBid` or `detour` has changed. */
  onChange(listener: () => void): void;
}

/** The host as the decorations of paxakos see it. The members that it adds can change in any release. */
export interface InternalHost<N extends Needs = Needs> extends DecorationHost<AnyLogEntry, N> {
  /** The greatest coordination number that this node has promised; `undefined` if its present incarnation has never voted. */
  readonly promised: CoordNum | undefined;
  readonly likelyLeader: LikelyLeader;
  /** The measured latencies of the cluster. On a slow cluster, a decoration should raise its default timeouts to a multiple of these values. */
  readonly pace: Pace;
  /** The `cluster` option of the node. */
  readonly clusterName: string;
  /** The round of the backup from which the cluster was founded; `undefined` if it began empty, or if this node has not joined it yet. */
  readonly restoredRound: RoundNum | undefined;
  /**
   * The `standbys` option of the node: the processes that could take over its storage. The results of `format` already take them into account.
   */
  readonly standbys: Standbys;
  /**
   * The ids of the storage object that has the node's data open now, and of the one that had it open before; `undefined` if
   * the storage cannot tell.
   */
  readonly storageHolders: StorageHolders | undefined;
  /** Set while less than the reserve of the node's storage is free. */
  readonly lowSpace: LowSpace | undefined;
  /**
   * `isCopy` becomes true when the node installs the snapshot of another node. A decoration that has verified the copied state sets it back to
   * false. Each snapshot stores the value, so it survives a restart.
   */
  readonly stateOrigin: { isCopy: boolean };
  /**
   * The functions that `health()` calls to find further problems. A decoration may add a function, which must be quick, and must not throw. Every
   * client can read the texts of a problem, so they must contain no data of the application.
   */
  readonly problems: Set<() => DecorationProblem | undefined>;
  /** The node's limits for the bytes of queued and of proposed entries. A decoration needs them if it buffers appends before core can count them. */
  readonly tuning: { readonly queuedBytesMax: number; readonly openBytesMax: number };
  /** True if the log, as far as this node can tell, neither lists the node nor needs its vote: it was removed, or never added. */
  readonly isExiled: boolean;
  /**
   * True if the node has been a member, and is none now. Only then should `PAXAKOS_EXILED` end a loop, because any other node waits to be added.
   * A removed learner forgets its membership when it restarts.
   */
  readonly isRemoved: boolean;
  /**
   * The nodes that have committed entries which this node lacks, and from which it may fetch them. They can be members that it does not know yet,
   * because the entries that added them are among the lacking ones.
   */
  readonly peersAhead: readonly NodeInfo[];
  /**
   * The members for which calls of `node.members` on this node wait before they make their changes. `condition` is a phrase for a message, such as
   * "is catching up".
   */
  readonly awaitedMembers: readonly { readonly id: NodeId; readonly condition: string }[];
  /** True if an append may be sent while an earlier large entry is still in transit, because all members can restore the order. */
  readonly overlapsLargeEntries: boolean;
  /** The number and size of the application's appends that are waiting for earlier ones, and have not been passed to a route yet. */
  readonly waitingAppends: { readonly count: number; readonly bytes: number };
  /** Returns true if the cluster may begin to write the formats that this release adds: all members and their standbys read them. */
  allowsNextFormat(this: void): boolean;
  /** Returns true while a member has not declared its formats to this restarted node, for at most a second. `allowsNextFormat` may be false only for that reason. */
  awaitsFormats(this: void): boolean;
  /** Checks and normalises a node's address with `Transport.checkedAddress`. Returns the address as it is if the bus uses no addresses. */
  checkedAddress(this: void, node: NodeInfo): string | undefined;
  /**
   * Begins to store a snapshot if one is due, as it is if `lowSpace` is set and the state has changed. With `hasShrunk`, the state is much smaller
   * than before, so the snapshot does not wait for an earlier one that may not fit.
   */
  storeSnapshotIfDue(this: void, hasShrunk?: boolean): void;
  /**
   * A decoration may add the types of its entries here. The long byte arrays of such an entry are then decoded as views of the log or of a message.
   * Nobody may change them, and whoever keeps one keeps its whole buffer in memory.
   */
  readonly zeroCopyTypes: Set<string>;
  /** Calls `check` with each entry before this node appends it, in whichever layer. To refuse the entry, `check` throws an `AppendError`. */
  checkAppends(this: void, check: (entry: AnyLogEntry) => void): void;
  /** Returns the rounds in which a leader may propose now, and their voters. */
  openRounds(this: void): OpenRounds;
  /** Returns the details of this node's leadership, or `undefined` if it does not lead. `node.status` may reflect a change a little later. */
  mandate(this: void): MandateSeen | undefined;
  /**
   * If this node leads, sends a heartbeat to `receivers` (by default, to all members). A heartbeat adds nothing to the log. The receivers
   * emit a `directive` event, and the voters among them vote on it as if it were a no-op. Their answers reach `onVote`, and update the
   * mandate's `supportedAt`. If a voter has promised a greater coordination number, this node stops leading.
   */
  sendHeartbeat(this: void, receivers?: readonly NodeInfo[]): void;
  /** Returns the channel with the given name for processes that are not members. */
  clientChannel(this: void, name: string): ClientChannel;
  /** Returns true while this node has bid for leadership, and has neither won nor lost yet. */
  isBidding(this: void): boolean;
  /**
   * Sets the guard that decides whether the node may bid for leadership: for reads, after a restart, and for appends whose route has set
   * `sparesLeader`. Any other append bids at once. A later call replaces the guard. `ensureLeadership` sets one.
   */
  guardBids(this: void, guard: BidGuard): GuardedBids;
  /** Ends this node's leadership or its bid. Appends that have no round yet fail with a `LostError`. */
  stepDown(this: void): void;
  /** Reports whether this node is cut off from a majority. While it is, its status is `cutOff` instead of `leading` or `following`. */
  reportCutOff(this: void, isCutOff: boolean): void;
  /**
   * Makes the node compare the result of `create` with that of its peers, before it founds or joins a cluster. Call it in `install`. If the
   * node still has that first state, it calls `digestOf` at once with its encoded parts.
   */
  compareFirstState(this: void, digestOf: (parts: Iterable<Uint8Array | DividedPart>) => string | undefined): void;
  /** Discards the node's state, as `node.eject` does. */
  eject(this: void, reason: unknown): Promise<void>;
  /**
   * Freezes the state, and returns its encoded parts. Equal states are encoded to equal parts. A large state is encoded while the
   * parts are read, so pause between the parts with `WorkSlices`. Returns `undefined` if the node
   * has no state.
   *
   * Before a large state is encoded, the node copies those of its objects that can still change. Each call of `prepare` does a short step of that
   * copy, and returns true once the copy is complete. If the copy is incomplete when you read the first part, the rest is copied in one step. If
   * you will not read the parts, call `discard` once.
   *
   * @throws `SnapshotError` (`PAXAKOS_SNAPSHOT`) if the state cannot be frozen.
   */
  freezeState(this: void): (Iterable<Uint8Array | DividedPart> & { prepare?(): boolean; discard?(): void }) | undefined;
  /**
   * Replaces the state, to undo a change that a read function has wrongly made. Call it during that read. `state` must be a copy that was frozen
   * earlier during the same read, and thawed again.
   */
  replaceState(this: void, state: object): void;
  /**
   * Opens a snapshot of this node that includes round `atLeast`, for example to send it to a peer. If the storage already has
   * such a snapshot, no new one is taken. The caller must close the snapshot.
   *
   * @throws `SnapshotError` (`PAXAKOS_SNAPSHOT`) if no such snapshot can be taken now, for the same reasons as in
   * `node.takeSnapshot`.
   * @throws `StorageError` if a new snapshot cannot be stored. With `isTransient`, the node stores one later.
   */
  openSnapshot(this: void, atLeast: RoundNum): Promise<StoredSnapshot>;
  /** The node has dropped the entries before this round. It may also lack later entries that it skipped by installing a peer's snapshot. */
  readonly retainedFrom: RoundNum;
  /**
   * Reads consecutive committed entries from the start of `rounds`, up to roughly `bytesMax` bytes. Resolves to an empty list if the node lacks
   * the first entry. Works without a state, and without a majority.
   *
   * @throws `StorageError` if the log is damaged.
   */
  readLog(this: void, rounds: RoundRange, bytesMax: number): Promise<readonly LoggedEntry[]>;
  /** Appends a no-op, a system entry that only fills its round. */
  appendNoop(this: void, options?: AppendOptions): Promise<Commit<void>>;
  /**
   * Returns a getter for an option. If the option is a function, the getter calls it with the state each time, and passes the result to
   * `check`. If the option or `check` throws, or if the node has no state, the getter returns the last valid value, or `initial` if there
   * was none. If several calls fail in a row, the node reports only the first failure, as a `hookError` event that contains `name`.
   */
  setting<Value>(
    this: void,
    name: string,
    option: OfState<never, Value>,
    initial: Value,
    check: (value: unknown) => Value,
  ): () => Value;
  /**
   * Calls `repair` whenever the cluster may have lost committed entries: when this node is forced to vote, and when it starts on a copy as the only
   * member. Until the repair has ended, the node tries to lead, so that the entry that `append` gets precedes those of other members. `append`
   * resolves once that entry is applied, and rejects only if the node stops. The next start repeats a repair that has not ended.
   */
  onLostWrites(this: void, repair: (append: (entry: AnyLogEntry) => Promise<void>) => Promise<void>): void;
  /** Emits a `trouble` event. The `logging` decoration prints its reason, which should be one sentence with the cause and the remedy. */
  reportTrouble(this: void, trouble: CommunicatorTrouble): void;
}

/** Returns the host with its internal members. Every host has them, so only the type changes. */
export function internalHost<N extends Needs>(host: DecorationHost<AnyLogEntry, N>): InternalHost<N> {
  return host as InternalHost<N>;
}

/** `defineDecoration` for a decoration whose `install` takes the `InternalHost`. */
export function defineInternalDecoration<E extends AnyLogEntry = never>(): <
  const Name extends string,
  Api extends object,
  // biome-ignore lint/complexity/noBannedTypes: no needs at all
  const N extends Needs = {},
>(
  definition: DecorationDefinition<Name, Api, N, InternalHost<N>>,
) => Decoration<Name, Api, N, E> {
  return defineDecoration() as never;
}
