import type { ClusterId, Message, NodeInfo, Proposal } from '../../contracts/index.ts';
import type { CommitRecord, DurableRecord, EntriesRecord } from '../terms/durable-record.ts';
import type { AttemptFailure, Effect, ProtocolEvent, Settlement } from '../terms/effect.ts';
import { defaultTuning } from '../terms/settings.ts';
import { Addresses } from './addresses.ts';
import { WriteQueue } from './write-queue.ts';

/** The longest that a record from `persistLater` may wait for the next write, in milliseconds. */
const deferMsMax = 50;

/** Collects the effects of one step. */
export class EffectBuffer {
  now = 0;
  readonly #addresses: Addresses;
  readonly #writes: WriteQueue;
  #effects: Effect[] = [];
  #wakeAt = Number.POSITIVE_INFINITY;
  #announced = Number.POSITIVE_INFINITY;
  #deferred: DurableRecord[] = [];
  #deferredBytes = 0;
  #deferredAt = 0;

  constructor(addresses: Addresses = new Addresses([]), writes: WriteQueue = new WriteQueue(defaultTuning)) {
    this.#addresses = addresses;
    this.#writes = writes;
  }

  send(to: readonly NodeInfo[], message: Message): void {
    if (to.length > 0) this.#effects.push(this.#resolved({ type: 'send', to, message }));
  }

  #resolved(effect: Effect): Effect {
    if (effect.type !== 'send') return effect;
    const to = this.#addresses.resolve(effect.to);
    return to === effect.to ? effect : { ...effect, to };
  }

  /**
   * Makes records durable, and then carries out `effects`. Returns the ticket (sequence number) of the write, which the `persisted` input confirms.
   */
  persist(records: readonly DurableRecord[], effects: readonly Effect[] = []): number {
    const all = this.#deferred.length === 0 ? records : [...this.#deferred, ...records];
    this.#deferred = [];
    this.#deferredBytes = 0;
    const then = effects.map((effect) => this.#resolved(effect));
    const ticket = this.#writes.add(all, then.length, this.now);
    this.#effects.push({ type: 'persist', ticket, records: all, then });
    return ticket;
  }

  /** If true, `persistLater` drops records. A node must not store any of a cluster's data until that cluster's log lists it. */
  isProvisional = false;

  /**
   * Keeps a record of committed entries for the next write, so that it needs no sync of its own. A crash may lose the record, but that is harmless,
   * because the node can fetch committed entries again.
   */
  persistLater(record: CommitRecord | EntriesRecord): void {
    if (this.isProvisional) return;
    const last = this.#deferred.at(-1);
    if (this.#deferred.length === 0) this.#deferredAt = this.now;
    if (
      record.type === 'commit' &&
      last?.type === 'commit' &&
      last.number === record.number &&
      last.to + 1 === record.from
    ) {
      this.#deferred[this.#deferred.length - 1] = { ...last, to: record.to };
    } else {
      this.#deferred.push(record);
    }
    if (record.type === 'entries') for (const { entry } of record.entries) this.#deferredBytes += entry.bytes.length;
    if (this.#deferredBytes > this.#writes.deferredBytesMax) this.persist([]);
  }

  /** Writes the waiting records if `now` is true, or if they have waited long enough. */
  flushDeferred(now: boolean): void {
    if (this.#deferred.length === 0) return;
    if (now || this.now >= this.#deferredAt + deferMsMax) this.persist([]);
    else this.wakeAt(this.#deferredAt + deferMsMax);
  }

  /**
   * Sends a message once everything recorded so far is durable (rule P1). Drops the message if too many bytes are waiting for the
   * disk. The receiver then repeats its request (H87).
   */
  sendDurably(to: NodeInfo, message: Message): void {
    if (this.#writes.isEmpty) this.send([to], message);
    else if (!this.#writes.isFull) this.persist([], [{ type: 'send', to: [to], message }]);
  }

  /** Sends a message once all records so far are durable. Unlike `sendDurably`, it also writes, and waits for, the records from `persistLater`. */
  sendStored(to: NodeInfo, message: Message): void {
    this.flushDeferred(true);
    this.sendDurably(to, message);
  }

  apply(proposals: readonly Proposal[]): void {
    this.#effects.push({ type: 'apply', proposals });
  }

  serve(peer: NodeInfo, from: number, through: number, committed: number): void {
    const [to = peer] = this.#addresses.resolve([peer]);
    this.#effects.push({ type: 'serve', to, rounds: { from, to: through }, committed });
  }

  settle(key: number, settlement: Settlement): void {
    this.#effects.push({ type: 'settle', key, settlement });
  }

  fail(key: number, failure: AttemptFailure): void {
    this.settle(key, { type: 'failed', failure });
  }

  readable(key: number, failure: AttemptFailure | undefined): void {
    this.#effects.push({ type: 'readable', key, failure });
  }

  join(cluster: ClusterId): void {
    this.#effects.push({ type: 'join', cluster });
  }

  emit(event: ProtocolEvent): void {
    this.#effects.push({ type: 'emit', event });
  }

  wakeAt(at: number): void {
    if (at < this.#wakeAt) this.#wakeAt = at;
  }

  /**
   * Begins a step. `woken` is true if the driver's timer has fired. No timer is set then, so `end` must request the next
   * one with a `wakeAt` effect.
   */
  begin(now: number, woken: boolean): void {
    this.now = Math.max(this.now, now);
    this.#wakeAt = Number.POSITIVE_INFINITY;
    if (woken) this.#announced = Number.POSITIVE_INFINITY;
  }

  /** Ends a step and returns its effects. If the driver must wake up earlier than planned, the effects include `wakeAt`. */
  end(): readonly Effect[] {
    const report = this.#writes.takeReport(this.now);
    if (report !== undefined) this.emit({ type: 'disk', ...report });
    this.wakeAt(this.#writes.reportAt(this.now));
    if (this.#wakeAt < this.#announced) {
      this.#announced = this.#wakeAt;
      this.#effects.push({ type: 'wakeAt', at: this.#wakeAt });
    }
    const effects = this.#effects;
    this.#effects = [];
    return effects;
  }

  privateFields(): object {
    return [this.#deferred, this.#deferredBytes, this.#deferredAt, { announced: this.#announced }];
  }
}
