import type { LifeId, NodeId, NodeInfo, Sender } from '../contracts/index.ts';

/** After this many unanswered requests to a member, this node tries the address from its options. */
const unansweredMax = 3;

/**
 * The time for which the address from the options is tried at first, in milliseconds. Each later attempt lasts this much longer than the
 * previous one, so that two nodes cannot miss each other forever.
 */
const tryMs = 1_000;

/** For this many milliseconds after a switch, an answer may still be a reply to a message sent to the previous address. */
const settleMs = 400;

/** After an answer, the address from the options stays in use for this many milliseconds. */
const keepMs = 3_000;

interface Contact {
  readonly life: LifeId | undefined;
  unanswered: number;
  tries: number;
  /** The address in the options is used between the times `from` and `until`. */
  from: number;
  until: number;
}

/**
 * Chooses the address for messages to each member. Normally, this is the address in the log. If the member does not answer there,
 * the address in this node's options is used for a while. If all nodes have moved at the same time, only the options are correct.
 */
export class Addresses {
  readonly #options: ReadonlyMap<NodeId, NodeInfo>;
  readonly #contacts = new Map<NodeId, Contact>();

  constructor(members: readonly NodeInfo[]) {
    this.#options = new Map(members.map((member) => [member.id, member]));
  }

  /** Returns the nodes with the addresses that must be used now. */
  resolve(nodes: readonly NodeInfo[], now: number): readonly NodeInfo[] {
    const isMoved = ({ id }: NodeInfo): boolean => now < (this.#contacts.get(id)?.until ?? Number.NEGATIVE_INFINITY);
    if (this.#contacts.size === 0 || !nodes.some(isMoved)) return nodes;
    return nodes.map((node) => (isMoved(node) ? (this.#options.get(node.id) ?? node) : node));
  }

  /**
   * Counts a request to these members. If too many requests to a member were not answered, switches to its address in the options
   * for a while.
   */
  noteRequest(nodes: readonly NodeInfo[], now: number): void {
    for (const { address, id } of nodes) {
      const option = this.#options.get(id);
      if (option?.address === undefined || option.address === address) continue;
      const contact = this.#contacts.get(id) ?? newContact(undefined);
      this.#contacts.set(id, contact);
      contact.unanswered += 1;
      if (contact.unanswered <= unansweredMax || now < contact.until + tryMs) continue;
      contact.tries += 1;
      contact.from = now;
      contact.until = now + tryMs * contact.tries;
    }
  }

  /** Records that a member has answered. */
  noteAnswer(id: NodeId, now: number): void {
    const contact = this.#contacts.get(id);
    if (contact === undefined) return;
    if (now >= contact.until + settleMs) contact.unanswered = 0;
    else if (now < contact.until && now >= contact.from + settleMs)
      contact.until = Math.max(contact.until, now + keepMs);
  }

  /** Records a message from a peer. If the peer has restarted, its address in the log is tried first again. */
  noteMessage({ id, life }: Sender): void {
    const contact = this.#contacts.get(id);
    if (contact === undefined || contact.life === life) return;
    this.#contacts.set(id, contact.life === undefined ? { ...contact, life } : newContact(life));
  }

  privateFields(): object {
    return { '#options': this.#options, '#contacts': this.#contacts };
  }
}

function newContact(life: LifeId | undefined): Contact {
  return { life, unanswered: 0, tries: 0, from: Number.NEGATIVE_INFINITY, until: Number.NEGATIVE_INFINITY };
}
