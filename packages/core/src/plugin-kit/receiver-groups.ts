// On a broker, every subscriber of a topic receives all of its messages. So a frame for several nodes is published once for each of them,
// unless they have a topic of their own: a *group*. A sender asks for a group if it sends much to the same receivers:
//
//   join VERSION GROUP SENDER       asks a receiver to subscribe to the group
//   joined VERSION GROUP RECEIVER   answers that the subscription is in place
//
// VERSION is the newest version of a message for several nodes that the writer reads. A node that does not answer keeps getting its
// own copies. Every node also subscribes to a topic for all nodes, which carries the greetings.

import { encodeUtf8 } from '../bytes/utf8.ts';
import type { NodeId } from '../contracts/index.ts';
import { messageToNobody, multicastVersion, ReceiverLists, readMulticast } from './receiver-lists.ts';

/**
 * A sender asks a set of receivers to join their group once it has sent them `askBytes` bytes, and `askMs` milliseconds have passed, since it last
 * asked. With less traffic, a group would cost more than it saves.
 */
const askBytes = 16_384;
const askMs = 1_000;
/** The time for which a `joined` answer stays valid, in milliseconds. */
const joinedMs = 3_000;
/** The time for which no groups are used after the broker has refused a group's topic, in milliseconds. */
const pauseMs = 60_000;
/** The maximum number of groups to send to, and to subscribe to. A further one replaces the oldest. */
const groupsMax = 64;
const controlBytesMax = 1_024;

/** How a transport reaches its broker. */
export interface ReceiverGroupsParts {
  readonly self: NodeId;
  /** Returns a monotonic time in milliseconds. */
  now(): number;
  /** Publishes a control message for one node, which passes it to `takeControl`. */
  tell(to: NodeId, message: Uint8Array): void;
  /** Subscribes to the topic of a group, unless it has already. Resolves when the server has confirmed the subscription. */
  subscribe(group: string): Promise<unknown>;
  unsubscribe(group: string): void;
  /** Reports a message that cannot be read. */
  onUnreadable(reason: string): void;
}

/** The receivers that one message on the topic of a group reaches. */
export interface GroupRoute {
  /** The name of the group: 8 hexadecimal digits. */
  readonly group: string;
  readonly ids: readonly NodeId[];
  /** The bytes that precede the frame. */
  readonly list: Uint8Array;
}

interface Group {
  readonly name: string;
  readonly joinedAt: Map<NodeId, number>;
  askedAt: number;
  bytes: number;
}

/** Lets a transport over a broker publish a frame for several nodes once, without sending it to any other node. */
export class ReceiverGroups {
  /** The message that a node broadcasts when it connects. The other nodes then forget its earlier `joined` answers. */
  readonly greeting: Uint8Array;
  readonly #parts: ReceiverGroupsParts;
  readonly #self: Uint8Array;
  readonly #lists = new ReceiverLists();
  readonly #decoder = new TextDecoder('utf-8', { ignoreBOM: true });
  readonly #groups = new Map<string, Group>();
  /** The groups to which this node subscribes, ordered by their last `join` request, the oldest first. */
  readonly #subscribed = new Set<string>();
  #pausedUntil = Number.NEGATIVE_INFINITY;

