import { encodeUtf8 } from '../bytes/utf8.ts';
import type { NodeId } from '../contracts/index.ts';

// The format of a message for several nodes: a version byte, the number of receivers, the id of each receiver (preceded by its
// length in one byte), and the frame. Nodes that are not listed drop the message.

/** The newest version of the format of a message for several nodes that this node can read. */
export const multicastVersion = 1;
/** The maximum size of a list of receivers, in bytes. If the list is longer, the frame is sent to each receiver separately. */
export const receiverListBytesMax = 1_024;
const receiversMax = 255;
const rememberedMax = 64;

/** A message without receivers, which every node ignores. */
export const messageToNobody: Uint8Array = Uint8Array.of(multicastVersion, 0);

/** Encodes lists of receivers, and caches them. */
export class ReceiverLists {
  readonly #lists = new Map<string, Uint8Array | undefined>();

  /** Returns the encoded receiver list for `ids`, or `undefined` if it would be too long. */
  of(ids: readonly NodeId[]): Uint8Array | undefined {
    const key = JSON.stringify(ids);
    if (this.#lists.has(key)) return this.#lists.get(key);
    if (this.#lists.size === rememberedMax) this.#lists.clear();
    const list = encodeList(ids);
    this.#lists.set(key, list);
    return list;
  }
}

function encodeList(ids: readonly NodeId[]): Uint8Array | undefined {
  const names = ids.map(encodeUtf8);
  const bytes = names.reduce((sum, name) => sum + 1 + name.length, 2);
  if (bytes > receiverListBytesMax || names.length > receiversMax || names.some(({ length }) => length > 255))
    return undefined;
  const list = new Uint8Array(bytes);
  list.set([multicastVersion, names.length]);
  let at = 2;
  for (const name of names) {
    list[at] = name.length;
    list.set(name, at + 1);
    at += 1 + name.length;
  }
  return list;
}

/**
 * The result of reading a message for several nodes: the frame, `'others'` if the list does not contain the reading node, or
 * `'malformed'`.
 */
export type DecodedMulticast = Uint8Array | 'others' | 'malformed';

/** Reads a message addressed to several nodes. `self` is the id of the reading node in UTF-8. The frame is not copied. */
export function readMulticast(message: Uint8Array, self: Uint8Array): DecodedMulticast {
  if (message.length < 2 || message[0] !== multicastVersion) return 'malformed';
  let isMeant = false;
  let at = 2;
  for (let left = message[1] as number; left > 0; left -= 1) {
    const length = message[at];
    if (length === undefined || at + 1 + length > message.length) return 'malformed';
    isMeant ||= length === self.length && self.every((byte, index) => byte === message[at + 1 + index]);
    at += 1 + length;
  }
  return isMeant ? message.subarray(at) : 'others';
}
