import { type Codec, InvalidError } from '@paxakos/core/contracts';
import { encodeWithin } from '@paxakos/core/internal';

/** The limit of an outcome, in bytes. The members keep no larger one for a repeated append. */
const outcomeBytesMax = 16 * 1024 * 1024;

/** Encodes an outcome for a client. Throws an `InvalidError` as soon as the bytes exceed the limit (H114). */
export function encodeOutcome(codec: Codec, outcome: unknown): Uint8Array | undefined {
  if (outcome === undefined) return undefined;
  const bytes = encodeWithin(codec, outcome, outcomeBytesMax);
  if (bytes !== undefined) return bytes;
  const remedy = 'the entry was applied, but an outcome can be up to 16 MiB; return less, and read the rest in pages';
  throw new InvalidError('outcome', undefined, remedy, 'has too many bytes');
}
