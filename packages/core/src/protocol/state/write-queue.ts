import type { CoordNum } from '../../contracts/index.ts';
import { Fifo } from '../collections/fifo.ts';
import type { DurableRecord } from '../terms/durable-record.ts';
import type { DiskReport } from '../terms/effect.ts';
import type { ProtocolSettings } from '../terms/settings.ts';

/** The estimated overhead of an entry, a record or a message that waits for the disk, in bytes. */
const overheadBytes = 256;

/**
 * The queue is never full below this many bytes, about a dozen small writes. The leader's window counts entries without their overhead. So with
 * a small `openBytesMax`, one pending write would make a healthy voter drop the next proposal, which then waits for its retransmission.
 */
const fullBytesMin = 16 * 1024;

/** Large writes take longer, so the timeout after which the disk counts as hung grows by one millisecond per this many bytes of the write. */
const bytesPerMsMin = 1_000;

/** A slow disk must keep up for this many milliseconds before it is reported as recovered. */
const calmMs = 10_000;

/** Deferred records are written immediately once their entries exceed this many bytes. */
const deferredBytesMax = 1024 * 1024;

type Limits = Pick<ProtocolSettings['tuning'], 'openBytesMax' | 'persistMsMax' | 'hangMs' | 'stuckMs'>;

/** A write that the storage has not confirmed yet: records, and the messages that wait until they are durable. */
interface Write {
  readonly ticket: number;
  readonly bytes: number;
  readonly at: number;
  /** The coordination number of the last `promise` or `accept` record in this write. */
  readonly promised: CoordNum | undefined;
}

/** The writes that the storage has not confirmed yet. Their size is limited, so that a slow disk does not use up the memory (H87). */
export class WriteQueue {
  /** The ticket (sequence number) of the last write that is known to be durable. */
  durable = 0;
  /** The greatest number whose promise has become durable since the start. */
  promised: CoordNum | undefined;
  /** The memory used by all pending writes, in bytes. */
  bytes = 0;
  readonly #tuning: Limits;
  #ticket = 0;
  readonly #writes = new Fifo<Write>();
  /** The time at which the storage last confirmed a write, or at which the first waiting one began. */
  #progressAt = 0;
  /** The time at which the storage became slow; `undefined` if it is not slow. */
  #slowSince: number | undefined;
  /** The last time at which a pending write was found to be older than `persistMsMax`. */
  #lateAt = 0;

  constructor(tuning: Limits) {
    this.#tuning = tuning;
  }

  /** Adds a write with its records and the number of messages that wait for it. Returns its ticket. */
  add(records: readonly DurableRecord[], messages: number, now: number): number {
    let bytes = overheadBytes * (1 + messages);
    let promised: CoordNum | undefined;
    for (const record of records) {
      bytes += sizeOf(record);
      if (record.type === 'promise' || record.type === 'accept') promised = record.number;
    }
    if (this.#writes.size === 0) this.#progressAt = now;
    this.#ticket += 1;
    this.#writes.push({ ticket: this.#ticket, bytes, at: now, promised });
    this.bytes += bytes;
    return this.#ticket;
  }

  /** Records that all writes up to this ticket are durable. */
  confirm(ticket: number, now: number): void {
    this.durable = Math.max(this.durable, ticket);
    this.#progressAt = now;
    for (let { first } = this.#writes; first !== undefined && first.ticket <= this.durable; { first } = this.#writes) {
      this.bytes -= first.bytes;
      this.promised = first.promised ?? this.promised;
      this.#writes.shift();
    }
  }

  /** The maximum total size of the entries in deferred records (see `persistLater`), in bytes. Beyond it, the records are written at once. */
  get deferredBytesMax(): number {
    return Math.min(deferredBytesMax, this.#tuning.openBytesMax);
  }

  /** True once the storage has been reported as slow, and until it is reported as recovered. */
  get isSlow(): boolean {
    return this.#slowSince !== undefined;
  }

  get isEmpty(): boolean {
    return this.#writes.size === 0;
  }

  /** True if so many bytes are waiting for the disk that a leader must not propose anything new. */
  get isBusy(): boolean {
    return this.bytes >= this.#tuning.openBytesMax;
  }

  /**
   * True if so many bytes are waiting for the disk that this node must ignore messages that cause further writes, as if they were lost. A
   * voter never reaches this limit while the leader depends on its vote, because the leader caps the size of the open entries.
   */
  get isFull(): boolean {
    return this.bytes >= Math.max(this.#tuning.openBytesMax * 2, fullBytesMin);
  }

  /** The time at which the storage counts as hung, unless it confirms a write before then; infinite if no write is waiting. */
  get hangsAt(): number {
    return this.#overdueAt(this.#tuning.hangMs ?? this.#tuning.persistMsMax);
  }

  /** Returns true if the pending writes keep a leader from proposing, and the storage has confirmed no write for `stuckMs`. */
  isStuck(now: number): boolean {
    return this.isBusy && now >= this.#overdueAt(this.#tuning.stuckMs ?? this.#tuning.persistMsMax / 2);
  }

  #overdueAt(limitMs: number): number {
    const { first } = this.#writes;
    if (first === undefined) return Number.POSITIVE_INFINITY;
    return this.#progressAt + limitMs + Math.ceil(first.bytes / bytesPerMsMin);
  }

  /** Returns a report if the storage has become slow, or has been keeping up again for a while. */
  takeReport(now: number): DiskReport | undefined {
    const { first } = this.#writes;
    const waitingMs = first === undefined ? 0 : now - first.at;
    const wasSlow = this.#slowSince !== undefined;
    // Compare `now` with a sum, as `reportAt` computes it, and do not use `waitingMs`. The subtraction could round differently, so that the write
    // is not late yet when the timer fires, and the timer would fire again immediately.
    if (first !== undefined && now >= first.at + this.#tuning.persistMsMax) {
      this.#lateAt = now;
      this.#slowSince ??= now - waitingMs;
      return wasSlow ? undefined : { isSlow: true, bytes: this.bytes, ms: waitingMs };
    }
    if (this.#slowSince === undefined || now < this.#lateAt + calmMs) return undefined;
    const ms = this.#lateAt - this.#slowSince;
    this.#slowSince = undefined;
    return { isSlow: false, bytes: this.bytes, ms };
  }

  /** The time at which `takeReport` may return a report; infinite if no report is expected. */
  reportAt(now: number): number {
    if (this.#slowSince !== undefined) return this.#lateAt + calmMs;
    const { first } = this.#writes;
    // Most writes end before the next step, so a write that began in this step needs no timer yet.
    return first === undefined || first.at === now ? Number.POSITIVE_INFINITY : first.at + this.#tuning.persistMsMax;
  }

  privateFields(): object {
    return [this.#ticket, this.#writes, this.#progressAt, this.#slowSince, this.#lateAt];
  }
}

/** Returns the memory that a record occupies until it is written, in bytes. */
function sizeOf(record: DurableRecord): number {
  let bytes = overheadBytes;
  if (record.type === 'accept') for (const entry of record.entries) bytes += entry.bytes.length + overheadBytes;
  else if (record.type === 'entries')
    for (const { entry } of record.entries) bytes += entry.bytes.length + overheadBytes;
  return bytes;
}
