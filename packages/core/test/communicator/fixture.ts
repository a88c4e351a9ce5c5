import { encodeUtf8 } from '../../src/bytes/utf8.ts';
import { type OverTransportOptions, overTransport } from '../../src/communicator/over-transport.ts';
import type { Communicator, CommunicatorTrouble, Message, NodeInfo, Sender } from '../../src/contracts/index.ts';
import { makeEntry } from '../../src/formats/entry.ts';
import { number } from './samples.ts';
import { Wire } from './wire.ts';

export const a: NodeInfo = { id: 'a' };
export const b: NodeInfo = { id: 'b', address: 'tcp://10.0.0.2:7000' };
export const c: NodeInfo = { id: 'c' };

/** Returns the id of a node's life in these tests. The frames of the node contain this id. */
export const lifeOf = ({ id }: NodeInfo): string => id.charCodeAt(0).toString(16).padStart(32, '0');
export const senderOf = (node: NodeInfo): Sender => ({
  id: node.id,
  life: lifeOf(node),
  cluster: undefined,
  version: 1,
});

export interface Peer {
  readonly wire: Wire;
  readonly communicator: Communicator;
  readonly received: (readonly [Sender, Message])[];
  readonly troubles: CommunicatorTrouble[];
  /** Sends messages to `b`, or to `a` if this peer is `b`. Returns the frames. */
  framesOf(...messages: Message[]): Promise<Uint8Array[]>;
}

/** Opens a communicator for a node. Its transport is a `Wire`, so the test decides which frames arrive. */
export async function openPeer(
  self: NodeInfo,
  options: Partial<OverTransportOptions> = {},
  frameBytesMax?: number,
  life: string = lifeOf(self),
): Promise<Peer> {
  const wire = new Wire(frameBytesMax);
  const communicator = overTransport(wire, { cluster: 'test', ...options });
  const received: (readonly [Sender, Message])[] = [];
  const troubles: CommunicatorTrouble[] = [];
  communicator.onTrouble((trouble) => troubles.push(trouble));
  await communicator.open(self, life, (sender, message) => received.push([sender, message]));
  return {
    wire,
    communicator,
    received,
    troubles,
    async framesOf(...messages) {
      for (const message of messages) communicator.send([self.id === 'b' ? a : b], message);
      await flushMicrotasks();
      return wire.sent.splice(0).map(({ frame }) => frame);
    },
  };
}

/** Waits until all due microtasks have run. */
export async function flushMicrotasks(): Promise<void> {
  await new Promise((resolve) => setImmediate(resolve));
}

/** Returns a message of about this many bytes. A different `fill` leads to a different message. */
export function longMessage(bytes: number, fill = 1): Message {
  return {
    type: 'propose',
    number,
    from: 1,
    entries: [makeEntry('application', encodeUtf8('long'), new Uint8Array(bytes).fill(fill))],
  };
}

/** Returns the same string for equal messages, whatever the order of their properties. */
export function textOf(message: Message): string {
  return JSON.stringify(message, (_key, value: unknown) => {
    if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
    return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
  });
}
