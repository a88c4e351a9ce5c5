import { AppendError, type Clock } from '@paxakos/core/contracts';

/**
 * The maximum number of open transactions. The cluster must remember every outcome that a node may still ask for. Outcomes can arrive out
 * of order, so it may have to remember almost twice this many.
 */
const openMax = 1_024;
/** The limits on waiting transactions: how many may wait, and for how many milliseconds. */
const waitingMax = 65_536;
const waitMsMax = 30_000;

interface Waiting {
  readonly since: number;
  readonly begin: (number: number) => void;
  readonly refuse: (error: AppendError) => void;
}

/** Numbers the transactions of a node. If 1,024 of them are open, the next ones wait for their turn, in order. */
export class TransactionTurns {
  readonly #clock: Clock;
  #last = 0;
  /** The numbers of the transactions that have no result yet, in ascending order. */
  readonly #open = new Set<number>();
  readonly #waiting = new Set<Waiting>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** All transactions up to this number have a result. */
  get settled(): number {
    const [firstOpen = this.#last + 1] = this.#open;
    return firstOpen - 1;
  }

  /** Resolves to the number of a new transaction as soon as it may begin. Call `end` once it has a result. */
  begin(): Promise<number> {
    return new Promise((begin, refuse) => {
      if (this.#waiting.size >= waitingMax) return refuse(overloaded());
      this.#waiting.add({ since: this.#clock.now(), begin, refuse });
      this.#admit();
    });
  }

  end(number: number): void {
    this.#open.delete(number);
    this.#admit();
  }

  #admit(): void {
    for (const next of this.#waiting) {
      // Counts from the first open transaction, because the cluster forgets outcomes in the order of their numbers.
      if (this.#last - this.settled >= openMax) return;
      this.#waiting.delete(next);
      if (this.#clock.now() - next.since >= waitMsMax) {
        next.refuse(overloaded());
        continue;
      }
      this.#last += 1;
      this.#open.add(this.#last);
      next.begin(this.#last);
    }
  }
}

function overloaded(): AppendError {
  const text =
    'too many map changes are waiting for earlier ones: make fewer changes at once, and check that a majority is running';
  return new AppendError('PAXAKOS_OVERLOADED', 'none', text);
}
