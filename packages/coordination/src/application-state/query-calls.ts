import { AppendError, InvalidError, isPaxakosError, showText } from '@paxakos/core/contracts';
import { decodeWith, OpenCalls } from '@paxakos/core/internal';
import { checkNames } from '@paxakos/core/plugin-kit';
import { QueryError } from '@paxakos/errors';
import type { ClusterLink } from '@paxakos/link';
import { lacksService } from '@paxakos/link/internal';
import { endOfCall } from '../shared/end-of-call.ts';
import { followRemote } from '../shared/follow-remote.ts';
import { digestOf } from '../state/combined/bytes-digest.ts';
import { QueryFetcher } from './batches/query-fetcher.ts';
import type { QueryCalls, RunQueryOptions, WatchQueryOptions } from './query-api.ts';
import {
  argumentBytesMax,
  encodeForQuery,
  nameLengthMax,
  type QueryAnswer,
  type QueryMessage,
  queryService,
} from './query-messages.ts';
import { untilReloaded } from './until-reloaded.ts';

const isLacking = (error: unknown): boolean => isPaxakosError(error, 'PAXAKOS_INVALID') && error.option === 'query';

/**
 * Returns `query` and `watch` for a member or a client. `expected` names the queries of the caller's own member definition. If a member
 * lacks one of these, a reload is probably under way, and the call waits. Applications do not need this function.
 */
export function queryCalls(link: ClusterLink, expected: readonly string[], isMember = false): QueryCalls {
  const decoded = (value: Uint8Array | undefined): unknown => value && decodeWith(link.codec, value);
  const fetchers = {
    linearizable: new QueryFetcher(link, 'linearizable', isMember),
    stale: new QueryFetcher(link, 'stale', isMember),
  };
  const query = async (name: string, argument?: unknown, options: RunQueryOptions = {}): Promise<unknown> => {
    const signal = signalIn('query', options, ['consistency']);
    const { consistency: mode = 'linearizable' } = options;
    if (mode !== 'linearizable' && mode !== 'stale')
      throw new InvalidError('query.consistency', mode, "pass 'linearizable' or 'stale'");
    const message = messageOf(link, name, argument);
    const isTooOld = (error: unknown): boolean => isLacking(error) && expected.includes(name);
    const ask = (): Promise<Uint8Array | undefined> => resultOf(name, fetchers[mode].ask(message, signal));
    return decoded(await untilReloaded(link, ask, { isTooOld, signal }));
  };
  const watch = (name: string, argument?: unknown, options: WatchQueryOptions = {}): AsyncIterableIterator<unknown> => {
    const given = signalIn('watch', options, []);
    let message = messageOf(link, name, argument);
    // A watch that has had a result keeps waiting if an older process, which lacks the query, takes over.
    const isTooOld = (error: unknown): boolean =>
      isLacking(error) && (message.last !== undefined || expected.includes(name));
    const next = async (signal: AbortSignal): Promise<readonly unknown[]> => {
      const asked = { mode: 'waiting', isShared: true, isLinearizable: message.last === undefined, signal } as const;
      const ask = async (): Promise<QueryAnswer> => (await link.query<QueryAnswer>(queryService, message, asked)).value;
      const value = await untilReloaded(link, () => resultOf(name, ask()), { isTooOld, signal, isPatient: true });
      message = { ...message, last: digestOf(value) };
      return [decoded(value)];
    };
    return followRemote(next, [given, endOfCall(link)]);
  };
  return new OpenCalls({ query: { callBytesMax: argumentBytesMax } }).limit('', { query, watch }, ['query']);
}

function signalIn(call: string, options: WatchQueryOptions, others: readonly string[]): AbortSignal | undefined {
  if (typeof options !== 'object' || options === null)
    throw new InvalidError(`${call}: options`, options, 'a query takes one argument; pass several values in an object');
  checkNames(call, options, ['signal', ...others]);
  const { signal } = options;
  if (signal === undefined || typeof signal?.aborted === 'boolean') return signal;
  throw new InvalidError(`${call}.signal`, signal, 'pass an AbortSignal');
}

function messageOf({ codec }: ClusterLink, name: string, given: unknown): QueryMessage {
  if (typeof name !== 'string' || name === '' || name.length > nameLengthMax)
    throw new InvalidError('query: name', name, 'pass the name of one of the queries in defineMember()');
  if (given === undefined) return { name };
  const argument = encodeForQuery(codec, given, argumentBytesMax);
  if (argument !== undefined) return { name, argument };
  throw new InvalidError(
    'query: argument',
    undefined,
    'it can be up to 63 KiB of bytes or of JSON',
    'has too many bytes',
  );
}

async function resultOf(name: string, asking: Promise<QueryAnswer>): Promise<Uint8Array | undefined> {
  const lacking = (remedy: string): InvalidError =>
    new InvalidError('query', name, remedy, `${showText(name)} does not exist on the member`);
  const answer = await asking.catch((cause: unknown) => {
    // The request is well-formed, so an error that calls it invalid means that the member has no query service at all.
    if (!lacksService(cause)) throw cause;
    const remedy = 'it has no queries; pass the option member to each node, and to each replica that can host';
    throw Object.assign(lacking(remedy), { cause });
  });
  if (answer.type === 'result') return answer.value;
  if (answer.type === 'unknown')
    throw lacking(
      `correct the name, or reload the member's process; its queries are: ${answer.known.join(', ') || 'none'}`,
    );
  const { reason, problem, cause } = answer;
  if (reason === 'limit') throw new AppendError('PAXAKOS_OVERLOADED', 'none', `the query ${showText(name)} ${problem}`);
  throw new QueryError(name, reason, problem, cause && { cause: Object.assign(new Error(cause.message), cause) });
}
