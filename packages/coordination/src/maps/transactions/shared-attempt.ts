import { isPaxakosError } from '@paxakos/core/contracts';
import { endWithin } from '@paxakos/core/plugin-kit';
import { requestFor } from '../../shared/shared-call.ts';
import type { MapCall, Transaction, Turn } from '../../state/entries/map-entry.ts';
import { isFollower } from '../calls/call-links.ts';
import type { CallResult, ChangeWriter } from '../calls/change-writer.ts';
import { errorOf } from '../calls/outcome-errors.ts';
import type { ItemSource, MapStore } from '../map-store.ts';
import { type Attempt, type Draft, SharedView } from './shared-view.ts';
import type { TransactionCall } from './transaction-call.ts';

/** The maximum number of transactions that run together in one `SharedAttempt`. */
export const sharersMax = 256;
/**
 * A client runs the functions of all transactions in a shared attempt again after each fetch of keys. After this many runs, each transaction
 * continues alone.
 */
const passesMax = 8;
/**
 * An attempt that holds a place in the `TransactionQueue` starts no further transaction's function after this many milliseconds. Otherwise, slow
 * functions would make other processes take this process for dead, and skip its place.
 */
const turnMsMax = 50;

/**
 * If reading the keys takes this many milliseconds, the attempt's transactions leave the `TransactionQueue`, because `authorize` may hang for one
 * of their keys.
 */
const stallMs = 1_000;

/** The codes of the errors that the keys or the values of one transaction can cause. */
const contentCodes: readonly string[] = [
  'PAXAKOS_FORBIDDEN',
  'PAXAKOS_INVALID',
  'PAXAKOS_UNACCEPTABLE',
  'PAXAKOS_UPGRADE',
];
const isOfContent = (error: unknown): boolean =>
  isPaxakosError(error) && contentCodes.includes(error.code) && !('effect' in error && error.effect === 'unknown');

const needsDraft = ({ isOver, isWriting }: TransactionCall): boolean => !isOver && !isWriting;

/**
 * The attempt of each call, or `undefined` for a call that must wait for earlier ones. The whole list is `undefined` if each call must retry alone.
 */
type Attempts = readonly (Attempt | undefined)[] | undefined;

const noTurn: Turn = { kind: 'turn', place: 0, skip: 0, wish: 'none' };

export interface AttemptParts {
  readonly store: MapStore;
  readonly writer: ChangeWriter;
  onCommit(): void;
  /** Called with each transaction that needs another attempt. */
  onSetback(call: TransactionCall): void;
}

/** This process's turn in the `TransactionQueue`. The first transaction that has changes uses it. */
export interface OfferedTurn {
  take(call: TransactionCall): Turn;
  /** Records the outcome. Returns true if the transaction was refused only because other processes are ahead in the queue. */
  note(outcome: CallResult): boolean;
  /** Called with each transaction whose read was too slow. It continues outside the queue, like a first attempt. */
  onStall(call: TransactionCall): void;
}

/**
 * One attempt at several transactions. Their functions run in order, and each sees the changes of the earlier ones. Each transaction becomes a call
 * of its own in one batch. So the members authorize, limit and number the changes of each as if it were alone.
 */
export class SharedAttempt {
  readonly #parts: AttemptParts;
  readonly #turn: OfferedTurn | undefined;
  readonly #earlyWrites: Promise<void>[] = [];

  /** `turn` is absent for a first attempt, which does not queue. */
  constructor(parts: AttemptParts, turn?: OfferedTurn) {
    this.#parts = parts;
    this.#turn = turn;
  }

