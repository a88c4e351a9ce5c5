import type { QueryFailure } from '@paxakos/errors';

/** The service that runs the queries of the application. Another form of its messages needs another name. */
export const queryService = 'paxakos/queries';

export const nameLengthMax = 255;
export const argumentBytesMax: number = 64 * 1024;
export const resultBytesMax: number = 1024 * 1024;

export interface QueryMessage {
  readonly name: string;
  /** Encoded by the application's codec; absent for `undefined`. */
  readonly argument?: Uint8Array;
  /** The digest of the result that a watch has. The member answers once the result differs. */
  readonly last?: string;
}

export type QueryAnswer =
  /** `value` is encoded like the argument. */
  | { readonly type: 'result'; readonly value?: Uint8Array }
  | { readonly type: 'unknown'; readonly known: readonly string[] }
  | {
      readonly type: 'failure';
      readonly reason: QueryFailure;
      readonly problem: string;
      readonly cause?: { readonly name: string; readonly message: string; readonly code?: string };
    };

/** Returns the length of a result and a hash of 64 bits, so that a watch need not send its last result back. */
export function digestOf(value: Uint8Array | undefined): string {
  if (value === undefined) return '';
  let [low, high] = [0x243f6a88, 0x13198a2e];
  for (const byte of value) {
    low = Math.imul(low ^ byte, 0x9e3779b1);
    low ^= low >>> 15;
    high = Math.imul(high + low + byte, 0x85ebca6b);
    high ^= high >>> 13;
  }
  return `${value.length}-${(low >>> 0).toString(36)}-${(high >>> 0).toString(36)}`;
}
