import { type Answer, valueBytesOf } from '../wire/member-message.ts';
import { receiptWeight, weightOf } from '../wire/message-weight.ts';

/** Collects the ids of the large answers that have arrived. The member sends further ones only after a receipt for them. */
export class AnswerReceipts {
  readonly #send: (received: readonly number[]) => void;
  #received: number[] = [];
  /** The bytes that these answers count in the member's send window. */
  #weight = 0;

  constructor(send: (received: readonly number[]) => void) {
    this.#send = send;
  }

  /** Notes an answer, and sends a receipt if enough bytes have arrived. */
  add(id: number, answer: Answer): void {
    const weight = weightOf(valueBytesOf(answer));
    if (weight === 0) return;
    this.#received.push(id);
    this.#weight += weight;
    if (this.#weight >= receiptWeight) this.flush();
  }

  /** Sends a receipt if any answer lacks one. */
  flush(): void {
    const received = this.#received;
    if (received.length === 0) return;
    this.#received = [];
    this.#weight = 0;
    this.#send(received);
  }
}
