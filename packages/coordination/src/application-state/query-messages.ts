import type { QueryFailure } from '@paxakos/errors';

/** The service that runs the queries of the application. If the format of its messages changes, the name must change too. */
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
      /** `'limit'`: the member has too many different watches. */
      readonly reason: QueryFailure | 'limit';
      readonly problem: string;
      readonly cause?: { readonly name: string; readonly message: string; readonly code?: string };
    };
