import { PaxakosError } from '@paxakos/core/contracts';

/**
 * - `thrown`: the function has thrown. `cause` has the `name`, the `message` and the `code` of that error.
 * - `result`: the result is a promise, is too large, or is refused by the codec.
 * - `mutation`: the function changes the state.
 */
export type QueryFailure = 'thrown' | 'result' | 'mutation';

/** A query of the application has failed on a member. The member and its state are unharmed. Code: `PAXAKOS_QUERY`. */
export class QueryError extends PaxakosError {
  readonly query: string;
  readonly reason: QueryFailure;

  constructor(query: string, reason: QueryFailure, problem: string, options?: { readonly cause?: unknown }) {
    super('PAXAKOS_QUERY', `the query ${JSON.stringify(query)} ${problem}`, options);
    this.query = query;
    this.reason = reason;
  }
}

declare global {
  interface PaxakosPluginErrors {
    PAXAKOS_QUERY: QueryError;
  }
}
