import type { Clock } from '@paxakos/core/contracts';
import { ByteWriter } from '@paxakos/core/plugin-kit';
import { ForbiddenError } from '@paxakos/errors';
import type { ClientCaller, ClientService, QueryWait } from '@paxakos/link';
import { checkRequest } from '@paxakos/link/internal';
import { decisionsOn, readDecisionsMs } from '../../shared/access-decisions.ts';
import { isSameBytes } from '../../state/combined/same-bytes.ts';
import { type QueryAnswer, type QueryMessage, resultBytesMax } from '../query-messages.ts';
import { type BatchAnswer, decodeQueries, encodeQueries, writeAnswer } from './batch-messages.ts';

/** An answer ends early after this many milliseconds or bytes. The caller then asks for the rest, so that other callers are served in between. */
const answerMs = 4;
const answerBytes = resultBytesMax / 2;
/** A placeholder for a query that `authorize` has refused, or has not decided on yet. No query has this name. */
const withheld: QueryMessage = { name: '' };

/** What a member does for each query, whether it comes alone or in a batch. */
export interface QuerySteps {
  /** Rejects unless the caller may ask this query. */
  demand(query: QueryMessage, caller: ClientCaller): Promise<void>;
  /** Returns false while queries must wait for a version switch after the member's start. `wait` is then woken once they may run. */
  isReady(wait: QueryWait | undefined): boolean;
  run(query: QueryMessage, state: unknown): QueryAnswer;
}

/** Returns the service that answers several queries from one read of the state. */
export function batchesOf(steps: QuerySteps, clock: Clock): ClientService {
  return {
    isBinary: true,
    isAffectedBy: () => false,
    async authorize(request, caller): Promise<unknown> {
      const queries = checked(request);
      if (queries.length === 1) return steps.demand(queries[0] as QueryMessage, caller).then(() => request);
      // Treat any error as a refusal, such as a malformed argument. The caller resends that query alone, and then gets the real error.
      const demand = (query: QueryMessage): Promise<void> =>
        steps.demand(query, caller).catch(() => Promise.reject(new ForbiddenError(query.name)));
      const decisions = await decisionsOn(queries, demand, clock, readDecisionsMs);
      return encodeQueries(queries.map((query, at) => (decisions[at] === 'allowed' ? query : withheld)));
    },
    prepare(request, wait) {
      const queries = checked(request);
      return (state) =>
        steps.isReady(wait) ? answersTo(queries, (query) => steps.run(query, state), clock) : undefined;
    },
  };
}

function checked(request: unknown): readonly QueryMessage[] {
  const queries = decodeQueries(request);
  checkRequest(request, queries.length > 0);
  return queries;
}

function answersTo(
  queries: readonly QueryMessage[],
  run: (query: QueryMessage) => QueryAnswer,
  clock: Clock,
): Uint8Array {
  const writer = new ByteWriter();
  const endsAt = clock.now() + answerMs;
  // Remember the last query whose result was refused, for example as too large, and give equal queries the same answer. Running them again would be
  // slow, because a custom codec encodes a result in full, however large it is.
  let refused: { readonly query: QueryMessage; readonly answer: QueryAnswer } | undefined;
  for (const query of queries) {
    if (refused?.query.name === query.name && isSameBytes(refused.query.argument, query.argument)) {
      writeAnswer(writer, refused.answer);
      continue;
    }
    if (writer.length >= answerBytes || (writer.length > 0 && clock.now() >= endsAt)) break;
    const answer: BatchAnswer = query.name === withheld.name ? 'alone' : run(query);
    if (answer !== 'alone' && answer.type === 'failure' && answer.reason === 'result') refused = { query, answer };
    writeAnswer(writer, answer);
  }
  return writer.view();
}
