import type { CoordNum, RoundNum } from '../../contracts/index.ts';
import type { Entry } from '../../contracts/message.ts';
import { Fifo } from '../collections/fifo.ts';
import { NumberMap } from '../collections/number-map.ts';
import { type QueuedItem, RangeQueue } from '../collections/range-queue.ts';
import type { RoundSet } from '../collections/round-set.ts';
import type { SharedState } from '../state/shared-state.ts';
import { sameCoordNum } from '../terms/coord-num.ts';
import type { AttemptFailure, NoQuorum } from '../terms/effect.ts';
import type { AppendRequest } from '../terms/input.ts';
import type { Run } from '../terms/run.ts';
import { sameBytes } from '../terms/same-bytes.ts';

/** The maximum number of attempts that fail in one step. The others fail in the next steps, so that no step takes long. */
const failuresPerStep = 256;

/** The estimated memory that a waiting append takes in addition to its entry, in bytes. */
const overheadBytes = 1_024;

/** An attempt to append an entry, from its start to its result. */
interface Attempt {
  readonly key: number;
  readonly startedAt: number;
}

/** An append in progress. */
export interface PendingAppend extends QueuedItem {
  readonly key: number;
  readonly entry: Entry;
  /** True if the append may depose a working leader. */
  readonly deposes: boolean;
  /**
   * The round in which the entry was proposed; `undefined` while it waits for a round. The outcome is unknown until the committed
   * entry of that round is known.
   */
  placed: RoundNum | undefined;
  /** The number under which the entry was first proposed. */
  under: CoordNum | undefined;
  /** The current attempt; `undefined` between attempts. */
  attempt: Attempt | undefined;
  /** The voters' reasons for rejecting the entry. */
  rejection: NoQuorum | undefined;
}

/** Waiting appends that must all fail, and that `failWaiting` has taken out of the queue. They fail over several steps (`failuresPerStep`). */
interface EndedQueue {
  readonly items: RangeQueue<PendingAppend>;
  readonly failure: (item: PendingAppend) => AttemptFailure;
}

/**
 * The appends of this node that are in progress. Each one is waiting for a round, or has been placed in one.
 *
 * `add` queues an append, `takeFor` assigns it a round, and `learned` settles it once that round is committed. An attempt that times out after
 * the entry was placed fails with the effect `'unknown'`. The append then stays tracked, and `retry` starts another attempt.
 *
 * Invariant: an append is placed in at most one round, so a retry never commits an entry twice.
 */
export class ProposalQueue {
  readonly #shared: SharedState;
  readonly #items = new NumberMap<PendingAppend>();
  readonly #placed = new NumberMap<PendingAppend>();
  #queue = new RangeQueue<PendingAppend>();
  #queuedBytes = 0;
  /** The number of appends that may depose a working leader. */
  deposing = 0;
  /** The number of appends that can change the voters. */
  changes = 0;
  /**
   * All attempts, in the order of their deadlines. An attempt that has ended is removed only when it reaches the front of the list, which happens
   * by its deadline at the latest.
   */
  readonly #attempts = new Fifo<Attempt>();
  readonly #ended = new Fifo<EndedQueue>();

  constructor(shared: SharedState) {
    this.#shared = shared;
  }

  /** The number of appends that are waiting for a round. */
  get waiting(): number {
    return this.#queue.size;
  }

  /** Returns true if a waiting append can be placed in this round or an earlier one. */
  isWaitingFor(through: RoundNum): boolean {
    return this.#queue.first(through) !== undefined;
  }

  /** True if any append is waiting for a round, or has an unknown outcome. */
  get busy(): boolean {
    return this.#items.size > 0;
  }

