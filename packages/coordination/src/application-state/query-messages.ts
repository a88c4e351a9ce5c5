import type { Codec } from '@paxakos/core/contracts';
import { binaryCodecOf, encodeWithin, textFormOf } from '@paxakos/core/internal';
import type { QueryFailure } from '@paxakos/errors';

/** The service that runs the queries of the application. If the format of its messages changes, the name must change too. */
export const queryService = 'paxakos/queries';

export const nameLengthMax = 255;
export const argumentBytesMax: number = 64 * 1024;
/** The last KiB is for the encoding, so that 1 MiB of bytes or of text fits. */
export const resultBytesMax: number = 1025 * 1024;

/** Encodes an argument or a result, or returns `undefined` if it is too large. Only a value that does not fit as JSON gets the binary form. */
export function encodeForQuery(codec: Codec, value: unknown, bytesMax: number): Uint8Array | undefined {
  const bytes = encodeWithin(binaryCodecOf(codec), value, bytesMax);
  const text = bytes && textFormOf(bytes);
  return text !== undefined && text.length <= bytesMax ? text : bytes;
}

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
      /** `'limit'`: the member has too many different watches. */
      readonly reason: QueryFailure | 'limit';
      readonly problem: string;
      readonly cause?: { readonly name: string; readonly message: string; readonly code?: string };
    };
