import type { Channel, Format, NodeId, NodeInfo } from '@paxakos/core/contracts';
import { type InternalHost, unlessMalformed } from '@paxakos/core/internal';
import { ByteReader, ByteWriter } from '@paxakos/core/plugin-kit';

/**
 * The version of the message format `delegation` that adds the `Envelope` for relayed messages. The message inside an envelope has an earlier
 * version.
 */
export const relayVersion = 3;
const pathMax = 16;
const idBytesMax = 1_024;

/** A message, and the path of members along which it travels: the sender first, and the receiver last. */
interface Envelope {
  readonly path: readonly NodeId[];
  readonly message: Uint8Array;
}

export function encodeEnvelope({ path, message }: Envelope): Uint8Array {
  const writer = new ByteWriter();
  writer.u8(relayVersion);
  writer.u8(path.length);
  for (const id of path) writer.text(id, idBytesMax);
  writer.raw(message);
  return writer.view();
}

function decodeEnvelope(bytes: Uint8Array): Envelope | undefined {
  return unlessMalformed(() => {
    const reader = new ByteReader();
    reader.open(bytes, 1);
    const path = Array.from({ length: reader.u8() }, () => reader.text(idBytesMax));
    const isValid = path.length <= pathMax && new Set(path).size === path.length;
    return isValid ? { path, message: reader.raw(reader.remaining) } : undefined;
  });
}

/**
 * The channel for the messages of delegation. If the link to the leader is cut, other members relay the messages. Those members store nothing, so a
 * session between two nodes continues when its path changes. Votes are never relayed.
 */
export class Relay implements Channel {
  readonly #host: InternalHost;
  readonly #channel: Channel;
  readonly #format: Format;
  /** The return path to each member whose last message was relayed. */
  readonly #waysBack = new Map<NodeId, readonly NodeId[]>();

  constructor(host: InternalHost, format: Format) {
    this.#host = host;
    this.#format = format;
    this.#channel = host.channel('requests');
    let { lastBid } = host.likelyLeader;
    host.likelyLeader.onChange(() => {
      if (lastBid !== host.likelyLeader.lastBid) this.#waysBack.clear();
      ({ lastBid } = host.likelyLeader);
    });
  }

  send(receivers: readonly NodeInfo[], message: Uint8Array): void {
    const { likelyLeader, node } = this.#host;
    if (likelyLeader.detour === undefined && this.#waysBack.size === 0) return this.#channel.send(receivers, message);
    for (const receiver of receivers) {
      const way = receiver.id === likelyLeader.id ? likelyLeader.detour : this.#waysBack.get(receiver.id);
      const next = this.#memberOf(way?.[0]);
      if (way === undefined || next === undefined) this.#channel.send([receiver], message);
      else this.#channel.send([next], encodeEnvelope({ path: [node.id, ...way], message }));
    }
  }

  onMessage(listener: (sender: NodeInfo, bytes: Uint8Array) => void): void {
    this.#channel.onMessage((sender, bytes) => {
      if (!this.#format.accepts(sender.id, bytes[0])) return;
      if (bytes[0] !== relayVersion) {
        this.#waysBack.delete(sender.id);
        return listener(sender, bytes);
      }
      const { path = [], message } = decodeEnvelope(bytes) ?? {};
      const at = path.indexOf(this.#host.node.id);
      const origin = this.#memberOf(path[0]);
      if (message === undefined || origin === undefined || this.#memberOf(path[at - 1])?.id !== sender.id) return;
      const next = this.#memberOf(path[at + 1]);
      if (next !== undefined) this.#channel.send([next], bytes);
      if (at < path.length - 1) return;
      this.#waysBack.set(origin.id, path.slice(0, at).reverse());
      listener(origin, message);
    });
  }

  #memberOf(node: NodeId | undefined): NodeInfo | undefined {
    return this.#host.node.members.all.find(({ id }) => id === node);
  }
}
