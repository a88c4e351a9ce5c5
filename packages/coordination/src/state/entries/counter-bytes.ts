// The state machine has no codec, so it can only increment values that are numbers in JSON notation.
import type { Codec } from '@paxakos/core/contracts';

/** No number has a longer text. */
const textLengthMax = 32;

export function bytesOfNumber(number: number): Uint8Array {
  const text = String(number);
  return new Uint8Array(text.length).map((_, at) => text.charCodeAt(at));
}

/** Returns `undefined` if the bytes are not a number. */
export function numberOfBytes(bytes: Uint8Array): number | undefined {
  if (bytes.length > textLengthMax) return undefined;
  let text = '';
  for (const byte of bytes) text += String.fromCharCode(byte);
  return /^-?\d+(?:\.\d+)?(?:e[+-]?\d+)?$/.test(text) ? Number(text) : undefined;
}

/** Returns true for a number in the range in which a counter skips no integer. */
export function isCountable(number: unknown): number is number {
  return typeof number === 'number' && Math.abs(number) <= Number.MAX_SAFE_INTEGER;
}

/** Returns the sum, or the reason why there is none. */
export function sumOf(current: unknown, by: number): number | 'noNumber' | 'overflow' {
  if (typeof current !== 'number') return 'noNumber';
  return isCountable(current) && isCountable(current + by) ? current + by : 'overflow';
}

export function writesJsonNumbers(codec: Codec): boolean {
  return [0, -12.5, Number.MAX_SAFE_INTEGER].every((number) => numberOfBytes(codec.encode(number)) === number);
}
