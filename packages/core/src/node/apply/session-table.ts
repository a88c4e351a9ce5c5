import type { RoundNum, SessionTicket } from '../../contracts/index.ts';
import { SnapshotError } from '../../contracts/index.ts';
import { unknownVersionText } from '../../internal/index.ts';
import { ByteReader, ByteWriter, MalformedError } from '../../plugin-kit/index.ts';
import { type AppliedAppend, SessionAppends } from './session-appends.ts';

/** The version of the table's encoding, and of the limits below. */
const tableVersion = 1;

// These limits decide which entries take effect, so they must be the same on all nodes. That is why they are not options.
const sessionsMax = 4_096;
const appendsOfSessionMax = 16_384;
const appendsMax = 131_072;

/**
 * The maximum total size of the outcomes, in bytes. Beyond it, the oldest outcomes are dropped. The limit never affects whether an entry takes
 * effect, because the size of an outcome may differ between nodes.
 */
export const outcomeBytesMax: number = 16 * 1_024 * 1_024;

interface SessionRecord {
  readonly id: string;
  readonly since: RoundNum;
  /** An entry whose ticket number is at most this one can no longer take effect. */
  settled: number;
  readonly appends: SessionAppends;
}

/**
 * Remembers the appends of sessions, so that a repeated entry has no effect. The table is part of the replicated state: it changes only if
 * an entry is applied, and snapshots contain it.
 */
export class SessionTable {
  /** The session that appended longest ago comes first. */
  readonly #sessions = new Map<string, SessionRecord>();
  /** The session that appended last. It is already at the end of `#sessions`, so its consecutive entries need not move it. */
  #newest: SessionRecord | undefined;
  /** The appends that have an outcome, the oldest first. */
  readonly #withOutcome = new Set<AppliedAppend>();
  /** A session that is not in the table has expired if it began before this round. Otherwise, the session is new. */
  #sinceMin: RoundNum = 0;
  #appends = 0;
  #outcomeBytes = 0;

  /** Restores a table from the result of `freeze`. Throws a `SnapshotError` if the parts are malformed. */
  constructor(parts: Iterable<Uint8Array> = []) {
    let reader: ByteReader | undefined;
    try {
      for (const part of parts) {
        // A part of one byte is a version marker, because an encoded session is longer. Tables of version 2 and later begin with such a part.
        if (part.length === 1)
          throw new SnapshotError(unknownVersionText('the session table', part[0] as number, tableVersion));
        reader ??= new ByteReader();
        reader.open(part);
        this.#readSession(reader);
        reader.end();
      }
    } catch (cause) {
      if (!(cause instanceof MalformedError)) throw cause;
      throw new SnapshotError(`the snapshot is malformed: ${cause.message}`, { cause });
    }
  }

  /** Returns the append that has taken effect under this ticket; `undefined` if the table knows of no such append. */
  find({ session, since, number }: SessionTicket): AppliedAppend | undefined {
    const record = this.#recordOf(session);
    return record?.since === since ? record.appends.find(number) : undefined;
  }