  /** The time at which the next attempt must fail; infinite if no attempt is in progress. */
  get deadline(): number {
    if (this.#ended.size > 0) return this.#shared.now;
    return (this.#oldest?.attempt?.startedAt ?? Number.POSITIVE_INFINITY) + this.#shared.settings.tuning.attemptMs;
  }

  /** The append whose attempt began first. */
  get #oldest(): PendingAppend | undefined {
    for (let { first } = this.#attempts; first !== undefined; { first } = this.#attempts) {
      const item = this.#items.get(first.key);
      if (item?.attempt === first) return item;
      this.#attempts.shift();
    }
    return undefined;
  }

  #begin(key: number): Attempt {
    const attempt = { key, startedAt: this.#shared.now };
    this.#attempts.push(attempt);
    return attempt;
  }

  /**
   * Returns true if the queue has space for this append. A full queue still accepts one append of any size if none of the queued appends
   * can be placed in the next round. Otherwise, appends that wait for later rounds could fill the queue, and the log would never reach
   * these rounds. A `rejoin` entry always fits, or a lasting overload would keep a member from voting again.
   */
  fits(request: AppendRequest): boolean {
    if (request.entry.kind === 'rejoin') return true;
    if (this.#queuedBytes + bytesOf(request) <= this.#shared.settings.tuning.queuedBytesMax) return true;
    const next = this.#shared.learner.committed + 1;
    return this.waiting === 0 || ((request.rounds?.from ?? 1) <= next && !this.isWaitingFor(next));
  }

  /** Adds an append to the queue. If the queue is full, fails the append with `overloaded`. */
  add(request: AppendRequest): void {
    if (!this.fits(request)) {
      const isDiskBusy = this.#shared.writes.isBusy;
      return this.#shared.effects.fail(request.key, { code: 'overloaded', effect: 'none', isDiskBusy });
    }
    const item: PendingAppend = {
      key: request.key,
      entry: request.entry,
      rounds: request.rounds,
      deposes: request.leadership === 'acquire' && request.sparesLeader !== true,
      position: 0,
      placed: undefined,
      under: undefined,
      attempt: this.#begin(request.key),
      rejection: undefined,
    };
    this.#items.set(item.key, item);
    if (item.deposes) this.deposing += 1;
    if (isChange(item)) this.changes += 1;
    this.#queue.push(item);
    this.#queuedBytes += bytesOf(item);
  }

  /** The greatest round in which a placed append is still awaiting its outcome; 0 if there is no such round. */
  get placedThrough(): RoundNum {
    return this.#placed.values().at(-1)?.placed ?? 0;
  }

  placedIn(round: RoundNum): PendingAppend | undefined {
    return this.#placed.get(round);
  }

  /** Starts another attempt for an append whose effect is unknown. Returns false if the append is no longer tracked. */
  retry(key: number): boolean {
    const item = this.#items.get(key);
    if (item === undefined) {
      this.#shared.effects.fail(key, { code: 'lost', effect: 'unknown', leader: undefined });
      return false;
    }
    item.attempt = this.#begin(key);
    return true;
  }

  /** Fails an append whose caller is no longer waiting. The `effect` of the failure says whether the entry may still be committed. */
  abandon(key: number): void {
    const item = this.#items.get(key);
    if (item === undefined) return this.#shared.effects.fail(key, { code: 'aborted', effect: 'unknown' });
    this.#removeQueued(item);
    this.fail(item, { code: 'aborted', effect: effectOf(item) });
    this.#forget(item);
  }

  /**
   * Removes the first waiting append that fits into a free round from `round` to `through`, assigns it that round (`placed`), and
   * returns it. Returns `undefined` if there is no such append. `number` is the leader's coordination number, and `taken` contains
   * the rounds that are not free.
   */
  takeFor(
    round: RoundNum,
    { number, through }: { readonly number: CoordNum; readonly through: RoundNum },
    taken: RoundSet,
  ): PendingAppend | undefined {
    const lastFree = round <= through ? taken.lastMissing(through) : 0;
    for (;;) {
      // An append may be limited to a range of rounds. Take the first append whose range begins at or before the last free round, or whose range
      // ends within the usable rounds. If no round of its range is free, the append fails below.
      const item = this.#queue.first(lastFree, Math.max(through, round - 1));
      if (item === undefined) return undefined;
      this.#removeQueued(item);
      const to = item.rounds?.to ?? through;
      const freeRound = taken.firstMissing(Math.max(round, item.rounds?.from ?? round));
      if (freeRound <= Math.min(to, through)) {
        item.placed = freeRound;
        item.under = number;
        this.#placed.set(freeRound, item);
        return item;
      }
      this.fail(item, { code: 'converged', effect: 'none', caughtUp: to <= this.#shared.learner.committed });
    }
  }

  #removeQueued(item: PendingAppend): void {
    if (this.#queue.delete(item)) this.#queuedBytes -= bytesOf(item);
  }

  /** Records why voters have rejected the entry of a round. If the append of this entry fails, its error contains these reasons. */
  explain(round: RoundNum, entry: Entry, rejection: NoQuorum): void {
    const item = this.#placed.get(round);
    if (item !== undefined && sameBytes(item.entry.bytes, entry.bytes)) item.rejection = rejection;
  }

  /** Fails an append because this node's own voter hook has rejected it. */
  refuse(item: PendingAppend, data: Uint8Array): void {
    this.#shared.effects.fail(item.key, { code: 'unacceptable', effect: 'none', data });
    this.#forget(item);
  }

  /** Settles the appends that were placed in the rounds of a committed run. */
  learned({ from, number, entries }: Run): void {
    for (let at = 0; at < entries.length && this.#placed.size > 0; at += 1) {
      const item = this.#placed.get(from + at);
      if (item !== undefined) this.#settle(item, from + at, number, entries[at] as Entry);
    }
  }

  #settle(item: PendingAppend, round: RoundNum, number: CoordNum, entry: Entry): void {
    const { effects } = this.#shared;
    if (isOf(item, number, entry)) effects.settle(item.key, { type: 'committed', round });
    // A different entry was committed in the round, so this append's entry never will be.
    else effects.fail(item.key, { ...(item.rejection ?? { code: 'railroaded', round }), effect: 'none' });
    this.#forget(item);
  }

  /**
   * Fails the appends that were proposed in rounds up to `round`, with the effect `'unknown'`. A snapshot of that round was installed, so this node
   * can no longer learn which entries were committed in these rounds.
   */
  skipThrough(round: RoundNum): void {
    for (const item of this.#placed.values()) {
      if ((item.placed as RoundNum) > round) return;
      this.fail(item, { code: 'converged', effect: 'unknown', caughtUp: false });
      this.#forget(item);
    }
  }

  /**
   * Ends an attempt. If the attempt had no effect, the append is dropped. Otherwise, the append stays tracked, because it may still
   * be committed.
   */
  fail(item: PendingAppend, failure: AttemptFailure): void {
    this.#shared.effects.fail(item.key, failure);
    if (failure.effect === 'none') this.#forget(item);
    else item.attempt = undefined;
  }

  /** Ends the attempts of all appends that are waiting for a round. */
  failWaiting(failure: (item: PendingAppend) => AttemptFailure): void {
    this.#ended.push({ items: this.#queue, failure });
    this.#queue = new RangeQueue();
    this.#queuedBytes = 0;
    this.#failSome();
  }

  /** Fails some appends of the queues in `#ended`. Returns how many more attempts may fail in this step. */
  #failSome(): number {
    let left = failuresPerStep;
    for (let { first } = this.#ended; first !== undefined && left > 0; { first } = this.#ended) {
      const { items, failure } = first;
      for (let item = items.first(); item !== undefined && left > 0; item = items.first()) {
        items.delete(item);
        left -= 1;
        // The caller may have abandoned the append in the meantime.
        if (this.#items.get(item.key) === item) this.fail(item, failure(item));
      }
      if (items.size === 0) this.#ended.shift();
    }
    return left;
  }

  /** Ends all attempts, including those of appends that have been placed. */
  failAll(failure: (item: PendingAppend) => AttemptFailure): void {
    this.failWaiting(failure);
    this.#ended.clear();
    for (const item of this.#items.values()) if (item.attempt !== undefined) this.fail(item, failure(item));
  }

  /** Ends the attempts whose deadline has passed. If `failure` returns `undefined`, the attempt gets more time. */
  failOverdue(failure: (item: PendingAppend) => AttemptFailure | undefined): void {
    for (let left = this.#failSome(); left > 0 && this.deadline <= this.#shared.now; left -= 1) {
      const item = this.#oldest as PendingAppend;
      const reason = failure(item);
      if (reason === undefined) {
        item.attempt = this.#begin(item.key);
        continue;
      }
      this.#removeQueued(item);
      this.fail(item, reason);
    }
  }

  #forget(item: PendingAppend): void {
    const taken = this.#items.take(item.key);
    if (taken?.deposes) this.deposing -= 1;
    if (taken !== undefined && isChange(taken)) this.changes -= 1;
    if (item.placed !== undefined && this.#placed.get(item.placed) === item) this.#placed.take(item.placed);
  }

  privateFields(): object {
    return {
      '#items': this.#items,
      '#placed': this.#placed,
      '#queue': this.#queue,
      '#queuedBytes': this.#queuedBytes,
      '#ended': this.#ended,
      '#attempts': this.#attempts.items.filter((attempt) => this.#items.get(attempt.key)?.attempt === attempt),
    };
  }
}

/** Returns the memory that an append occupies while it waits for a round, in bytes. */
function bytesOf({ entry }: Pick<PendingAppend, 'entry'>): number {
  return entry.bytes.length + overheadBytes;
}

/**
 * Returns true if the committed entry belongs to this append. All no-ops have the same bytes, so for a no-op the coordination number must match,
 * too. Otherwise, the append could claim a no-op that an earlier leader had committed. Decorations rely on the round of their no-op being later
 * than every round that any node had applied before the append began.
 */
function isOf({ entry, under }: PendingAppend, number: CoordNum, committed: Entry): boolean {
  return sameBytes(entry.bytes, committed.bytes) && (entry.kind !== 'noop' || sameCoordNum(under, number));
}

/** Returns `'unknown'` if the entry of an append may still be committed, and `'none'` if not. */
export function effectOf(item: PendingAppend): 'none' | 'unknown' {
  return item.placed === undefined ? 'none' : 'unknown';
}

/** Returns true if an append or a proposal has a system entry that can change the voters. */
export function isChange({ entry: { kind } }: { readonly entry: Entry }): boolean {
  return kind === 'members' || kind === 'rejoin';
}
