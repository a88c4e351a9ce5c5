import type { Codec } from '../contracts/index.ts';
import { textFormOf } from './binary-form.ts';
import { copyOfBytes } from './is-bytes.ts';

/** Has only the default codec, which registers itself so that the shared code need not import it. */
const binaryCodecs = new WeakMap<Codec, Codec>();

export function setBinaryCodec(codec: Codec, binaryCodec: Codec): void {
  binaryCodecs.set(codec, binaryCodec);
}

/** Returns the codec that writes for a reader who knows the binary form. A custom codec has no such form, and is returned as it is. */
export function binaryCodecOf(codec: Codec): Codec {
  return binaryCodecs.get(codec) ?? codec;
}

/** Decodes stored or received bytes. A custom codec gets a copy, because it may return views of its input. It never gets the binary form. */
export function decodeWith(codec: Codec, bytes: Uint8Array): unknown {
  return codec.decode(binaryCodecs.has(codec) ? bytes : copyOfBytes(textFormOf(bytes)));
}
