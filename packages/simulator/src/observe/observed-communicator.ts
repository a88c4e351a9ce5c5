import { overTransport } from '@paxakos/core';
import type { Communicator, Message, NodeInfo, Transport } from '@paxakos/core/contracts';
import type { Life } from '../engine/life.ts';

/** Callbacks for the messages that a node sends. */
export interface CommunicatorObserver {
  onMessage(to: readonly NodeInfo[], message: Message): void;
  /** Called if a message is split across several frames. */
  onParts(): void;
}

/** Returns a communicator over a transport. When the node opens the communicator, its life id is stored in `life.id`. */
export function observedCommunicator(
  transport: Transport,
  cluster: string,
  life: Life,
  observer?: CommunicatorObserver,
): Communicator {
  // The message and frame counts for the current event loop turn. One frame can carry several messages.
  let messages = 0;
  let frames = 0;
  const counted: Transport = {
    ...transport,
    send(receivers, frame) {
      frames += 1;
      if (frames > messages) observer?.onParts();
      transport.send(receivers, frame);
    },
  };
  const inner = overTransport(observer === undefined ? transport : counted, { cluster, clock: life });
  return {
    open: (self, id, deliver, version) => {
      life.id = id;
      return inner.open(self, id, deliver, version);
    },
    setCluster: (id) => inner.setCluster(id),
    send: (receivers, message) => {
      if (frames > 0) [messages, frames] = [0, 0];
      messages += 1;
      const others = receivers.filter(({ id }) => id !== life.node);
      if (others.length > 0) observer?.onMessage(others, message);
      inner.send(receivers, message);
    },
    onTrouble: (listener) => inner.onTrouble(listener),
    onTransfer: (listener) => inner.onTransfer(listener),
    afterTransfers: (peer, callback) => inner.afterTransfers?.(peer, callback),
    close: () => inner.close(),
  };
}
