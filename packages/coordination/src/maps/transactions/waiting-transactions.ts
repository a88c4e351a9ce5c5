import type { WorkPauses } from '@paxakos/core/internal';
import { realTime } from '@paxakos/core/plugin-kit';
import { QueuePlace } from './queue-place.ts';
import { type AttemptParts, type OfferedTurn, SharedAttempt, sharersMax } from './shared-attempt.ts';
import type { TransactionCall } from './transaction-call.ts';

/** If one transaction meets more conflicts than this, the cause is probably changes that bypass the `TransactionQueue`, such as `set`. */
const usualFailuresMax = 4;
/**
 * If a commit has just moved this process to the end of the `TransactionQueue`, and several of its transactions still wait, they pause this many
 * milliseconds. An immediate attempt would only delay other processes.
 */
const restMs = 2;

/**
 * The transactions of one process that must retry after a conflict. They share one place in the `TransactionQueue`, and make one shared attempt at
 * a time, so that they do not conflict with each other again.
 */
export class WaitingTransactions {
  readonly #parts: AttemptParts;
  readonly #pauses: WorkPauses;
  readonly #place: QueuePlace;
  readonly #calls = new Set<TransactionCall>();
  #isDraining = false;
  /** True if the last commit has moved this process to the end of the queue. */
  #isLast = false;

  constructor(parts: AttemptParts, pauses: WorkPauses) {
    this.#parts = parts;
    this.#pauses = pauses;
    this.#place = new QueuePlace(parts.store, parts.writer);
  }

  /** True if this process still has the queue place of its last transaction, which the next ones can use. */
  get hasFreePlace(): boolean {
    return this.#place.isLingering;
  }

  /** Adds a transaction that needs another attempt. If it is already waiting, it keeps its position. */
  add(call: TransactionCall): void {
    if (call.isOver) return;
    this.#place.inherit();
    this.#calls.add(call);
    call.onEnd = this.#onEnd;
    if (this.#isDraining) return;
    this.#isDraining = true;
    realTime.queueMicrotask(() => void this.#drain());
  }

  readonly #onEnd = (call: TransactionCall): void => {
    if (this.#calls.delete(call) && this.#calls.size === 0) this.#place.linger();
  };

  async #drain(): Promise<void> {
    for (let count = sharersMax; this.#calls.size > 0;) {
      if (this.#isLast && this.#calls.size > 1) await this.#pauses.pause(restMs);
      this.#isLast = false;
      if (this.#calls.size === 0) break;
      const calls: TransactionCall[] = [];
      for (const call of this.#calls) if (calls.push(call) === count) break;
      await this.#takeTurn(calls);
      count = nextCount(calls, count);
    }
    this.#isDraining = false;
  }

  async #takeTurn(calls: readonly TransactionCall[]): Promise<void> {
    let taker: TransactionCall | undefined;
    let isCommitted = false;
    let pauseMs: number | undefined;
    const turn: OfferedTurn = {
      take: (call) => {
        taker = call;
        // A process with more work stays in the queue. Otherwise, processes nearer to the leader would commit freely until this one has met another
        // conflict.
        return this.#place.turn(call.isInLoop || this.#calls.size > 1 ? 'stay' : 'wait');
      },
      note: (outcome) => {
        isCommitted = outcome.type === 'committed';
        this.#isLast = isCommitted && (outcome.place ?? 0) > 0;
        pauseMs = this.#place.note(outcome);
        return pauseMs !== undefined;
      },
      onStall: this.#onEnd,
    };
    await new SharedAttempt(this.#parts, turn).run(calls);
    if (taker?.isOver === false) {
      if (pauseMs) await this.#pauses.pause(pauseMs);
    } else if (!isCommitted) this.#place.leave();
  }
}

/**
 * Returns how many transactions share the next attempt. The number halves if few of them succeed together. Otherwise, n
 * transactions would cost n² runs.
 */
function nextCount(calls: readonly TransactionCall[], count: number): number {
  const ended = calls.filter(({ isOver }) => isOver).length;
  if (2 * ended > calls.length) return Math.min(2 * count, sharersMax);
  const isInVain = ended > 0 || (calls[0] as TransactionCall).failures > usualFailuresMax;
  return isInVain ? Math.ceil(calls.length / 2) : count;
}
