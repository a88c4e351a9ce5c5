import type { Channel, DecorationHost, NodeInfo } from '@paxakos/core';
import { decodeCatchUpMessage, encodeCatchUpMessage } from '../src/catch-up-codec.ts';
import type { CatchUpMessage } from '../src/catch-up-message.ts';

/** A peer that a test controls. */
export class FakePeer {
  readonly heard: CatchUpMessage[] = [];
  #channel: Channel | undefined;
  host: DecorationHost | undefined;
  /** Handles a message that has arrived. */
  answer: (sender: NodeInfo, message: CatchUpMessage) => void = () => {};

  readonly install = (host: DecorationHost): void => {
    this.host = host;
    this.#channel = host.channel('snapshots');
    this.#channel.onMessage((sender, bytes) => {
      const message = decodeCatchUpMessage(new Uint8Array(bytes));
      this.heard.push(message);
      this.answer(sender, message);
    });
  };

  send(id: string, message: CatchUpMessage): void {
    this.sendBytes(id, encodeCatchUpMessage(message));
  }

  sendBytes(id: string, bytes: Uint8Array): void {
    this.#channel?.send([{ id }], bytes);
  }

  of<Type extends CatchUpMessage['type']>(type: Type): readonly Extract<CatchUpMessage, { type: Type }>[] {
    return this.heard.filter((message) => message.type === type) as never;
  }
}
