import type { NodeId } from '@paxakos/core/contracts';

/**
 * Encodes a name as a token of a subject. Each byte that is not a letter, a digit, `-` or `_` becomes `=` and two hexadecimal
 * digits.
 */
function token(name: string): string {
  let text = '';
  for (const byte of Buffer.from(name, 'utf8')) {
    const character = String.fromCharCode(byte);
    text += /[\w-]/.test(character) ? character : `=${byte.toString(16).padStart(2, '0')}`;
  }
  return text;
}

/** The subjects for the frames of one cluster. */
export class Subjects {
  /** The subject on which a node announces that it has connected. */
  readonly all: string;
  /** The common prefix of these subjects. */
  readonly base: string;
  readonly #ofNode = new Map<NodeId, string>();

  constructor(prefix: string, cluster: string) {
    this.base = `${prefix}.${token(cluster)}`;
    this.all = `${this.base}.all`;
  }

  /** Returns the subject for the transport's own messages to one node. */
  controlOf(id: NodeId): string {
    return `${this.base}.control.${token(id)}`;
  }

  /** Returns the subject for frames to a group of nodes. */
  ofGroup(group: string): string {
    return `${this.base}.group.${group}`;
  }

  /** Returns true if a subject is needed only for sending to groups. The transport also works without such subjects. */
  isForGroups(subject: string): boolean {
    return subject.startsWith(this.controlOf('')) || subject.startsWith(this.ofGroup(''));
  }

  /** Returns the subject for frames to one node. */
  of(id: NodeId): string {
    let subject = this.#ofNode.get(id);
    if (subject === undefined) {
      if (this.#ofNode.size === rememberedMax) this.#ofNode.clear();
      subject = `${this.base}.node.${token(id)}`;
      this.#ofNode.set(id, subject);
    }
    return subject;
  }
}

const rememberedMax = 8_192;