  #recordOf(session: string): SessionRecord | undefined {
    return this.#newest?.id === session ? this.#newest : this.#sessions.get(session);
  }

  /** Returns true if this ticket is unused, and has not expired by this round. */
  admits({ session, since, number }: SessionTicket, round: RoundNum): boolean {
    const record = this.#recordOf(session);
    // An id can occur twice if two processes have the same random numbers. The second session then counts as expired.
    if (record !== undefined) return record.since === since && number > record.settled && !record.appends.find(number);
    // Refuses a session whose `since` is not an earlier round. When a session expires, `#sinceMin` moves past its `since`. A `since` in the future
    // would therefore keep all new sessions out until the log reaches that round.
    return since >= this.#sinceMin && since < round;
  }

  /** Returns true if a ticket is in order: its predecessor has taken effect or no longer can, and no later ticket has taken effect (H123). */
  isInOrder({ session, number, follows }: SessionTicket): boolean {
    if (follows === undefined) return true;
    const last = this.lastOf(session);
    return number - follows <= last && last < number;
  }

  /** Returns the greatest ticket number that has taken effect in a session; 0 if the table does not know the session. */
  lastOf(session: string): number {
    return this.#recordOf(session)?.appends.last ?? 0;
  }

  /** Records an append that `admits` and `isInOrder` have allowed. */
  add({ session, since, number, settled }: SessionTicket, round: RoundNum, outcome: Uint8Array | undefined): void {
    const record = this.#recordOf(session) ?? { id: session, since, settled, appends: new SessionAppends(settled) };
    if (record !== this.#newest) {
      this.#sessions.delete(session);
      this.#sessions.set(session, record);
      this.#newest = record;
    }
    this.#keep(record, { number, round, outcome });
    if (settled > record.settled || record.appends.size > appendsOfSessionMax) this.#settle(record, settled);
    if (this.#sessions.size > sessionsMax || this.#appends > appendsMax) this.#expire();
  }

  #keep(record: SessionRecord, append: AppliedAppend): void {
    record.appends.add(append);
    this.#appends += 1;
    if (append.outcome === undefined) return;
    this.#withOutcome.add(append);
    this.#outcomeBytes += append.outcome.length;
    if (this.#outcomeBytes <= outcomeBytesMax) return;
    for (const oldest of this.#withOutcome) {
      if (this.#outcomeBytes <= outcomeBytesMax) break;
      this.#release(oldest);
      oldest.outcome = undefined;
    }
  }

  /** Forgets the oldest appends of a session while they are acknowledged, or while the session has too many. */
  #settle(record: SessionRecord, settled: number): void {
    record.settled = Math.max(record.settled, settled);
    while (record.appends.size > 0) {
      const oldest = record.appends.oldest as AppliedAppend;
      if (oldest.number > record.settled && record.appends.size <= appendsOfSessionMax) break;
      // A forgotten append must count as settled, because a late copy of it would otherwise take effect again.
      record.settled = Math.max(record.settled, oldest.number);
      record.appends.removeOldest();
      this.#appends -= 1;
      this.#release(oldest);
    }
  }

  /** Removes the sessions that appended longest ago, until the table is within its limits. */
  #expire(): void {
    for (const [session, { since, appends }] of this.#sessions) {
      if (this.#sessions.size <= sessionsMax && this.#appends <= appendsMax) break;
      this.#sessions.delete(session);
      if (this.#newest?.id === session) this.#newest = undefined;
      this.#sinceMin = Math.max(this.#sinceMin, since + 1);
      this.#appends -= appends.size;
      for (const append of appends.all) this.#release(append);
    }
  }

  #release(append: AppliedAppend): void {
    if (append.outcome !== undefined && this.#withOutcome.delete(append)) this.#outcomeBytes -= append.outcome.length;
  }

  /** Returns the table as it is now, in one part for each session. The parts are encoded while they are read. */
  freeze(): Iterable<Uint8Array> {
    const sinceMin = this.#sinceMin;
    const sessions = Array.from(this.#sessions, ([session, { since, settled, appends }]) => {
      return { session, since, settled, appends: appends.all };
    });
    return {
      *[Symbol.iterator]() {
        for (const { session, since, settled, appends } of sessions) {
          const writer = new ByteWriter();
          writer.longId(session);
          for (const value of [sinceMin, since, settled]) writer.varint(value);
          for (const append of appends) writeAppend(writer, append);
          yield writer.view();
        }
      },
    };
  }

  #readSession(reader: ByteReader): void {
    const session = reader.longId();
    this.#sinceMin = reader.varint();
    const [since, settled] = [reader.varint(), reader.varint()];
    const record = { id: session, since, settled, appends: new SessionAppends(settled) };
    this.#sessions.set(session, record);
    while (reader.remaining > 0) {
      const [number, round] = [reader.varint(), reader.round()];
      this.#keep(record, { number, round, outcome: reader.boolean() ? reader.block().slice() : undefined });
    }
  }
}

function writeAppend(writer: ByteWriter, { number, round, outcome }: AppliedAppend): void {
  writer.varint(number);
  writer.round(round);
  writer.u8(outcome === undefined ? 0 : 1);
  if (outcome !== undefined) writer.block(outcome);
}
