import { encodeUtf8 } from '../bytes/utf8.ts';
import type { NodeId } from '../contracts/index.ts';
import { messageToNobody } from '../plugin-kit/receiver-lists.ts';

/** `ReceiverGroups` ignores a message with this beginning: it has no receivers, and no id contains the byte 255. */
const start = [...messageToNobody, 0xff];

/** Implements `Transport.watchMembers` on a broker's topic for all nodes. A founder publishes `ask TOKEN ID`, and each member `here TOKEN ID`. */
export class MemberFinder {
  readonly #self: NodeId;
  readonly #token: string;
  readonly #publish: (message: Uint8Array) => void;
  #onFound: ((id: NodeId) => boolean) | undefined;

  /** `token` is a random word. It tells the echo of an own message from the message of another process with the same id. */
  constructor(self: NodeId, token: string, publish: (message: Uint8Array) => void) {
    this.#self = self;
    this.#token = token;
    this.#publish = publish;
  }

  watch(onFound: (id: NodeId) => boolean): () => void {
    this.#onFound = onFound;
    return () => this.#say('ask');
  }

  /** Call this with each message of the topic for all nodes. */
  take(message: Uint8Array): void {
    if (this.#onFound === undefined || start.some((byte, at) => message[at] !== byte)) return;
    const text = new TextDecoder().decode(message.subarray(start.length));
    const [, type, token, id] = /^(ask|here) (\S+) (.{1,255})$/s.exec(text) ?? [];
    if (id === undefined || token === this.#token) return;
    const isRunning = this.#onFound(id);
    if (isRunning && type === 'ask') this.#say('here');
  }

  #say(type: 'ask' | 'here'): void {
    this.#publish(Uint8Array.from([...start, ...encodeUtf8(`${type} ${this.#token} ${this.#self}`)]));
  }
}
