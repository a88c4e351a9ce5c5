import type { NodeId } from '../../contracts/index.ts';
import { type FormatExchange, ticketFormat } from '../../plugin-kit/index.ts';
import type { DurableRecord } from '../../protocol/index.ts';
import type { NodeParts } from './node-parts.ts';

/** What `OrderReaders` needs of its node, beyond the formats. */
export interface OrderSurroundings {
  silentMsOf(member: NodeId): number;
  /** Returns true while the log must stay free for another cluster. A snapshot follows. */
  isProvisional(): boolean;
  /** Stores a record after all earlier ones. */
  append(record: DurableRecord): void;
  /** Stores a snapshot, which replaces all earlier records. */
  replaceRecords(): void;
}

/** What the members have declared. */
interface Declarations {
  readonly exchange: FormatExchange;
  /** Returns this node, and the members that have started. */
  members(): readonly NodeId[];
  /** Returns the version of tickets that a member reads; `undefined` if that is not known. */
  versionOf(member: NodeId): number | undefined;
}

/** With this name in the exchange of formats, a node tells its peers that all members read the order. */
const readByAllName = `${ticketFormat.name}/all`;

/** Says in the log that all members read the order. No release writes such a record for another reason, and each replays it without effect. */
const mark: DurableRecord = { type: 'entries', entries: [] };

/** A burst of appends shares one look at the members for this many milliseconds. */
const verdictMs = 20;
/** A member counts as down if it has been silent for this many milliseconds. */
const downMs = 1_000;

/**
 * Decides whether all members read "the order": tickets that name a predecessor (H123). If a member is down, its last answer counts. A
 * restarted node has that answer from its notes, from a peer, or from the log, where it keeps a mark if its storage has no notes.
 *
 * Without any of these, the member may have an older release, which would be unable to follow the log. Plain tickets would lose the order. So
 * the appends go one at a time, and the node warns.
 */
export class OrderReaders {
  readonly #parts: NodeParts;
  readonly #around: OrderSurroundings;
  readonly #declared: Declarations;
  /** The members whose last answer to this node, in this life or an earlier one, was that they read the order. */
  readonly #readers = new Set<NodeId>();
  /** The same, but a member also stays here if it only leaves the questions unanswered. */
  readonly #formerReaders = new Set<NodeId>();
  /** True if the records after the last snapshot include the mark. */
  #isMarked = false;
  #verdict: { readonly isRead: boolean; readonly at: number } | undefined;
  #hasWarned = false;

  constructor(parts: NodeParts, around: OrderSurroundings, declared: Declarations) {
    this.#parts = parts;
    this.#around = around;
    this.#declared = declared;
  }

  /** Call it with each record of the replay. */
  replay(record: DurableRecord): void {
    this.#isMarked ||= record.type === 'entries' && record.entries.length === 0;
  }

  /** Call it after the replay. `notedVersionOf` returns the version of tickets that the notes have for a member. */
  restore(notedVersionOf: (member: NodeId) => number | undefined): void {
    for (const id of this.#declared.members())
      if (this.#isMarked || (notedVersionOf(id) ?? 1) >= ticketFormat.version) this.#readers.add(id);
  }

  /** Call it once a snapshot has been passed to the storage, and then call `review`. */
  onRecordsReplaced(): void {
    this.#isMarked = false;
  }

  /** Records the current answers, and brings the mark and the word to the peers in line with them. */
  review(): void {
    const { options, view } = this.#parts;
    const { exchange } = this.#declared;
    const members = this.#declared.members();
    // A log must begin with the identity of its node, and with the founding.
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
    // A peer that starts will ask, so only a withdrawal needs a message.
    if (isReadByAll) exchange.declare(readByAllName, ticketFormat.version);
    else exchange.revise(new Map([[readByAllName, 1]]));
    const needsMark = isReadByAll && options.storage.writeNote === undefined && !this.#around.isProvisional();
    if (needsMark === this.#isMarked) return;
    this.#isMarked = needsMark;
    if (needsMark) this.#around.append(mark);
    else this.#around.replaceRecords();
  }

  /**
   * Returns true if every member reads the order; `undefined` if that is not known. A member that restarts and is not heard again changes
   * nothing once the order has been in use: in this life, or in the replayed log (`isInLog`).
   */
  isReadByAll(isInLog: boolean): boolean | undefined {
    const at = this.#parts.clock.now();
    if (this.#verdict !== undefined && at < this.#verdict.at + verdictMs) return this.#verdict.isRead;
    const members = this.#declared.members();
    // Lost answers must not pass for an old release, because plain tickets would lose the order.
    const isDoubted = (id: NodeId): boolean =>
      this.#declared.exchange.isGuessed(id) && (isInLog || this.#formerReaders.has(id) || this.#isVouchedFor(members));
    const versions = members.map((id) => (isDoubted(id) ? undefined : this.#declared.versionOf(id)));
    const isRead = versions.every((version) => (version ?? ticketFormat.version) >= ticketFormat.version);
    const unknown = members.filter((id, index) => versions[index] === undefined && !this.#isAbsentReader(id, members));
    const isInUse = members.some(isDoubted) ? isInLog : (this.#verdict?.isRead ?? isInLog);
    if (isRead && unknown.length > 0 && !isInUse) {
      this.#warnOf(unknown.filter((id) => this.#isDown(id)));
      return undefined;
    }
    this.#verdict = { isRead, at };
    this.#hasWarned = false;
    return isRead;
  }

  #isDown(member: NodeId): boolean {
    return this.#around.silentMsOf(member) >= downMs;
  }

  /** A member that runs must speak for itself, because its restart may have been a rollback. */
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
