import type { RoundNum } from '../../contracts/index.ts';
import { Fifo } from '../../protocol/collections/fifo.ts';

/** An append that has taken effect. */
export interface AppliedAppend {
  readonly number: number;
  readonly round: RoundNum;
  /** The encoded outcome; `undefined` if it is not kept. */
  outcome: Uint8Array | undefined;
}

/**
 * The appends that one session remembers, in log order. An index by ticket number is built only if `find` is asked for a number up to `last`, which
 * does not happen while the tickets arrive in ascending order.
 */
export class SessionAppends {
  /** The greatest ticket number that has taken effect. A snapshot need not store it, because it follows from `settled` and the remembered appends. */
  last: number;
  readonly #inOrder = new Fifo<AppliedAppend>();
  #byNumber: Map<number, AppliedAppend> | undefined;
  /**
   * The number of calls of `removeOldest` until `#byNumber` is dropped. `find` sets it to the size of the index, so the cost of rebuilding the index
   * is spread over that many removals.
   */
  #indexedFor = 0;

  constructor(settled: number) {
    this.last = settled;
  }

  get size(): number {
    return this.#inOrder.size;
  }

  get oldest(): AppliedAppend | undefined {
    return this.#inOrder.first;
  }

  get all(): readonly AppliedAppend[] {
    return this.#inOrder.items;
  }

  find(number: number): AppliedAppend | undefined {
    if (number > this.last) return undefined;
    this.#byNumber ??= new Map(this.all.map((append) => [append.number, append]));
    this.#indexedFor = this.size;
    return this.#byNumber.get(number);
  }

  add(append: AppliedAppend): void {
    this.#inOrder.push(append);
    this.#byNumber?.set(append.number, append);
    this.last = Math.max(this.last, append.number);
  }

  removeOldest(): void {
    this.#byNumber?.delete((this.oldest as AppliedAppend).number);
    this.#inOrder.shift();
    if (this.#indexedFor > 0) this.#indexedFor -= 1;
    else this.#byNumber = undefined;
  }
}
