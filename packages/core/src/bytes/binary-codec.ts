import type { Codec } from '../contracts/index.ts';
import { textFormOf } from './binary-form.ts';
import { copyOfBytes } from './is-bytes.ts';
import type { Allocate } from './spare-buffer.ts';

export const encodeBounded: unique symbol = Symbol('encodeBounded');

/** The variant of the default codec that writes the binary form. */
export interface BinaryCodec extends Codec {
  /** Does the work of `encodeWithin`, without a walk of its own for the size. */
  [encodeBounded](value: unknown, bytesMax: number, allocate?: Allocate): Uint8Array | undefined;
  decode(bytes: Uint8Array, zeroCopyTypes?: ReadonlySet<unknown>): unknown;
}

/** Has only the default codec, which registers itself so that the shared code need not import it. */
const binaryCodecs = new WeakMap<Codec, BinaryCodec>();

export function setBinaryCodec(codec: Codec, binaryCodec: BinaryCodec): void {
  binaryCodecs.set(codec, binaryCodec);
}

/** Returns the codec that writes for a reader who knows the binary form. A custom codec has no such form, and is returned as it is. */
export function binaryCodecOf(codec: Codec): Codec {
  return binaryCodecs.get(codec) ?? codec;
}

/**
 * Decodes stored or received bytes. A custom codec gets a copy, because it may return views of its input. It never gets the binary form. Only an
 * entry with one of the `zeroCopyTypes` may contain views of `bytes`.
 */
export function decodeWith(codec: Codec, bytes: Uint8Array, zeroCopyTypes?: ReadonlySet<string>): unknown {
  const binary = binaryCodecs.get(codec);
  return binary === undefined ? codec.decode(copyOfBytes(textFormOf(bytes))) : binary.decode(bytes, zeroCopyTypes);
}
