import { encodeBounded, setBinaryCodec } from '../bytes/binary-codec.ts';
import { writingJson } from '../bytes/encode-within.ts';
import { copyOfBytes } from '../bytes/is-bytes.ts';
import { setStateCodec } from '../bytes/state-codec.ts';
import type { Codec } from '../contracts/index.ts';
import { decodeJson, encodeJson, escaped, escapedWithin, stringified } from './encode-json.ts';
import { decodeJsonParts, encodeJsonParts } from './json-parts.ts';

/**
 * The default codec: JSON with support for `Uint8Array`, `StateMap` and `BytesMap`. It encodes and decodes large states in parts, so
 * that no string contains a whole state.
 *
 * It accepts only values that decode to an equal value: null, booleans, finite numbers (even `-0`), strings, bytes, frozen maps of both
 * kinds, arrays, and plain objects that contain these. Equal objects are encoded to the same bytes only if their keys are in the same order.
 * Decoding ignores the key `__proto__`. Encoding ignores non-enumerable properties, and extra properties of bytes and maps.
 *
 * `encode` always writes JSON, with bytes in base64. A node or a client that has this codec stores and sends long byte arrays as they are, in a
 * binary form that `decode` reads too.
 *
 * `encode` leaves out a property that is `undefined`, as JSON does. `encodeParts` keeps it, so that a state is the same after a snapshot.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) for any other value, for the key `__proto__`, for symbol keys, for extra properties of an array
 * with up to 100,000 items, and for more than 500 nested levels. The message says where in the value the problem is.
 */
export const jsonCodec: Required<Codec<unknown>> = {
  encode: writingJson((value) => encodeJson(value)),
  decode: (bytes) => decodeJson(bytes),
  encodeParts: (value) => encodeJsonParts(value),
  decodeParts: decodeJsonParts,
};

// A copy of a state must keep a property that is `undefined`, or the member that continues with it diverges.
setStateCodec(jsonCodec, {
  ...jsonCodec,
  encode: (value) => encodeJson(value, [], true),
  decode: (bytes) => decodeJson(bytes, 0, true),
});

setBinaryCodec(jsonCodec, {
  encode: (value) => stringified(escaped(value, []), 'binary'),
  [encodeBounded](value, bytesMax, allocate) {
    const plain = escapedWithin(value, bytesMax);
    const bytes = plain === undefined ? undefined : stringified(plain, 'binary', allocate);
    return bytes !== undefined && bytes.length <= bytesMax ? bytes : undefined;
  },
  decode: (bytes, zeroCopyTypes) => decodeJson(bytes, 0, false, zeroCopyTypes),
});

/**
 * Copies bytes that are passed to or returned from a custom codec. The default codec needs no copy. A custom codec may decode to views of its
 * input, which `apply` then changes. It may also return bytes of the state itself, or a buffer that it reuses.
 */
export function unshared(codec: Codec, bytes: Uint8Array): Uint8Array {
  return codec === jsonCodec ? bytes : copyOfBytes(bytes);
}
