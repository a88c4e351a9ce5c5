import type { ClusterLink, QueryOptions } from '@paxakos/link';
import { checkRequest } from '@paxakos/link/internal';
import { SharedCall } from '../../shared/shared-call.ts';
import { type ReadRequest, readTogether, SharedReads } from '../../shared/shared-reads.ts';
import { argumentBytesMax, type QueryAnswer, type QueryMessage, queryService } from '../query-messages.ts';
import { type BatchAnswer, batchQueriesMax, batchService, decodeAnswers, encodeQueries } from './batch-messages.ts';

class QueryCall extends SharedCall<QueryAnswer> {
  readonly message: QueryMessage;

  constructor(message: QueryMessage, signal: AbortSignal | undefined) {
    super(signal);
    this.message = message;
  }
}

/** Sends the queries of the application. The calls of one turn of the event loop share one request, and so one linearizable read. */
export class QueryFetcher {
  readonly #link: ClusterLink;
  readonly #mode: QueryOptions['mode'];
  readonly #reads = new SharedReads<QueryCall>({
    callsMax: batchQueriesMax,
    sizeMax: argumentBytesMax,
    send: (calls) => void readTogether(calls, this.#batch),
  });
  /**
   * True if the next query bypasses batching. That holds on a member while no other such query is running: a member sends no network message, so
   * batching would only slow a single query down.
   */
  #isDirect: boolean;

  constructor(link: ClusterLink, mode: QueryOptions['mode'], isMember: boolean) {
    this.#link = link;
    this.#mode = mode;
    this.#isDirect = isMember;
  }

  ask(message: QueryMessage, signal: AbortSignal | undefined): Promise<QueryAnswer> {
    if (this.#isDirect) return this.#askDirectly(message, signal);
    const call = new QueryCall(message, signal);
    this.#reads.add(call, message.argument?.length ?? 0);
    return call.result;
  }

  async #askDirectly(message: QueryMessage, signal: AbortSignal | undefined): Promise<QueryAnswer> {
    this.#isDirect = false;
    try {
      return (await this.#link.query<QueryAnswer>(queryService, message, { mode: this.#mode, signal })).value;
    } finally {
      this.#isDirect = true;
    }
  }

  readonly #batch: ReadRequest<QueryCall, BatchAnswer> = {
    ask: async (calls, signal) => {
      const request = encodeQueries(calls.map(({ message }) => message));
      const { value } = await this.#link.query(batchService, request, { mode: this.#mode, isBinary: true, signal });
      const answers = decodeAnswers(value);
      checkRequest(value, answers.length > 0);
      return answers;
    },
    settle: (call, answer) => (answer === 'alone' ? this.#askAlone(call) : call.resolve(answer)),
  };

  #askAlone(call: QueryCall): void {
    if (call.isOver) return;
    call.leaveSignal();
    this.#link.query<QueryAnswer>(queryService, call.message, { mode: this.#mode, signal: call.signal }).then(
      ({ value }) => call.resolve(value),
      (error: unknown) => call.reject(error),
    );
  }
}
