import type { NodeId } from '@paxakos/core/contracts';

const rememberedMax = 8_192;

/** How a broker's topics are spelled. */
export interface TopicSyntax {
  /** Stands between the parts of a topic. */
  readonly separator: string;
  /** In a name, each byte that is not a letter, a digit, `-` or `_` becomes this character and two hexadecimal digits. */
  readonly escapeMark: string;
  /** If true, the part that all topics of a cluster share stands in braces. */
  readonly hasBraces?: boolean;
}

/** The topics for the frames of one cluster: subjects on NATS, and channels on Redis. */
export class BrokerTopics {
  /** The topic on which a node announces that it has connected. */
  readonly all: string;
  /** The beginning of all these topics, with its last separator. */
  readonly start: string;
  readonly #syntax: TopicSyntax;
  readonly #ofNode = new Map<NodeId, string>();

  constructor(prefix: string, cluster: string, syntax: TopicSyntax) {
    this.#syntax = syntax;
    const shared = this.#named(prefix, cluster);
    this.start = (syntax.hasBraces ? `{${shared}}` : shared) + syntax.separator;
    this.all = `${this.start}all`;
  }

  /** Returns the topic for the transport's own messages to one node. */
  controlOf(id: NodeId): string {
    return this.#named(`${this.start}control`, id);
  }

  /** Returns the topic for frames to a group of nodes. */
  ofGroup(group: string): string {
    return `${this.start}group${this.#syntax.separator}${group}`;
  }

  /** Returns the topic for frames to one node. */
  of(id: NodeId): string {
    if (this.#ofNode.size > rememberedMax) this.#ofNode.clear();
    return this.#ofNode.getOrInsertComputed(id, () => this.#named(`${this.start}node`, id));
  }

  #named(parent: string, name: string): string {
    const { escapeMark, separator } = this.#syntax;
    let topic = parent + separator;
    for (const byte of new TextEncoder().encode(name)) {
      const character = String.fromCharCode(byte);
      topic += /[\w-]/.test(character) ? character : escapeMark + byte.toString(16).padStart(2, '0');
    }
    return topic;
  }
}
