import { ByteReader, unlessMalformed } from '../bytes/byte-reader.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import type { Clock, LifeId, NodeId, Sender } from '../contracts/index.ts';

/**
 * The channel on which processes exchange their format versions. It cannot clash with the channel of a decoration, because
 * the name of such a channel always contains a slash.
 */
export const formatsChannel = 'formats';

/** The limits of one process: the number of its formats, and the length of a name in bytes. */
export const formatsMax = 64;
export const formatNameBytesMax = 64;

/** The format of a storage's data. In version 10, entries, snapshots and the messages of clients may have the binary form of the default codec. */
export const storageFormat = { name: 'paxakos/storage', version: 10 } as const;

/** The format of tickets. In version 9, a ticket can name its predecessor. A member of 0.11 reports a peer as too old unless it declares this version. */
export const ticketFormat = { name: 'paxakos/tickets', version: 9 } as const;

/** The first and the longest delay before a peer is asked for its formats again, in milliseconds. The delay doubles with each question. */
const askMsMin = 150;
const askMsMax = 10_000;
/** A peer that keeps sending messages, but leaves more than this many questions unanswered, seems to ignore them. */
const unansweredMax = 4;

interface PeerFormats {
  readonly life: LifeId;
  versions: ReadonlyMap<string, number> | undefined;
  /** The number of questions since the peer's last answer. Each question was sent in response to a message from the peer. */
  unanswered: number;
  askAt: number;
  /** True if the peer must be asked: it has not answered yet, or the formats of either side may have changed since its answer. */
  isDue: boolean;
}

/** Returns the text that reports a version which this process cannot read. `what` names the data, such as "a frame". */
export function unknownVersionText(what: string, version: number, own: number): string {
  const reads = own === 1 ? 'only version 1' : `versions 1 to ${own}`;
  return `${what} has format version ${version}, but this release reads ${reads}: upgrade paxakos in this process`;
}

/**
 * Returns the version of a message whose format has no header in version 1. Such a message never begins with the byte 255, so later versions
 * begin with that byte, followed by the version number.
 */
export function markedVersionOf(bytes: Uint8Array): number | undefined {
  return bytes[0] === 0xff ? bytes[1] : 1;
}

/**
 * Learns which version of each format the peers can read, and answers the same question for them.
 *
 * Call `declare` for each own format, `receive` for each message on `formatsChannel`, and `note` for every other message. The class has no timer: it
 * repeats a question when the peer sends something else. An answer is valid only until the peer restarts, because a restart can install another
 * release.
 */
export class FormatExchange {
  readonly #clock: Clock;
  readonly #send: (peer: NodeId, bytes: Uint8Array) => void;
  /** The formats for which this process has declared a version above 1. If there are none, it need not ask its peers. */
  readonly #own = new Map<string, number>();
  readonly #peers = new Map<NodeId, PeerFormats>();

  constructor(clock: Clock, send: (peer: NodeId, bytes: Uint8Array) => void) {
    this.#clock = clock;
    this.#send = send;
  }

  /** Declares that this process reads a format up to `version`. Must be called before the first message. */
  declare(name: string, version: number): void {
    if (version > this.own(name)) this.#own.set(name, version);
  }

  /**
   * Raises or lowers declared formats at any time, and tells the peers. Their answers must not cause one revision after another, because the
   * messages would then multiply between two processes with one id (H123).
   */
  revise(versions: ReadonlyMap<string, number>): void {
    const changed = [...versions].filter(([name, version]) => version !== this.own(name));
    if (changed.length === 0) return;
    for (const [name, version] of changed) this.#own.set(name, version);
    for (const id of this.#peers.keys()) {
      this.doubt(id);
      this.#send(id, this.#encoded(true));
    }
  }

  /** Asks a peer for its formats again after its next message. Until it answers, its last answer stays valid. */
  doubt(id: NodeId): void {
    const peer = this.#peers.get(id);
    if (peer !== undefined) peer.isDue = true;
  }

  /** Returns true if any message of this peer has been recorded. */
  hasHeard(id: NodeId): boolean {
    return this.#peers.has(id);
  }

  /** Returns the formats that a peer has named; `undefined` if they are not known yet. */
  versionsOf(id: NodeId): ReadonlyMap<string, number> | undefined {
    return this.#peers.get(id)?.versions;
  }

  /** Returns true if a peer keeps sending messages, but no answers to the questions for its formats. */
  ignoresQuestions(id: NodeId): boolean {
    return (this.#peers.get(id)?.unanswered ?? 0) > unansweredMax;
  }

  own(name: string): number {
    return this.#own.get(name) ?? 1;
  }

  /** Returns the highest version that a peer reads; `undefined` if that is not known yet. */
  versionOf(id: NodeId, name: string): number | undefined {
    const versions = this.versionsOf(id);
    return versions && (versions.get(name) ?? 1);
  }

  /** Returns true if this sender need not be asked for its formats, so that the caller can skip `note`. */
  isSettled({ id, life }: Sender): boolean {
    if (this.#own.size === 0) return true;
    const peer = this.#peers.get(id);
    return peer?.life === life && !peer.isDue;
  }

  /**
   * Asks a peer that has just sent a message for its formats, if a question is due. The caller must limit the number of peers,
   * and `forget` former ones.
   */
  note(sender: Sender): void {
    if (this.isSettled(sender)) return;
    const peer = this.#peerOf(sender);
    const now = this.#clock.now();
    if (now < peer.askAt) return;
    peer.askAt = now + Math.min(askMsMin * 2 ** peer.unanswered, askMsMax);
    peer.unanswered += 1;
    this.#send(sender.id, this.#encoded(true));
  }

  /** Handles a message of the channel. Remembers its content only if `isPeer` is true. Ignores malformed bytes. */
  receive(sender: Sender, bytes: Uint8Array, isPeer: boolean): void {
    const message = decoded(bytes);
    if (message === undefined) return;
    if (isPeer) Object.assign(this.#peerOf(sender), { versions: message.versions, unanswered: 0, isDue: false });
    if (message.isQuestion) this.#send(sender.id, this.#encoded(false));
  }

  /** Forgets all peers for which `isPeer` returns false. */
  forget(isPeer: (id: NodeId) => boolean): void {
    for (const id of this.#peers.keys()) if (!isPeer(id)) this.#peers.delete(id);
  }

  #peerOf({ id, life }: Sender): PeerFormats {
    const known = this.#peers.get(id);
    if (known?.life === life) return known;
    const peer = { life, versions: undefined, unanswered: 0, askAt: Number.NEGATIVE_INFINITY, isDue: true };
    this.#peers.set(id, peer);
    return peer;
  }

  /**
   * Encodes the format versions of this process. The layout of this message can never change, because it is the message that negotiates versions. To
   * say something new, a later release adds another format name.
   */
  #encoded(isQuestion: boolean): Uint8Array {
    const writer = new ByteWriter();
    writer.u8(isQuestion ? 1 : 0);
    for (const [name, version] of this.#own) {
      writer.text(name, formatNameBytesMax);
      writer.varint(version);
    }
    return writer.view();
  }
}

const reader: ByteReader = /* @__PURE__ */ new ByteReader();

function decoded(bytes: Uint8Array): { isQuestion: boolean; versions: ReadonlyMap<string, number> } | undefined {
  return unlessMalformed(() => {
    reader.open(bytes);
    const isQuestion = reader.boolean();
    const versions = new Map<string, number>();
    for (let count = 0; reader.remaining > 0 && count < formatsMax; count += 1)
      versions.set(reader.text(formatNameBytesMax), Math.max(1, reader.varint()));
    return { isQuestion, versions };
  });
}
