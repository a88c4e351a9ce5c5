import type { Clock } from '@paxakos/core/contracts';
import { ByteWriter } from '@paxakos/core/plugin-kit';
import { ForbiddenError } from '@paxakos/errors';
import { type ClientCaller, type ClientService, checkRequest, type QueryWait } from '@paxakos/link';
import { readVerdictsMs, verdictsOn } from '../../shared/verdicts.ts';
import { isSameBytes } from '../../state/combined/same-bytes.ts';
import { type QueryAnswer, type QueryMessage, resultBytesMax } from '../query-messages.ts';
import { type BatchAnswer, decodeQueries, encodeQueries, writeAnswer } from './batch-messages.ts';

/** An answer ends once it has taken this many milliseconds, or has this many bytes. The caller asks for the rest, after the other callers. */
const answerMs = 4;
const answerBytes = resultBytesMax / 2;
/** Takes the place of a query that is not allowed so far. No call has this name. */
const withheld: QueryMessage = { name: '' };

/** What a member does for each query, whether it comes alone or in a batch. */
export interface QuerySteps {
  /** Rejects unless the caller may ask this query. */
  demand(query: QueryMessage, caller: ClientCaller): Promise<void>;
  /** Returns false if queries must wait, and wakes `wait` later. */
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
      // A query may also fail for a malformed argument. It gets its error when it comes again, alone.
      const demand = (query: QueryMessage): Promise<void> =>
        steps.demand(query, caller).catch(() => Promise.reject(new ForbiddenError(query.name)));
      const verdicts = await verdictsOn(queries, demand, clock, readVerdictsMs);
      return encodeQueries(queries.map((query, at) => (verdicts[at] === 'allowed' ? query : withheld)));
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
  // A codec of the application encodes a result in full, however large it is. So equal queries share the refusal of their result.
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
