import { realTime, type WorkPauses } from '@paxakos/core/plugin-kit';
import { QueuePlace } from './queue-place.ts';
import { type AttemptParts, type OfferedTurn, SharedAttempt, sharersMax } from './shared-attempt.ts';
import type { TransactionCall } from './transaction-call.ts';

/** A transaction that loses more often than this loses to changes that take no turns, such as `set`. */
const usualFailuresMax = 4;
/** The pause of several transactions at the end of the queue, in milliseconds. Their attempt would only delay the turns of others. */
const restMs = 2;

/** The transactions of a process that need a turn. They share one place, and one attempt at a time, so that they do not conflict again. */
export class WaitingTransactions {
  readonly #parts: AttemptParts;
  readonly #pauses: WorkPauses;
  readonly #place: QueuePlace;
  readonly #calls = new Set<TransactionCall>();
  #isDraining = false;
  /** True if the last turn has sent this process to the end of the queue. */
  #isLast = false;

  constructor(parts: AttemptParts, pauses: WorkPauses) {
    this.#parts = parts;
    this.#pauses = pauses;
    this.#place = new QueuePlace(parts.store, parts.writer);
  }

  /** True if the last transaction has left a place behind, which the next ones can use. */
  get hasFreePlace(): boolean {
    return this.#place.isLingering;
  }

  /** A call that waits already keeps its position. */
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
    for (let count = sharersMax; this.#calls.size > 0; ) {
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
        // A process that has more to do keeps a place. Otherwise, nearer processes would commit freely until it has lost again.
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

/** Fewer transactions share the next attempt if sharing is in vain, as with an older member. Otherwise, n of them would cost n² runs. */
function nextCount(calls: readonly TransactionCall[], count: number): number {
  const ended = calls.filter(({ isOver }) => isOver).length;
  if (2 * ended > calls.length) return Math.min(2 * count, sharersMax);
  const isInVain = ended > 0 || (calls[0] as TransactionCall).failures > usualFailuresMax;
  return isInVain ? Math.ceil(calls.length / 2) : count;
}
