// The layout of a sealed (encrypted and authenticated) frame. The number after each field is its length in bytes. Integers are
// big-endian.
//
//   kind 1 · key id 4 · session 16 · counter 6 · [number of receivers 1 · tag of each receiver 8] · ciphertext · tag of the frame 16
//
// Only data frames have the fields in brackets. The frame's tag also authenticates everything before the ciphertext. The nonce is the
// counter, and each session has its own key.
import { createCipheriv, createDecipheriv, createHash, type KeyObject } from 'node:crypto';
import type { NodeId } from '@paxakos/core/contracts';
import { sessionBytes } from './shared-key.ts';

/** The maximum number of receivers of one frame. */
export const receiversMax = 8;
/** The newest version of this format that this node reads. Its handshakes announce it. */
export const newestVersion = 1;
/** The first byte of a frame: the version of this format and the kind of the frame, in four bits each. */
const kinds = { data: 0x11, handshake: 0x12 } as const;

const sessionAt = 5;
const counterAt = sessionAt + sessionBytes;
const counterBytes = 6;
const headBytes = counterAt + counterBytes;
const receiverBytes = 8;
const tagBytes = 16;
const nonceBytes = 12;
const cipherName = 'aes-256-gcm';
const gcm = { authTagLength: tagBytes };

/** The maximum number of bytes that sealing adds to a data frame. */
export const overheadBytes: number = headBytes + 1 + receiversMax * receiverBytes + tagBytes;

/** The first byte of a plain frame, as `@paxakos/core` sends it without this wrapper. No version of a sealed frame begins with this byte. */
const unsealedStart = 0x50;

/**
 * Identifies a frame that this node cannot read. Returns its version if a newer release has sealed it, `'unsealed'` if it is a plain frame without
 * encryption, and otherwise `undefined`.
 */
export function otherFormatOf([first = 0]: Uint8Array): number | 'unsealed' | undefined {
  if (first === unsealedStart) return 'unsealed';
  const kind = 0x10 | (first & 0x0f);
  return first >> 4 > newestVersion && (kind === kinds.data || kind === kinds.handshake) ? first >> 4 : undefined;
}

/** Returns the tag that identifies a receiver in a frame. */
export function receiverTag(id: NodeId): Buffer {
  return createHash('sha256').update(id).digest().subarray(0, receiverBytes);
}

/** The parameters with which a frame is sealed. */
export interface Seal {
  readonly keyId: number;
  readonly session: Uint8Array;
  readonly key: KeyObject;
  readonly counter: number;
}

const nonce = Buffer.alloc(nonceBytes);

function nonceOf(counter: number): Buffer {
  nonce.writeUIntBE(counter, nonceBytes - counterBytes, counterBytes);
  return nonce;
}

/** Seals data for the receivers with these tags. If `receivers` is omitted, seals a handshake. */
export function sealContent(seal: Seal, content: Uint8Array, receivers?: readonly Uint8Array[]): Uint8Array {
  const contentAt = headBytes + (receivers === undefined ? 0 : 1 + receivers.length * receiverBytes);
  const frame = Buffer.allocUnsafe(contentAt + content.byteLength + tagBytes);
  frame[0] = receivers === undefined ? kinds.handshake : kinds.data;
  frame.writeUInt32BE(seal.keyId, 1);
  frame.set(seal.session, sessionAt);
  frame.writeUIntBE(seal.counter, counterAt, counterBytes);
  if (receivers !== undefined) {
    frame[headBytes] = receivers.length;
    for (const [at, tag] of receivers.entries()) frame.set(tag, headBytes + 1 + at * receiverBytes);
  }
  const cipher = createCipheriv(cipherName, seal.key, nonceOf(seal.counter), gcm);
  cipher.setAAD(frame.subarray(0, contentAt));
  frame.set(cipher.update(content), contentAt);
  cipher.final();
  frame.set(cipher.getAuthTag(), frame.length - tagBytes);
  return frame;
}

/** A frame that was split into its parts. None of the parts can be trusted until `open` returns the content. */
export class SealedFrame {
  readonly isHandshake: boolean;
  readonly keyId: number;
  readonly counter: number;
  readonly #bytes: Buffer;
  readonly #contentAt: number;

  private constructor(bytes: Buffer, contentAt: number) {
    this.#bytes = bytes;
    this.#contentAt = contentAt;
    this.isHandshake = bytes[0] === kinds.handshake;
    this.keyId = bytes.readUInt32BE(1);
    this.counter = bytes.readUIntBE(counterAt, counterBytes);
  }

  /** Splits a frame into its parts. Returns undefined if the bytes cannot be a frame. */
  static read(frame: Uint8Array): SealedFrame | undefined {
    const bytes = Buffer.from(frame.buffer, frame.byteOffset, frame.byteLength);
    const kind = bytes[0];
    if (bytes.length < headBytes + tagBytes || (kind !== kinds.data && kind !== kinds.handshake)) return undefined;
    const receivers = bytes[headBytes] ?? 0;
    if (kind === kinds.data && (receivers === 0 || receivers > receiversMax)) return undefined;
    const contentAt = headBytes + (kind === kinds.handshake ? 0 : 1 + receivers * receiverBytes);
    return bytes.length < contentAt + tagBytes ? undefined : new SealedFrame(bytes, contentAt);
  }

  get session(): Buffer {
    return this.#bytes.subarray(sessionAt, counterAt);
  }

  /** The id of the session as text, so that it can be the key of a `Map`. */
  get sessionName(): string {
    return this.#bytes.toString('latin1', sessionAt, counterAt);
  }

  isFor(tag: Uint8Array): boolean {
    for (let at = headBytes + 1; at < this.#contentAt; at += receiverBytes) {
      if (this.#bytes.compare(tag, 0, receiverBytes, at, at + receiverBytes) === 0) return true;
    }
    return false;
  }

  /** Returns a copy of the content, or undefined if the frame was altered or not sealed with this key. */
  open(key: KeyObject): Uint8Array | undefined {
    const tagAt = this.#bytes.length - tagBytes;
    try {
      const decipher = createDecipheriv(cipherName, key, nonceOf(this.counter), gcm);
      decipher.setAAD(this.#bytes.subarray(0, this.#contentAt));
      decipher.setAuthTag(this.#bytes.subarray(tagAt));
      const content = decipher.update(this.#bytes.subarray(this.#contentAt, tagAt));
      decipher.final();
      return content;
    } catch {
      return undefined;
    }
  }
}
