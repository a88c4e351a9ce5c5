import { addressBytesMax } from '../../bytes/byte-writer.ts';
import { decodeUtf8, encodeUtf8 } from '../../bytes/utf8.ts';
import type { Message, NodeId, Sender } from '../../contracts/index.ts';
import type { Contacts } from '../runtime/contacts.ts';
import type { NodeParts } from '../runtime/node-parts.ts';

/** The channel on which a node announces its address. Releases that do not know the channel ignore it. */
const channel = 'address';
/**
 * A node that has moved announces its address at this interval, in milliseconds, to each member from which it has heard nothing during that interval.
 */
const noticeMs = 1_000;
/** The minimum time between two reports that a member runs at another address, in milliseconds. */
const reportMs = 10_000;

/**
 * Handles a member that has restarted at another address than the one in the log. That member announces its address to the others. They try the
 * address only if the bus has authenticated the sender (H81), and they report the difference to the operator.
 */
export class MovedNodes {
  readonly #parts: NodeParts;
  readonly #contacts: Contacts;
  readonly #reportedAt = new Map<NodeId, number>();
  #cancel: (() => void) | undefined;

  constructor(parts: NodeParts, contacts: Contacts) {
    this.#contacts = contacts;
    this.#parts = parts;
  }

  /** The remedy if this node runs at another address than the log names. */
  get remedy(): string | undefined {
    const { self } = this.#parts.view;
    const logged = this.#loggedAddressOf(self.id);
    if (self.address === undefined || logged === undefined || logged === self.address) return undefined;
    return `this node runs at ${self.address}, but the log names ${logged}: ${setAddressText(self.id, self.address)}`;
  }

  #loggedAddressOf(member: NodeId): string | undefined {
    return this.#parts.view.window.members.find(({ id }) => id === member)?.address;
  }

  /** Announces the address of this node repeatedly, until the log contains it. */
  start(silentMsMin = 0): void {
    const { clock, communicator, view } = this.#parts;
    if (this.remedy === undefined) return;
    const silent = view.audience.filter(({ id }) => this.#contacts.silentMsOf([id]) >= silentMsMin);
    const bytes = encodeUtf8(view.self.address ?? '');
    communicator.send(view.addresses.resolve(silent), { type: 'channel', channel, bytes });
    this.#cancel = clock.after(noticeMs, () => this.start(noticeMs));
  }

  stop(): void {
    this.#cancel?.();
  }

  /** Handles the announcement of an address. Returns false for any other message. */
  note({ id, cluster, isProven }: Sender, message: Message): boolean {
    if (message.type !== 'channel' || message.channel !== channel) return false;
    const { clock, view } = this.#parts;
    const logged = this.#loggedAddressOf(id);
    if (logged === undefined || cluster !== view.clusterId || message.bytes.length > addressBytesMax) return true;
    const address = decodeUtf8(message.bytes);
    const isKnown =
      address === logged || view.settings.initial.members.some((each) => each.id === id && each.address === address);
    if (address === '') return true;
    if (isProven === true) this.#parts.feed({ type: 'moved', node: { id, address } });
    if (isKnown || clock.now() < (this.#reportedAt.get(id) ?? Number.NEGATIVE_INFINITY) + reportMs) return true;
    this.#reportedAt.set(id, clock.now());
    const effect =
      isProven === true ? 'This node tries both' : 'The bus does not prove who says so, and the peer stays cut off';
    const reason = `the peer runs at ${address}, but the log names ${logged}. ${effect}: ${setAddressText(id, address)}`;
    this.#parts.onTrouble({ type: 'differs', peer: id, reason });
    return true;
  }
}

function setAddressText(id: NodeId, address: string): string {
  return `call members.setAddress(${JSON.stringify(id)}, ${JSON.stringify(address)}) on another member`;
}
