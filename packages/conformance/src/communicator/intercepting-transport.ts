import type { NodeInfo, Transport, TransportTrouble } from '@paxakos/core';

/** Forwards everything to another transport, and counts the calls to `send`. `replaceFrame` can replace the frames. */
export class InterceptingTransport implements Transport {
  readonly #transport: Transport;
  /** The number of calls to `send`. */
  framesSent = 0;
  /** Returns the frames to send in place of the given frame. */
  replaceFrame: ((frame: Uint8Array) => readonly Uint8Array[]) | undefined;

  constructor(transport: Transport) {
    this.#transport = transport;
  }

  get frameBytesMax(): number {
    return this.#transport.frameBytesMax;
  }

  open(self: NodeInfo, deliver: (frame: Uint8Array) => void, cluster: string): Promise<void> {
    return this.#transport.open(self, deliver, cluster);
  }

  send(receivers: readonly NodeInfo[], frame: Uint8Array): void {
    this.framesSent += 1;
    for (const each of this.replaceFrame?.(frame) ?? [frame]) this.#transport.send(receivers, each);
  }

  onTrouble(listener: (trouble: TransportTrouble) => void): void {
    this.#transport.onTrouble?.(listener);
  }

  close(): Promise<void> {
    return this.#transport.close();
  }
}
