import type { NodeId } from '@paxakos/core/contracts';

const rememberedMax = 8_192;

/**
 * Encodes a name as a part of a channel name. Each byte that is not a letter, a digit, `-` or `_` becomes `%` and two
 * hexadecimal digits.
 */
function part(name: string): string {
  let text = '';
  for (const byte of Buffer.from(name, 'utf8')) {
    const character = String.fromCharCode(byte);
    text += /[\w-]/.test(character) ? character : `%${byte.toString(16).padStart(2, '0')}`;
  }
  return text;
}

/** The channels for the frames of one cluster. */
export class Channels {
  /** The channel on which a node announces that it has connected. */
  readonly all: string;
  /** A pattern that matches all these channels. It can be used in Redis access control lists. */
  readonly pattern: string;
  readonly #base: string;
  readonly #ofNode = new Map<NodeId, string>();

  /**
   * If `isSharded` is true, the names are for a Redis Cluster. The braces put all channels into one slot, so a single server
   * handles them and preserves the order of the frames.
   */
  constructor(prefix: string, cluster: string, isSharded: boolean) {
    const name = `${prefix}:${part(cluster)}`;
    this.#base = isSharded ? `{${name}}` : name;
    this.all = `${this.#base}:all`;
    this.pattern = `${this.#base}:*`;
  }

  /** Returns the channel for the transport's own messages to one node. */
  controlOf(id: NodeId): string {
    return `${this.#base}:control:${part(id)}`;
  }

  /** Returns the channel for frames to a group of nodes. */
  ofGroup(group: string): string {
    return `${this.#base}:group:${group}`;
  }

  /** Returns the channel for frames to one node. */
  of(id: NodeId): string {
    let channel = this.#ofNode.get(id);
    if (channel === undefined) {
      if (this.#ofNode.size === rememberedMax) this.#ofNode.clear();
      channel = `${this.#base}:node:${part(id)}`;
      this.#ofNode.set(id, channel);
    }
    return channel;
  }
}
