import { AppendError, InvalidError, isPaxakosError, NoQuorumError } from '@paxakos/core/contracts';
import { QueueClock, realTime, WorkPauses, whenAborted } from '@paxakos/core/plugin-kit';
import { requestFor, SharedCall } from '../../shared/shared-call.ts';
import { bytesOf, entryChangesMax, excessOf } from '../../state/entries/change-history.ts';
import { changesOf, decodeOutcomes, encodeBatch, versionOf } from '../../state/entries/map-batch.ts';
import {
  batchVersion,
  type CallOutcome,
  chainVersion,
  limitsVersion,
  type MapCall,
  stepVersion,
} from '../../state/entries/map-entry.ts';
import type { ChangeContent, MapStore } from '../map-store.ts';
import { isFollower, linked } from './call-links.ts';
import { errorOf, excessiveChanges, tooNew } from './outcome-errors.ts';

/** A batch has at most this many bytes, unless it consists of one call. Larger entries would gain nothing. */
export const batchBytesMax: number = 256 * 1024;
/** Each key in the range of a condition counts with this many bytes, because the members look at it. */
export const rangeKeyBytes = 16;
/** The limits on waiting calls: how many may wait, and for how many milliseconds. */
const waitingMax = 65_536;
const waitMsMax = 30_000;
/**
 * Members that have just started do not know each other's formats yet. So the first call that needs a recent one asks again, at this
 * interval and for this long, in milliseconds.
 */
const formatAskMs = 100;
const formatWaitMsMax = 2_000;

/** The codes with which the members refuse the type of a batch, and those that one call can cause for its whole batch. */
const tooNewCodes: readonly string[] = ['PAXAKOS_UPGRADE', 'PAXAKOS_UNKNOWN_ENTRY'];
const contentCodes: readonly string[] = ['PAXAKOS_INVALID', 'PAXAKOS_UNACCEPTABLE'];

/** The outcome of a call that has committed, or of a transaction with a turn that has met a conflict. */
export type CallResult = Extract<CallOutcome, { readonly version: number }>;

class ChangeCall extends SharedCall<CallResult> {
  /** `undefined` while a schema checks the value. */
  transaction: MapCall | undefined;
  /** Returns true while the check waits for a read, which has a time limit and an error of its own. */
  isReading: (() => boolean) | undefined;
  since = 0;
  onEnd: ((call: ChangeCall) => void) | undefined;

  protected override end(): void {
    super.end();
    this.onEnd?.(this);
  }
}

/**
 * Appends the changes of one process. The calls of one turn share an entry, and so do all calls that arrive while an entry is in flight.
 * Only one such entry is in flight at a time, so the changes take effect in the order of the calls, even if appends fail.
 */
export class ChangeWriter {
  readonly #store: MapStore;
  /** The calls without a result, in their order. Those in flight come first. */
  readonly #calls = new Set<ChangeCall>();
  #isDraining = false;
  /** The highest version of the format that a call has needed. */
  #wanted = batchVersion;
  /** The same, but with the version that followers need. They can do without it, so no call waits for that one. */
  #useful = batchVersion;
  #asksUntil: number | undefined;
  readonly #pauses: WorkPauses;
  readonly #waits: QueueClock;
  /** The error of the last entry if it found no majority. */
  #outage: NoQuorumError | undefined;
  #cancelTimer: (() => void) | undefined;

  constructor(store: MapStore) {
    this.#store = store;
    this.#pauses = new WorkPauses(store.clock);
    this.#waits = new QueueClock(store.clock, waitMsMax);
    whenAborted(store.signal, () => {
      this.#waits.stop();
      this.#cancelTimer?.();
      this.#pauses.end();
    });
  }

