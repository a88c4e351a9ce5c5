import {
  type Decoration,
  type DecorationHost,
  defineDecoration,
  optional,
  type StateFactory,
} from '@paxakos/core/contracts';
import { type ClientService, type ClientServices, type ClientsNeeds, checkRequest, MemberLink } from '@paxakos/link';
import { disabledWatch } from '../shared/disabled-watch.ts';
import { CombinedState, type OwnState } from '../state/combined-state.ts';
import { MutationTrial } from './mutation-trial.ts';
import { OwnQuery } from './own-query.ts';
import type { QueryCalls, QueryFunctions } from './query-api.ts';
import { queryCalls } from './query-calls.ts';
import {
  argumentBytesMax,
  nameLengthMax,
  type QueryAnswer,
  type QueryMessage,
  queryService,
} from './query-messages.ts';
import { WatchSweeper } from './watch-sweeper.ts';

/** The number of names that the refusal of an unknown query lists. */
const listedMax = 20;

/**
 * Creates the decoration that runs queries on the application's own state, which `factory` creates, for the member and its clients.
 * Applications use `defineMember`.
 */
export function ownQueries<S extends OwnState, Q extends QueryFunctions<S>>(
  factory: StateFactory<S, never>,
  functions: Q,
): Decoration<'ownQueries', QueryCalls<Q>, ClientsNeeds> {
  return defineDecoration()({
    name: 'ownQueries',
    needs: { clients: optional<ClientServices>() },
    inert: { watch: disabledWatch('ownQueries') },
    install(host): QueryCalls<Q> {
      const { codec, clock } = host;
      const queries = new Map<string, OwnQuery>();
      for (const [name, read] of Object.entries(functions))
        queries.set(name, new OwnQuery(read, codec, new MutationTrial(factory, codec, clock)));
      const link = MemberLink.of(host);
      link.serve(queryService, serviceOf(host, queries), host.uses.clients);
      return queryCalls(link, []) as QueryCalls<Q>;
    },
  });
}

function serviceOf(host: DecorationHost, queries: ReadonlyMap<string, OwnQuery>): ClientService {
  const sweeper = new WatchSweeper(host);
  return {
    // The sweeper wakes the watches.
    isAffectedBy: () => false,
    async authorize(request, caller) {
      const { name, argument } = checked(request);
      const decoded = argument && { argument: host.codec.decode(argument.slice()) };
      await caller.demand([{ operation: 'query', name, ...decoded }]);
      return request;
    },
    prepare(request, wait) {
      const { name, argument, last } = checked(request);
      const query = queries.get(name);
      const run = (state: unknown): QueryAnswer =>
        query?.answer((state instanceof CombinedState ? state.own : state) as OwnState, argument) ?? {
          type: 'unknown',
          known: [...queries.keys()].slice(0, listedMax),
        };
      if (query === undefined || last === undefined || wait === undefined) return run;
      return sweeper.lookFor(JSON.stringify([name, argument?.join()]), run, last, wait);
    },
  };
}

function checked(request: unknown): QueryMessage {
  const { name, argument, last } = Object(request) as Readonly<Record<string, unknown>>;
  const isArgument = argument === undefined || (argument instanceof Uint8Array && argument.length <= argumentBytesMax);
  const isName = typeof name === 'string' && name.length <= nameLengthMax;
  checkRequest(request, isName && isArgument && (last === undefined || typeof last === 'string'));
  return request as QueryMessage;
}
