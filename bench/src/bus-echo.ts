import type { Transport } from '@paxakos/core';

/** The size of a frame. The frames of a read are about as large. */
const frameBytes = 100;
/** The time after which a ping counts as lost, in milliseconds. The first pings may be sent before the connection exists. */
const lostMs = 1_000;

/** Answers pings and sends its own, over a transport without a node. */
export class BusEcho {
  readonly #id: string;
  readonly #transport: Transport;
  #onAnswer = (): void => {};
  readonly #watchdog = setInterval(() => this.#onAnswer(), lostMs);

  /** `id` must be a single letter. */
  constructor(id: string, transport: Transport) {
    this.#id = id;
    this.#transport = transport;
  }

  open(): Promise<void> {
    // The first byte of a ping names its sender. The first byte of an answer is 0.
    const deliver = ([from = 0]: Uint8Array): void =>
      from === 0 ? this.#onAnswer() : this.#send(String.fromCharCode(from), 0);
    return this.#transport.open({ id: `echo-${this.#id}` }, deliver, 'echo');
  }

  /** Resolves after one round trip to another node's process. */
  ping(peer: string): Promise<void> {
    return new Promise((resolve) => {
      this.#onAnswer = resolve;
      this.#watchdog.refresh();
      this.#send(peer, this.#id.charCodeAt(0));
    });
  }

  close(): Promise<void> {
    clearInterval(this.#watchdog);
    return this.#transport.close();
  }

  #send(peer: string, first: number): void {
    this.#transport.send([{ id: `echo-${peer}` }], new Uint8Array(frameBytes).fill(first));
  }
}