  /**
   * Carries out a call, and rejects if nothing has changed. If a member is too old for the call, a turn is left out, and any other call rejects
   * with `PAXAKOS_UPGRADE`. Later calls wait for a transaction that is still a promise.
   */
  commit(
    transaction: MapCall | Promise<MapCall>,
    signal: AbortSignal | undefined,
    isReading?: () => boolean,
  ): Promise<CallResult> {
    const call = new ChangeCall(signal);
    call.isReading = isReading;
    if (transaction instanceof Promise)
      transaction.then(
        (ready) => this.#prepare(call, ready),
        (error: unknown) => {
          if (isPaxakosError(error, 'PAXAKOS_NO_QUORUM')) this.#outage = error;
          call.reject(error);
        },
      );
    else this.#prepare(call, transaction);
    if (this.#calls.size >= waitingMax + entryChangesMax) call.reject(overloaded());
    if (call.isOver) return call.result;
    call.since = this.#waits.now();
    // A lone call waits for nothing, and needs no timer.
    const mustWait = this.#calls.size > 0 || call.transaction === undefined;
    if (mustWait && !this.#store.signal.aborted) this.#waits.enter();
    call.onEnd = this.#onEnd;
    this.#calls.add(call);
    this.#schedule();
    return call.result;
  }

  #prepare(call: ChangeCall, transaction: MapCall): void {
    const excess = excessOf(transaction.operations);
    if (excess !== undefined) return call.reject(excessiveChanges(excess));
    call.transaction = transaction;
    this.#wanted = Math.max(this.#wanted, versionOf(transaction));
    this.#useful = Math.max(this.#useful, this.#wanted, isFollower(transaction) ? chainVersion : 0);
    this.#schedule();
  }

  readonly #onEnd = (call: ChangeCall): void => {
    this.#calls.delete(call);
    if (this.#calls.size > 0) return this.#schedule();
    this.#outage = undefined;
    this.#waits.stop();
    this.#cancelTimer?.();
  };

  #schedule(): void {
    if (this.#isDraining) return;
    this.#isDraining = true;
    realTime.queueMicrotask(() => void this.#drain());
  }

  get #first(): ChangeCall | undefined {
    return this.#calls.values().next().value;
  }

  async #drain(): Promise<void> {
    while (this.#first?.transaction !== undefined) {
      try {
        const wanted = this.#wanted;
        let format = await this.#store.formatUpTo(this.#useful);
        if (format < wanted && wanted >= limitsVersion) format = await this.#askAgain(format, wanted);
        // A call with a step may have arrived meanwhile.
        if (wanted === this.#wanted) await this.#send(this.#take(format >= batchVersion), format);
      } catch (error) {
        for (const call of this.#calls) call.reject(error);
      }
    }
    this.#isDraining = false;
    this.#watchTime();
  }

  async #askAgain(known: number, wanted: number): Promise<number> {
    const { clock, signal } = this.#store;
    this.#asksUntil ??= clock.now() + formatWaitMsMax;
    const first = this.#first?.transaction;
    // A client's knowledge may be seconds old, and the last older process may have gone since.
    const isRefused = first !== undefined && !isReadable(first, known);
    let format = isRefused ? await this.#store.formatUpTo(wanted, true) : known;
    while (format < wanted && clock.now() < this.#asksUntil && !signal.aborted) {
      format = await this.#store.formatUpTo(wanted, true);
      if (format < wanted) await this.#pauses.pause(formatAskMs);
    }
    return format;
  }

  /** Returns the next calls, up to the limits of a batch. */
  #take(isBatch: boolean): readonly ChangeCall[] {
    const calls: ChangeCall[] = [];
    const now = this.#waits.now();
    let changes = 0;
    let bytes = 0;
    for (const call of this.#calls) {
      if (call.transaction === undefined) break;
      if (now - call.since >= waitMsMax) {
        call.reject(this.#overdue(call));
        continue;
      }
      const { conditions, operations, step } = call.transaction;
      changes += Math.max(1, changesOf(call.transaction));
      if (step?.kind === 'start') bytes += step.head.length + step.tail.length;
      for (const { range } of conditions) bytes += (range?.count ?? 0) * rangeKeyBytes;
      if (isBatch) for (const part of [conditions, operations]) for (const each of part) bytes += bytesOf(each);
      if (calls.length > 0 && (changes > entryChangesMax || bytes > batchBytesMax)) break;
      calls.push(call);
    }
    return calls;
  }

  /** Settles the calls. Never rejects. */
  async #send(all: readonly ChangeCall[], format: number): Promise<void> {
    const isBatch = format >= batchVersion;
    if (format < this.#wanted)
      for (const call of all) if (!isReadable(call.transaction as MapCall, format)) call.reject(tooNew());
    const readable = this.#link(all, format);
    const calls = all.filter(({ isOver }) => !isOver);
    if (calls.length === 0) return;
    if (!isBatch && calls.length > 1) return void (await Promise.all(calls.map((call) => this.#send([call], format))));
    for (const call of calls) call.effect = 'unknown';
    try {
      const content = this.#contentOf(readable, format);
      const outcome = await requestFor(calls, (signal) => this.#store.append(content, signal));
      const outcomes = isBatch ? decodeOutcomes(outcome) : [outcome as CallOutcome];
      this.#outage = undefined;
      for (const [at, call] of calls.entries()) settle(call, outcomes[at] ?? { type: 'void' });
    } catch (error) {
      await this.#onFailure(calls, format, error);
    }
  }

  /** Returns the content of the calls that go on. A follower ends with a conflict unless it shares its entry with those that it follows. */
  #link(all: readonly ChangeCall[], format: number): readonly MapCall[] {
    const calls = all.filter(({ isOver }) => !isOver);
    const given = calls.map(({ transaction }) => transaction as MapCall);
    if (!given.some(isFollower)) return given;
    const sent = format >= chainVersion ? linked(given) : given.map((call) => (isFollower(call) ? undefined : call));
    for (const [at, call] of calls.entries())
      if (sent[at] === undefined) call.resolve({ type: 'conflict', condition: 0, version: 0 });
    return sent.filter((call) => call !== undefined);
  }

  #contentOf(all: readonly MapCall[], format: number): ChangeContent {
    const readable = format < stepVersion ? all.map(({ conditions, operations }) => ({ conditions, operations })) : all;
    if (format >= batchVersion) return { type: 'map/batch', bytes: encodeBatch(readable) };
    return { type: 'map/transact', ...(readable[0] as MapCall) };
  }

  async #onFailure(calls: readonly ChangeCall[], format: number, error: unknown): Promise<void> {
    const hasNoEffect = isPaxakosError(error) && !('effect' in error && error.effect === 'unknown');
    const code = format >= batchVersion && hasNoEffect ? error.code : '';
    if (hasNoEffect) for (const call of calls) call.effect = 'none';
    const isChain = calls.some(({ transaction }) => isFollower(transaction as MapCall));
    if (tooNewCodes.includes(code) && isChain) return this.#send(calls, chainVersion - 1);
    if (tooNewCodes.includes(code)) return this.#send(calls, 1);
    if (contentCodes.includes(code) && calls.length > 1) {
      await this.#send(calls.slice(0, calls.length >>> 1), format);
      return this.#send(calls.slice(calls.length >>> 1), format);
    }
    if (isPaxakosError(error, 'PAXAKOS_NO_QUORUM')) this.#outage = error;
    // The calls that wait were meant for the former cluster, too.
    for (const call of isPaxakosError(error, 'PAXAKOS_CLUSTER_REPLACED') ? this.#calls : calls)
      if (code === 'PAXAKOS_FORBIDDEN' && calls.length > 1) settle(call, { type: 'refused' });
      else call.reject(error);
    this.#watchTime();
  }

  /** Ends the first call at its time limit, if a schema or an outage delays it. Otherwise, no timer is needed. */
  #watchTime(): void {
    this.#cancelTimer?.();
    const first = this.#first;
    if (first === undefined || this.#store.signal.aborted || !this.#isTimed(first)) return;
    this.#cancelTimer = this.#store.clock.after(Math.max(0, first.since + waitMsMax - this.#waits.now()), () => {
      for (const call of this.#calls) {
        if (this.#waits.now() < call.since + waitMsMax || !this.#isTimed(call)) break;
        call.reject(this.#overdue(call));
      }
      this.#watchTime();
    });
  }

  #isTimed({ transaction, isReading }: ChangeCall): boolean {
    return this.#outage !== undefined || (transaction === undefined && isReading?.() !== true);
  }

  #overdue({ transaction, effect, isReading }: ChangeCall): Error {
    if (transaction === undefined && isReading?.() !== true)
      return new InvalidError('schema', undefined, 'make its validate function end sooner', 'took more than 30 s');
    if (this.#outage === undefined) return overloaded();
    return Object.assign(new NoQuorumError(effect, this.#outage), { message: this.#outage.message });
  }
}

function settle(call: ChangeCall, outcome: CallOutcome): void {
  const transaction = call.transaction as MapCall;
  if (outcome.type === 'committed' || (outcome.type === 'conflict' && transaction.step !== undefined))
    call.resolve(outcome);
  else call.reject(errorOf(transaction, outcome));
}

/** Every format can express a plain transaction, and a turn can be left out. */
function isReadable({ conditions, operations, step }: MapCall, format: number): boolean {
  const needed = versionOf({ conditions, operations, ...(step !== undefined && step.kind !== 'turn' && { step }) });
  return needed <= Math.max(format, batchVersion);
}

function overloaded(): AppendError {
  const text =
    'too many changes are waiting for earlier ones: make fewer changes at once, and check that a majority is running';
  return new AppendError('PAXAKOS_OVERLOADED', 'none', text);
}
