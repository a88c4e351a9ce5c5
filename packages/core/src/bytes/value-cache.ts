import type { ClusterId, CoordNum, LifeId, NodeId, NodeInfo, Sender } from '../contracts/index.ts';
import { decodeUtf8 } from './utf8.ts';

/** The number of slots in each table, a power of two. A new value replaces an old one, so the tables cannot grow. */
const slotCount = 64;

/** The longest string that is cached, in characters. */
const keptCharsMax = 64;

const hexDigits: readonly string[] = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'));

/** Each table begins as a copy of this array. It contains explicit `undefined` values, because engines access an array without holes faster. */
const emptySlots: readonly undefined[] = Array.from({ length: slotCount }, () => undefined);

/**
 * Caches recently decoded values. Messages contain the same ids and coordination numbers again and again. The cache avoids creating
 * a new string or object each time.
 */
export class ValueCache {
  readonly #texts: (string | undefined)[] = emptySlots.slice();
  readonly #longIds: (string | undefined)[] = emptySlots.slice();
  readonly #longIdBytes: Uint8Array = new Uint8Array(slotCount * 16);
  readonly #numbers: (CoordNum | undefined)[] = emptySlots.slice();
  readonly #nodes: (NodeInfo | undefined)[] = emptySlots.slice();
  readonly #senders: (Sender | undefined)[] = emptySlots.slice();

  /** Returns the string that a part of `bytes` encodes. Throws a `TypeError` if the part is not valid UTF-8. */
  text(bytes: Uint8Array, from: number, to: number): string {
    const length = to - from;
    if (length === 0 || length > keptCharsMax) return decodeUtf8(bytes, from, to);
    let hash = length;
    for (let at = from; at < to; at++) hash = (Math.imul(hash, 31) + (bytes[at] as number)) | 0;
    const slot = hash & (slotCount - 1);
    const kept = this.#texts[slot];
    if (kept !== undefined && isAscii(kept, bytes, from, length)) return kept;
    const text = decodeUtf8(bytes, from, to);
    this.#texts[slot] = text;
    return text;
  }

  /** Returns the id of 32 hexadecimal digits that the 16 bytes at `from` encode. */
  longId(bytes: Uint8Array, from: number): string {
    const slot = ((bytes[from] as number) ^ (bytes[from + 1] as number)) & (slotCount - 1);
    const kept = this.#longIds[slot];
    const keptFrom = slot * 16;
    if (kept !== undefined && this.#isLongId(keptFrom, bytes, from)) return kept;
    let id = '';
    for (let index = 0; index < 16; index++) {
      const byte = bytes[from + index] as number;
      id += hexDigits[byte] as string;
      this.#longIdBytes[keptFrom + index] = byte;
    }
    this.#longIds[slot] = id;
    return id;
  }

  number(counter: number, node: string, life: LifeId): CoordNum {
    const slot = (counter + node.charCodeAt(0)) % slotCount;
    const kept = this.#numbers[slot];
    if (kept !== undefined && kept.counter === counter && kept.node === node && kept.life === life) return kept;
    const number = { counter, node, life };
    this.#numbers[slot] = number;
    return number;
  }

  node(id: string, address: string | undefined): NodeInfo {
    const slot = (id.length + id.charCodeAt(id.length - 1)) % slotCount;
    const kept = this.#nodes[slot];
    if (kept !== undefined && kept.id === id && kept.address === address) return kept;
    const node = address === undefined ? { id } : { id, address };
    this.#nodes[slot] = node;
    return node;
  }

  /**
   * Returns a `Sender` with these values, from the cache if possible. The lookup ignores `version`, which cannot change while the
   * sender's process (`life`) runs.
   */
  sender(id: NodeId, life: LifeId, cluster: ClusterId | undefined, version: number): Sender {
    const slot = (id.length + life.charCodeAt(31) + life.charCodeAt(30)) % slotCount;
    const kept = this.#senders[slot];
    if (kept !== undefined && kept.id === id && kept.life === life && kept.cluster === cluster) return kept;
    const sender = { id, life, cluster, version };
    this.#senders[slot] = sender;
    return sender;
  }

  #isLongId(keptFrom: number, bytes: Uint8Array, from: number): boolean {
    for (let index = 0; index < 16; index++) {
      if (this.#longIdBytes[keptFrom + index] !== bytes[from + index]) return false;
    }
    return true;
  }
}

/** Returns true if the bytes are exactly `text` in ASCII. */
function isAscii(text: string, bytes: Uint8Array, from: number, length: number): boolean {
  if (text.length !== length) return false;
  for (let index = 0; index < length; index++) {
    const byte = bytes[from + index] as number;
    if (byte >= 0x80 || byte !== text.charCodeAt(index)) return false;
  }
  return true;
}
