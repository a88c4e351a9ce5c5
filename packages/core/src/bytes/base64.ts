import { InvalidError } from '../contracts/index.ts';
import { scratch, shortLengthMax } from './short-bytes.ts';

// npm only warns about `engines`. A member on an older runtime would start, and then fail at an entry that the others apply.
if (typeof Uint8Array.fromBase64 !== 'function' || typeof Map.prototype.getOrInsert !== 'function')
  throw new Error(
    'this runtime lacks Uint8Array.fromBase64 or Map.prototype.getOrInsert, which paxakos needs: use Node.js 26 or newer, or a current browser',
  );

const strictly = { lastChunkHandling: 'strict' } as const;
const shortTextLengthMax = (shortLengthMax / 3) * 4;

/** Encodes bytes in padded base64, even if their class has a `toBase64` of its own. */
export function toBase64(bytes: Uint8Array): string {
  return Uint8Array.prototype.toBase64.call(bytes);
}

/** Decodes base64. Throws an `InvalidError` for any text that `toBase64` could not have produced. */
export function fromBase64(text: string): Uint8Array {
  let bytes: Uint8Array;
  try {
    bytes =
      text.length <= shortTextLengthMax
        ? scratch.slice(0, scratch.setFromBase64(text, strictly).written)
        : Uint8Array.fromBase64(text, strictly);
  } catch (error) {
    throw error instanceof SyntaxError ? malformed(text) : error;
  }
  // Even the strict decoder skips white space.
  if (text.length !== Math.ceil(bytes.length / 3) * 4) throw malformed(text);
  return bytes;
}

function malformed(text: string): InvalidError {
  return new InvalidError('$bytes', text, 'pass valid base64 with padding');
}
