import type { LifeId, NodeId, NodeInfo, Sender } from '../../contracts/index.ts';
import { hashId } from '../terms/cluster-id.ts';

/** The interval between two probes of a member's address, for each `Contact.phase`, in milliseconds. */
const probeMs = { first: 250, searching: 1_000, found: 2_000 } as const;

/**
 * If a member has not answered for this many milliseconds, this node tries its other address again. The member may have moved
 * without this node noticing.
 */
const silenceMs = 6_000;

/** The minimum time for which a member's address in the log, and its address in the options, is tried before the other one, in milliseconds. */
const tryLoggedMs = 1_000;
const tryOptionMs = 3_000;

/**
 * After the first switch, each address is tried for up to this many milliseconds longer, at random. Otherwise, two nodes that switch addresses in
 * the same rhythm could miss each other forever.
 */
const jitterMsMax = 3_000;

/** A member whose address in the options differs from its address in the log. */
interface Contact {
  readonly logged: NodeInfo;
  readonly option: NodeInfo;
  readonly life: LifeId | undefined;
  current: NodeInfo;
  /** `first`: the node tries the address in the log. `searching`: it alternates between both addresses. `found`: the member answers at `current`. */
  phase: keyof typeof probeMs;
  /** The time at which the node switches from `current` to the other address, unless the member answers first; `undefined` before the first probe. */
  switchAt: number | undefined;
  probeAt: number;
}

/** A challenge sent to one address of a member. The answer repeats the nonce, and so shows which address has reached the member. */
export interface AddressProbe {
  readonly node: NodeInfo;
  readonly nonce: number;
}

/**
 * Chooses the address for messages to each member. If the log and the options name different addresses, the node alternates between them,
 * beginning with the one in the log. It keeps an address for as long as the member answers there. The options matter if all nodes have moved at
 * the same time, because the log then has only outdated addresses.
 */
export class Addresses {
  readonly #options: Map<NodeId, NodeInfo>;
  #contacts = new Map<NodeId, Contact>();

  constructor(members: readonly NodeInfo[]) {
    this.#options = new Map(members.map((member) => [member.id, member]));
  }

  /** Updates the members and their addresses in the log. */
  setMembers(members: readonly NodeInfo[]): void {
    const before = this.#contacts;
    this.#contacts = new Map();
    for (const logged of members) {
      const option = this.#options.get(logged.id);
      if (option?.address === undefined || option.address === logged.address) continue;
      const known = before.get(logged.id);
      const isSame = known !== undefined && known.logged.address === logged.address;
      this.#contacts.set(logged.id, isSame ? known : newContact(logged, option, known?.life));
    }
  }

  /** Replaces the address that the options name for a member. `members` has the addresses in the log. */
  suggest(node: NodeInfo, members: readonly NodeInfo[]): void {
    if (this.#options.get(node.id)?.address === node.address) return;
    this.#options.set(node.id, node);
    this.#contacts.delete(node.id);
    this.setMembers(members);
  }

  /** Returns the nodes with the addresses that must be used now. */
  resolve(nodes: readonly NodeInfo[]): readonly NodeInfo[] {
    if (this.#contacts.size === 0) return nodes;
    return nodes.map((node) => this.#contacts.get(node.id)?.current ?? node);
  }

  /** The time of the next probe; `Infinity` if the log and the options agree. */
  get dueAt(): number {
    let dueAt = Number.POSITIVE_INFINITY;
    for (const { probeAt } of this.#contacts.values()) dueAt = Math.min(dueAt, probeAt);
    return dueAt;
  }

  /** Returns the probes that are due. Switches to the other address of each member that has been silent for too long. */
  takeProbes(now: number, random: () => number): readonly AddressProbe[] {
    const due = [...this.#contacts.values()].filter(({ probeAt }) => now >= probeAt);
    return due.map((contact) => {
      contact.switchAt ??= now + tryLoggedMs;
      if (now >= contact.switchAt) {
        const isOption = contact.current === contact.logged;
        contact.current = isOption ? contact.option : contact.logged;
        contact.phase = 'searching';
        contact.switchAt = now + (isOption ? tryOptionMs : tryLoggedMs) + random() * jitterMsMax;
      }
      contact.probeAt = now + probeMs[contact.phase];
      return { node: contact.current, nonce: nonceOf(contact.current) };
    });
  }

  /** Records a member's answer to a probe. The answer counts however late it is. */
  noteAnswer(id: NodeId, nonce: number, now: number): void {
    const contact = this.#contacts.get(id);
    if (contact === undefined) return;
    const reached = [contact.logged, contact.option].find((node) => nonceOf(node) === nonce);
    if (reached === undefined) return;
    contact.current = reached;
    contact.phase = 'found';
    contact.switchAt = now + silenceMs;
  }

  /** Records a message from a peer. If the peer has restarted, it may have moved, so its address in the log is tried first again. */
  noteMessage({ id, life }: Sender): void {
    const contact = this.#contacts.get(id);
    if (contact === undefined || contact.life === life) return;
    this.#contacts.set(id, newContact(contact.logged, contact.option, life));
  }

  privateFields(): object {
    return { '#options': this.#options, '#contacts': this.#contacts };
  }
}

function newContact(logged: NodeInfo, option: NodeInfo, life: LifeId | undefined): Contact {
  const probeAt = Number.NEGATIVE_INFINITY;
  return {
    logged,
    option,
    life,
    current: logged,
    phase: 'first',
    switchAt: undefined,
    probeAt,
  };
}

function nonceOf({ address = '' }: NodeInfo): number {
  return Number.parseInt(hashId(address).slice(0, 12), 16);
}
