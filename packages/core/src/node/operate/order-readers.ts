import type { NodeId } from '../../contracts/index.ts';
import { type FormatExchange, ticketFormat } from '../../plugin-kit/index.ts';
import type { DurableRecord } from '../../protocol/index.ts';
import type { NodeParts } from './node-parts.ts';

/** The parts of a node that `OrderReaders` needs, apart from the formats. */
export interface OrderContext {
  silentMsOf(member: NodeId): number;
  /** Returns true while nothing may be stored, because the log does not list this node yet. A snapshot is stored once it does. */
  isProvisional(): boolean;
  /** Stores a record after all earlier ones. */
  append(record: DurableRecord): void;
  /** Stores a snapshot, which replaces all earlier records. */
  replaceRecords(): void;
}

/** Tells which format versions the members have declared that they can read. */
interface Declarations {
  readonly exchange: FormatExchange;
  /** Returns this node, and the members that have started. */
  members(): readonly NodeId[];
  /** Returns the version of tickets that a member reads; `undefined` if that is not known. */
  versionOf(member: NodeId): number | undefined;
}

/** A node declares a format with this name to tell its peers that all members can read ordered tickets, which name the previous append. */
const readByAllName = `${ticketFormat.name}/all`;

/**
 * A log record which says that all members can read ordered tickets. No release writes an empty `entries` record for another reason, and all
 * releases ignore it in a replay.
 */
const mark: DurableRecord = { type: 'entries', entries: [] };

/** The result of `isReadByAll` is cached for this many milliseconds, so that a burst of appends checks the members only once. */
const cacheMs = 20;
/** A member counts as down if it has been silent for this many milliseconds. */
const downMs = 1_000;

/**
 * Decides whether all members can read ordered tickets, which name a predecessor (H123). If a member is down, its last answer
 * counts. A restarted node gets that answer from the notes of its storage, from a peer, or from a marker record in its log,
 * which it writes if the storage has no notes.
 *
 * If none of these three sources has an answer, the member may run an older release, which could not apply an entry with an ordered ticket. Plain
 * tickets would not keep the order. So the appends are sent one at a time, and the node emits a warning.
 */
export class OrderReaders {
  readonly #parts: NodeParts;
  readonly #context: OrderContext;
  readonly #declared: Declarations;
  /** The members that have last declared that they can read ordered tickets, either since this node started or before its restart. */
  readonly #readers = new Set<NodeId>();
  /** Like `#readers`, but keeps a member that is taken for an old release only because it does not answer the questions about its formats. */
  readonly #formerReaders = new Set<NodeId>();
  /** True if the log contains the record `mark` after the last snapshot. */
  #isMarked = false;
  #cached: { readonly isRead: boolean; readonly at: number } | undefined;
  #hasWarned = false;

  constructor(parts: NodeParts, context: OrderContext, declared: Declarations) {
    this.#parts = parts;
    this.#context = context;
    this.#declared = declared;
  }

  /** Notices the marker record `mark`. Call it with each record of the log while the log is replayed. */
  replay(record: DurableRecord): void {
    this.#isMarked ||= record.type === 'entries' && record.entries.length === 0;
  }

