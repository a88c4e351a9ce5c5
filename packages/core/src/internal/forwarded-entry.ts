import { decodeWith } from '../bytes/binary-codec.ts';
import type { AnyLogEntry, Codec } from '../contracts/index.ts';
import { InvalidError } from '../contracts/index.ts';

/**
 * Rebuilds an entry that another process has sent. `payload` encodes everything except the id. Throws an `InvalidError` if it is malformed.
 */
export function forwardedEntry(
  entryId: string,
  payload: Uint8Array,
  codec: Codec,
  zeroCopyTypes?: ReadonlySet<string>,
): AnyLogEntry {
  let rest: unknown;
  try {
    rest = decodeWith(codec, payload, zeroCopyTypes);
  } catch (error) {
    throw new InvalidError(
      'entry',
      undefined,
      'use the same codec in all processes',
      `cannot be decoded (${String(error)})`,
    );
  }
  // A string, an array or bytes must not be spread. Each character, item or byte would become a property of the entry.
  if (typeof rest !== 'object' || rest === null || Array.isArray(rest) || ArrayBuffer.isView(rest))
    throw new InvalidError('entry', rest, 'use the same codec in all processes', 'is not an object');
  // Puts `id` before the spread, and assigns it afterwards. With a new key after the spread, V8 would create a hidden class for
  // each entry, which is slow.
  const entry = { id: '', ...(rest as Omit<AnyLogEntry, 'id'>) };
  entry.id = entryId;
  return entry;
}