  /** Resolves when each call has either ended or been passed to `onSetback`. Never rejects. */
  async run(all: readonly TransactionCall[]): Promise<void> {
    await this.#run(all, true);
    for (const write of this.#earlyWrites) await write;
  }

  async #run(all: readonly TransactionCall[], hasTurn: boolean): Promise<void> {
    const calls = all.filter(needsDraft);
    const [first] = calls;
    if (first === undefined) return;
    const draft = (): Promise<Attempts> => this.#draft(calls);
    const reading = (calls.length === 1 ? first.readAlone(draft) : first.within(draft)).catch((error: unknown) => {
      if (calls.length === 1 || !isOfContent(error)) for (const call of calls) call.reject(error);
      return undefined;
    });
    if (this.#turn === undefined || (await endWithin(this.#parts.store.clock, stallMs, reading)))
      return this.#conclude(calls, await reading, hasTurn);
    for (const call of calls) this.#turn.onStall(call);
    void reading.then((attempts) => new SharedAttempt(this.#parts).#conclude(calls, attempts, false));
  }

  async #conclude(calls: readonly TransactionCall[], attempts: Attempts, hasTurn: boolean): Promise<void> {
    if (attempts === undefined) return void (await Promise.all(calls.map((call, at) => this.#run([call], at === 0))));
    const writes: Promise<void>[] = [];
    for (const [at, call] of calls.entries()) {
      const attempt = attempts[at];
      if (!needsDraft(call)) continue;
      if (call.plan.fault !== undefined) call.reject(call.plan.fault);
      else if (attempt === undefined) this.#parts.onSetback(call);
      else if ('error' in attempt) call.reject(attempt.error);
      else if (attempt.transaction === undefined) call.resolve(attempt.result);
      else writes.push(call.within(() => this.#write(call, attempt, hasTurn && writes.length === 0)));
    }
    await Promise.all(writes);
  }

  /**
   * Runs the function of each call over one shared view of the maps, and resolves to the changes or the error of each. Resolves to `undefined` if a
   * client would have to rerun the functions too often to fetch all their keys.
   */
  #draft(calls: readonly TransactionCall[]): Promise<Attempts> {
    const { store } = this.#parts;
    const isShared = calls.length > 1;
    let passes = 0;
    const pass = (table: ItemSource): Attempts => {
      passes += 1;
      if (isShared && passes > passesMax) return undefined;
      const view = new SharedView(table);
      const until = store.clock.now() + turnMsMax;
      const attempts: (Attempt | undefined)[] = [];
      for (const call of calls) {
        attempts.push(needsDraft(call) ? view.attempt(call) : undefined);
        if (this.#turn !== undefined && (view.isFull || store.clock.now() > until)) break;
      }
      if (table.isPartial?.()) this.#writeEarly(calls, attempts);
      return attempts;
    };
    const expected = calls.flatMap(({ reads }) => reads);
    return requestFor(calls, (signal) =>
      store.lookUp(pass, { consistency: 'linearizable', ...(signal && { signal }) }, { expected, isShared }),
    );
  }

  /**
   * Writes the transactions that read nothing, without waiting for the keys that the other transactions fetch. Otherwise, later changes of this
   * process would overtake these transactions.
   */
  #writeEarly(calls: readonly TransactionCall[], attempts: readonly (Attempt | undefined)[]): void {
    for (const [at, call] of calls.entries()) {
      const attempt = attempts[at];
      if (attempt?.transaction !== undefined && call.reads.length === 0)
        this.#earlyWrites.push(call.within(() => this.#write(call, attempt, false)));
    }
  }

  async #write(call: TransactionCall, { transaction, result }: Draft<unknown>, isFirst: boolean): Promise<void> {
    const turn = isFirst ? this.#turn : undefined;
    const step = turn?.take(call) ?? noTurn;
    const withStep = ({ conditions, operations }: Transaction): MapCall => ({ conditions, operations, step });
    const change = transaction instanceof Promise ? transaction.then(withStep) : withStep(transaction as Transaction);
    const follows = !(change instanceof Promise) && isFollower(change);
    try {
      call.isWriting = true;
      const outcome = await this.#parts.writer.commit(change, call.signal);
      call.isWriting = false;
      const hasWaited = turn?.note(outcome);
      if (outcome.type === 'committed') {
        this.#parts.onCommit();
        return call.resolve(result);
      }
      // Count only a real conflict as a failure. A transaction that has read an earlier one's uncommitted change (`follows`) may have failed
      // because of that one, and a queued retry only because another process is ahead.
      if (!follows && (this.#turn === undefined || hasWaited === false)) call.failures += 1;
      if (call.failures >= call.plan.attemptsMax) throw errorOf(await change, outcome);
    } catch (error) {
      call.isWriting = false;
      // Retry a refused transaction if it has read an earlier one's uncommitted change. The refused content may stem from a change that never
      // commits (H110).
      if (!(follows && isOfContent(error))) return call.reject(error);
    }
    call.checkSignal();
    if (!call.isOver) this.#parts.onSetback(call);
  }
}