  constructor(parts: ReceiverGroupsParts) {
    this.#parts = parts;
    this.#self = encodeUtf8(parts.self);
    this.greeting = Uint8Array.from([...messageToNobody, ...this.#self]);
  }

  /**
   * Returns the group over which a frame of `bytes` bytes can be published once, with those of `ids` that have joined it; `undefined` if fewer than
   * two have. The caller must send each other receiver its own copy.
   */
  routeOf(ids: readonly NodeId[], bytes: number): GroupRoute | undefined {
    if (ids.length < 2) return undefined;
    const now = this.#parts.now();
    if (now < this.#pausedUntil) return undefined;
    const group = this.#groupOf(ids);
    group.bytes += bytes;
    if (group.bytes >= askBytes && now - group.askedAt >= askMs && this.#lists.of(ids) !== undefined) {
      group.bytes = 0;
      group.askedAt = now;
      for (const id of ids) this.#sendControl(id, 'join', group.name);
    }
    const joined = ids.filter((id) => now - (group.joinedAt.get(id) ?? Number.NEGATIVE_INFINITY) < joinedMs);
    const list = joined.length < 2 ? undefined : this.#lists.of(joined);
    return list && { group: group.name, ids: joined, list };
  }

  /** Reads a message from the topic of a group or of all nodes. Returns its frame, if the frame is for this node. */
  frameOf(message: Uint8Array): Uint8Array | undefined {
    const decoded = readMulticast(message, this.#self);
    const [version = 0, receivers] = message;
    if (decoded === 'malformed') {
      const unknown = `a message has version ${version}, and this node reads up to version ${multicastVersion}: upgrade this node`;
      this.#parts.onUnreadable(version > multicastVersion ? unknown : 'a message has an unknown format');
    } else if (decoded !== 'others') return decoded;
    // A message without receivers is the greeting of a node that has just connected, so its `joined` answers are forgotten.
    else if (receivers === 0) this.forget(this.#decoder.decode(message.subarray(2, controlBytesMax)));
    return undefined;
  }

  /** Handles a control message. Ignores unknown messages, which may come from a newer release. */
  takeControl(message: Uint8Array): void {
    if (message.length > controlBytesMax || this.#parts.now() < this.#pausedUntil) return;
    const [, type, name, id] = /^(join|joined) \d{1,3} ([\da-f]{8}) (.+)$/s.exec(this.#decoder.decode(message)) ?? [];
    if (name === undefined || id === undefined) return;
    if (type === 'join') return this.#join(name, id);
    for (const group of this.#groups.values())
      if (group.name === name && group.joinedAt.has(id)) group.joinedAt.set(id, this.#parts.now());
  }

  /** Forgets the `joined` answers of a node that has restarted. Without `id`, forgets those of all nodes. */
  forget(id?: NodeId): void {
    if (id === undefined) this.#groups.clear();
    else
      for (const { joinedAt } of this.#groups.values())
        if (joinedAt.has(id)) joinedAt.set(id, Number.NEGATIVE_INFINITY);
  }

  /** Uses no groups for a minute. Call it if the server refuses the topic of a group or of control messages. */
  pause(): void {
    this.#pausedUntil = this.#parts.now() + pauseMs;
    this.forget();
    for (const name of this.#subscribed) this.#leave(name);
  }

  #groupOf(ids: readonly NodeId[]): Group {
    const key = JSON.stringify(ids);
    const known = this.#groups.get(key);
    if (known !== undefined) return known;
    const [oldest] = this.#groups.size < groupsMax ? [] : this.#groups.keys();
    if (oldest !== undefined) this.#groups.delete(oldest);
    const never = Number.NEGATIVE_INFINITY;
    const group = { name: nameOf(ids), joinedAt: new Map(ids.map((id) => [id, never])), askedAt: never, bytes: 0 };
    this.#groups.set(key, group);
    return group;
  }

  #join(name: string, sender: NodeId): void {
    this.#subscribed.delete(name);
    const [oldest] = this.#subscribed.size < groupsMax ? [] : this.#subscribed;
    if (oldest !== undefined) this.#leave(oldest);
    this.#subscribed.add(name);
    // A failed subscription loses no frames: without the `joined` answer, the sender keeps sending this node its own copies.
    this.#parts.subscribe(name).then(
      () => this.#subscribed.has(name) && this.#sendControl(sender, 'joined', name),
      () => {},
    );
  }

  #leave(name: string): void {
    this.#subscribed.delete(name);
    this.#parts.unsubscribe(name);
  }

  #sendControl(to: NodeId, type: 'join' | 'joined', name: string): void {
    this.#parts.tell(to, encodeUtf8(`${type} ${multicastVersion} ${name} ${this.#parts.self}`));
  }
}

/** Returns the FNV-1a hash of the ids. A collision is harmless, because each message lists its receivers. */
function nameOf(ids: readonly NodeId[]): string {
  let hash = 0x811c9dc5;
  for (const byte of encodeUtf8(JSON.stringify(ids.toSorted()))) hash = Math.imul(hash ^ byte, 0x01000193);
  return (hash >>> 0).toString(16).padStart(8, '0');
}
