import { overTransport } from '@paxakos/core';
import type { Message, NodeInfo } from '@paxakos/core/contracts';
import type { Life } from '../engine/life.ts';

/** Decodes every message that the nodes send, using the nodes' own codec. */
export class WireTap {
  readonly #onMessage: (life: Life, to: readonly NodeInfo[], message: Message) => void;
  #deliver: (frame: Uint8Array) => void = () => {};
  #heard = 0;
  #current: { readonly life: Life; readonly to: readonly NodeInfo[] } | undefined;

  constructor(cluster: string, onMessage: (life: Life, to: readonly NodeInfo[], message: Message) => void) {
    this.#onMessage = onMessage;
    const transport = {
      frameBytesMax: 1 << 20,
      open: async (_self: NodeInfo, deliver: (frame: Uint8Array) => void): Promise<void> => {
        this.#deliver = deliver;
      },
      send: () => {},
      close: async () => {},
    };
    const communicator = overTransport(transport, { cluster });
    // `open` synchronously registers the receiver of frames, so its promise need not be awaited.
    void communicator.open({ id: 'wire tap' }, '0'.repeat(32), (_sender, message) => {
      this.#heard += 1;
      if (this.#current !== undefined) this.#onMessage(this.#current.life, this.#current.to, message);
    });
  }

  /** Returns the number of messages that this frame completes. If the frame contains only a part of a message, the number is 0. */
  hear(life: Life, to: readonly NodeInfo[], frame: Uint8Array): number {
    this.#heard = 0;
    this.#current = { life, to };
    this.#deliver(frame);
    this.#current = undefined;
    return this.#heard;
  }
}
