import { type Codec, InvalidError } from '@paxakos/core/contracts';
import { encodeWithin, thrownText } from '@paxakos/core/internal';

/** The limit of an outcome, in bytes. The members keep no larger one for a repeated append. */
const outcomeBytesMax = 16 * 1024 * 1024;

/**
 * Encodes an outcome for a client. Throws an `InvalidError` if the codec refuses the outcome, or as soon as the bytes exceed the limit (H114). A
 * refused entry has the same code, so the message says that this entry has taken effect.
 */
export function encodeOutcome(codec: Codec, outcome: unknown): Uint8Array | undefined {
  if (outcome === undefined) return undefined;
  let bytes: Uint8Array | undefined;
  try {
    bytes = encodeWithin(codec, outcome, outcomeBytesMax);
  } catch (error) {
    throw unsent(`Return a value that the codec can encode (${thrownText(error)})`);
  }
  if (bytes === undefined) throw unsent('An outcome can be up to 16 MiB; return less, and read the rest in pages');
  return bytes;
}

function unsent(remedy: string): InvalidError {
  const fact = 'the entry has taken effect, so do not repeat it';
  return new InvalidError('outcome', undefined, `${fact}. ${remedy}`, 'cannot be sent');
}
