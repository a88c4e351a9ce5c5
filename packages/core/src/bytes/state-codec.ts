import type { Codec } from '../contracts/index.ts';

const stateCodecs = new WeakMap<Codec, Codec>();

/** Declares that `stateCodec` must copy the states of a node with `codec`, because `codec.encode` loses something that a snapshot keeps. */
export function setStateCodec(codec: Codec, stateCodec: Codec): void {
  stateCodecs.set(codec, stateCodec);
}

/** Returns a codec whose `encode` and `decode` copy a state as a snapshot does. */
export function stateCodecOf(codec: Codec): Codec {
  return stateCodecs.get(codec) ?? codec;
}