  /**
   * Restores which members can read ordered tickets. Call it after the replay of the log. `notedVersionOf` returns the ticket version that the
   * storage's notes contain for a member.
   */
  restore(notedVersionOf: (member: NodeId) => number | undefined): void {
    for (const id of this.#declared.members())
      if (this.#isMarked || (notedVersionOf(id) ?? 1) >= ticketFormat.version) this.#readers.add(id);
  }

  /**
   * Records that a snapshot has replaced the log, including its marker record. Call it once the snapshot has been passed to the
   * storage, and then call `review`.
   */
  onRecordsReplaced(): void {
    this.#isMarked = false;
  }

  /** Records the current answers of the members. Then updates the marker record, and what this node declares to its peers. */
  review(): void {
    const { options, view } = this.#parts;
    const { exchange } = this.#declared;
    const members = this.#declared.members();
    // Writes no marker before the founding, because a log must begin with the node's identity and the founding. A sole member needs none.
    if (view.founding === undefined || members.every((id) => id === view.self.id)) return;
    for (const id of this.#readers) this.#formerReaders.add(id);
    for (const known of [this.#readers, this.#formerReaders])
      for (const id of known) if (!members.includes(id)) known.delete(id);
    for (const id of members) {
      const version = this.#declared.versionOf(id);
      if (version !== undefined) this.#readers[version >= ticketFormat.version ? 'add' : 'delete'](id);
      if (!this.#readers.has(id) && !exchange.isGuessed(id)) this.#formerReaders.delete(id);
    }
    const isReadByAll = members.every((id) => this.#readers.has(id));
    // `declare` sends no message, which is enough, because a peer asks for the formats when it starts. But if not all members read ordered tickets
    // any more, the peers must learn of that at once, so `revise` tells them.
    if (isReadByAll) exchange.declare(readByAllName, ticketFormat.version);
    else exchange.revise(new Map([[readByAllName, 1]]));
    const needsMark = isReadByAll && options.storage.writeNote === undefined && !this.#context.isProvisional();
    if (needsMark === this.#isMarked) return;
    this.#isMarked = needsMark;
    if (needsMark) this.#context.append(mark);
    else this.#context.replaceRecords();
  }

  /**
   * Returns true if every member can read ordered tickets; `undefined` if that is not known. `isInLog` is true if the applied log contains such a
   * ticket. Once such tickets are in use, in that log or since this node started, a member that restarts and stays silent does not change the result.
   */
  isReadByAll(isInLog: boolean): boolean | undefined {
    const at = this.#parts.clock.now();
    if (this.#cached !== undefined && at < this.#cached.at + cacheMs) return this.#cached.isRead;
    const members = this.#declared.members();
    // A member that does not answer is normally taken for an old release. If anything suggests that it reads ordered tickets, its version counts as
    // unknown instead: its answers may only be lost, and plain tickets would not keep the order.
    const isUncertain = (id: NodeId): boolean =>
      this.#declared.exchange.isGuessed(id) && (isInLog || this.#formerReaders.has(id) || this.#isVouchedFor(members));
    const versions = members.map((id) => (isUncertain(id) ? undefined : this.#declared.versionOf(id)));
    const isRead = versions.every((version) => (version ?? ticketFormat.version) >= ticketFormat.version);
    const unknown = members.filter((id, index) => versions[index] === undefined && !this.#isAbsentReader(id, members));
    const isInUse = members.some(isUncertain) ? isInLog : (this.#cached?.isRead ?? isInLog);
    if (isRead && unknown.length > 0 && !isInUse) {
      this.#warnOf(unknown.filter((id) => this.#isDown(id)));
      return undefined;
    }
    this.#cached = { isRead, at };
    this.#hasWarned = false;
    return isRead;
  }

  #isDown(member: NodeId): boolean {
    return this.#context.silentMsOf(member) >= downMs;
  }

  /**
   * Returns true if a member is down or has not been heard yet, and is known to read ordered tickets. A running member must declare that itself,
   * because it may have restarted with an older release.
   */
  #isAbsentReader(member: NodeId, members: readonly NodeId[]): boolean {
    const { exchange } = this.#declared;
    if (exchange.hasHeard(member) && !this.#isDown(member)) return false;
    return this.#readers.has(member) || this.#isVouchedFor(members);
  }

  #isVouchedFor(members: readonly NodeId[]): boolean {
    return members.some(
      (peer) => (this.#declared.exchange.versionOf(peer, readByAllName) ?? 1) >= ticketFormat.version,
    );
  }

  #warnOf(down: readonly NodeId[]): void {
    if (this.#hasWarned || down.length === 0 || this.#parts.view.founding === undefined) return;
    this.#hasWarned = true;
    const names = down.map((id) => JSON.stringify(id)).join(', ');
    const reason =
      `appends that overlap are sent one at a time, because this node does not know the release of ${names}: ` +
      'start each of these members, or remove it with members.remove';
    this.#parts.onTrouble({ type: 'warning', reason });
  }
}
