import {
  type Decoration,
  type DecorationProblem,
  optional,
  type StateFactory,
  showText,
} from '@paxakos/core/contracts';
import { defineInternalDecoration, type InternalHost } from '@paxakos/core/internal';
import { type ClientService, type ClientServices, type ClientsNeeds, LocalLink } from '@paxakos/link';
import { checkRequest } from '@paxakos/link/internal';
import { disabledWatch } from '../shared/disabled-watch.ts';
import { CombinedState, type OwnState } from '../state/combined/combined-state.ts';
import { versionedIn } from '../state/combined/versioned-state.ts';
import { batchService } from './batches/batch-messages.ts';
import { batchesOf, type QuerySteps } from './batches/serve-batches.ts';
import type { MemberVersion } from './member-version.ts';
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
  return versionedQueries([{ state: factory, queries: functions }], true, () => undefined);
}

type Queried = Pick<MemberVersion, 'state' | 'queries'>;
type Queries = ReadonlyMap<string, OwnQuery>;
type StartupWait = () => Promise<void> | undefined;

/**
 * Like `ownQueries`, but uses the queries of the version in force. Queries wait while `startupWait` returns a promise. `mayCopy` lets a query first
 * run on a copy of the state, to detect whether it changes the state.
 */
export function versionedQueries<Q>(
  versions: readonly Queried[],
  mayCopy: boolean,
  startupWait: StartupWait,
): Decoration<'ownQueries', QueryCalls<Q>, ClientsNeeds> {
  return defineInternalDecoration()({
    name: 'ownQueries',
    needs: { clients: optional<ClientServices>() },
    inert: { watch: disabledWatch('ownQueries') },
    install(host): QueryCalls<Q> {
      const { codec, clock } = host;
      const byVersion = new Map<unknown, Queries>();
      for (const version of versions) {
        const queries = new Map<string, OwnQuery>();
        for (const [name, read] of Object.entries(version.queries)) {
          const trial = new MutationTrial(version.state, mayCopy, codec, clock);
          const onForgotten = (): void => {
            host.problems.add(incompleteProblem);
            host.reportTrouble({ type: 'warning', reason: forgottenText(name) });
          };
          queries.set(name, new OwnQuery(read, codec, trial, onForgotten));
        }
        byVersion.set(version, queries);
      }
      const queriesOf = (state: unknown): Queries =>
        byVersion.get(versionedIn(state)?.inForce ?? versions[0]) as Queries;
      const link = LocalLink.of(host);
      const steps = stepsOf(host, queriesOf, startupWait);
      link.serve(queryService, serviceOf(steps, new WatchSweeper(host)), host.uses.clients);
      link.serve(batchService, batchesOf(steps, clock), host.uses.clients);
      return queryCalls(link, Object.keys(versions.at(-1)?.queries ?? {}), true) as QueryCalls<Q>;
    },
  });
}

const incompleteProblem = (): DecorationProblem => ({
  code: 'stateIncomplete',
  message:
    'freeze or thaw forgets a part of the state, so a query, which the log of the member names, has another result after a restart',
  remedy: 'let freeze return all that the handlers change, and let thaw restore it',
  isTolerated: true,
});

const forgottenText = (query: string): string =>
  `freeze or thaw forgets a part of the state: the query ${showText(query)} has another result after a restart. Let freeze return all that the handlers change, and let thaw restore it`;

function stepsOf(host: InternalHost, queriesOf: (state: unknown) => Queries, startupWait: StartupWait): QuerySteps {
  // If a query has mutated the state, a restored copy replaces it. This maps the old object to that copy, because the queries of a batch share one
  // read, so the later ones still receive the old object.
  const successors = new WeakMap<object, OwnState>();
  const ownOf = (state: unknown): OwnState =>
    (state instanceof CombinedState ? state.own : (successors.get(state as object) ?? state)) as OwnState;
  const replace = (state: unknown, restored: OwnState): void => {
    const holder = state instanceof CombinedState ? state : versionedIn(state);
    successors.set(state as object, restored);
    if (holder === undefined) host.replaceState(restored);
    else holder.replace(restored);
  };
  return {
    async demand({ name, argument }, caller) {
      const decoded = argument && { argument: host.codec.decode(argument.slice()) };
      await caller.demand([{ operation: 'query', name, ...decoded }]);
    },
    isReady: (wait) => wait === undefined || startupWait()?.then(() => wait.wake()) === undefined,
    run: ({ name, argument }, state) =>
      queriesOf(state)
        .get(name)
        ?.answer(ownOf(state), argument, (restored) => replace(state, restored)) ?? {
        type: 'unknown',
        known: [...queriesOf(state).keys()].slice(0, listedMax),
      },
  };
}

/** The service for watches, and for a query that comes alone. */
function serviceOf(steps: QuerySteps, sweeper: WatchSweeper): ClientService {
  return {
    // No entry wakes a watch directly. `WatchSweeper` reruns the queries after changes, and wakes the watches whose results differ.
    isAffectedBy: () => false,
    authorize: async (request, caller) => steps.demand(checked(request), caller).then(() => request),
    prepare(request, wait) {
      const query = checked(request);
      const { name, argument, last } = query;
      const run = (state: unknown): QueryAnswer => steps.run(query, state);
      if (wait === undefined || last === undefined) return (state) => (steps.isReady(wait) ? run(state) : undefined);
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
