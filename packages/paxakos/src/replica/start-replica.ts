import { pathToFileURL } from 'node:url';
import { getEnvironmentData } from 'node:worker_threads';
import type { Client, ClientHealth } from '@paxakos/client';
import type { QueryCalls, RecipeApis } from '@paxakos/coordination';
import type { ClientRecipe } from '@paxakos/coordination/internal';
import { type AnyLogEntry, InvalidError } from '@paxakos/core';
import { directoryLocator } from '@paxakos/storage-fs/internal';
import { startOnce } from '../bus/start-once.ts';
import { loadMember } from '../member/load-member.ts';
import type { MemberDefinition, MemberOption, TypesOf } from '../member/member-definition.ts';
import type { UnseenMaps } from '../member/unseen-maps.ts';
import { stopOnSignals } from '../preset/stop-on-signals.ts';
import type { ReplicaHost } from './folder/host-watch.ts';
import { directoryOf, type ReplicaOptions, replicaParts } from './replica-options.ts';
import type { ReplicaRun } from './replica-run.ts';
import { refuseSeparateCluster } from './separate-clusters.ts';

/** The condition of a replica. `members` lists only the member of this machine. */
export interface ReplicaHealth extends ClientHealth {
  readonly isHost: boolean;
  /** False with `canHost: false`, or if this process could not continue the log. In the second case, `details` has the problem `'unfit'`. */
  readonly canHost?: boolean;
  /** The process that holds the directory, even if it is paused; `undefined` between two hosts. */
  readonly host: ReplicaHost | undefined;
}

/** The result of `startReplica`. `stop` also hands the member over to another process. */
export interface Replica<Values = object, Inputs = object, E extends AnyLogEntry = AnyLogEntry, Jobs = unknown>
  extends Client<Values, E, Inputs, Jobs> {
  /** True while this process hosts the member of its machine. This is not a leader election: each machine has its own host. */
  readonly isHost: boolean;
  /** `url` is the address of the status page, if the host has the option `admin`. */
  readonly admin: { readonly url: string | undefined };
  /**
   * Resolves to the condition of this process and its cluster, also during an outage.
   *
   * @example
   * ```ts
   * const { isHealthy, problems } = await replica.health();
   * ```
   */
  health(options?: Parameters<Client['health']>[0]): Promise<ReplicaHealth>;
}

/**
 * A replica that is typed with the entries, queries, maps and recipes of the member definition `M`. `Values` and `Inputs` type additional maps,
 * and `Jobs` additional kinds of jobs.
 */
export type MemberReplica<M extends MemberDefinition, Values = object, Inputs = object, Jobs = unknown> = Replica<
  TypesOf<M>['maps'] & Values,
  TypesOf<M>['mapInputs'] & Inputs,
  TypesOf<M>['entry'],
  TypesOf<M>['jobs'] & Jobs
> &
  QueryCalls<TypesOf<M>['queries']> &
  RecipeApis<TypesOf<M>['recipes']>;

/**
 * Starts a replica whose member runs a module. A URL carries no types, so pass `<typeof member>` to type-check entries and queries.
 *
 * @example
 * ```ts
 * import type { member } from './bank.js';
 * const replica = await startReplica<typeof member>({ storage: 'data', member: new URL('./bank.js', import.meta.url) });
 * ```
 */
export async function startReplica<
  M extends MemberDefinition = MemberDefinition,
  Values extends object = UnseenMaps,
  Inputs = object,
  const D extends readonly ClientRecipe[] = readonly [],
  Jobs = unknown,
>(
  options: ReplicaOptions<Values, Inputs, Jobs> & { readonly member: MemberOption<M>; readonly decorations?: D },
): Promise<MemberReplica<M, Values, Inputs, NoInfer<Jobs>> & RecipeApis<D>>;
/**
 * Starts one of several identical processes. The processes that share a directory share one member: each is a client of that member, and
 * one of them also hosts it, in a worker thread. If the host ends, another process takes over. Separate directories are separate clusters,
 * unless `id`, `members` and `transport` connect them.
 *
 * If the member fails later, the replica gets the status `'failed'`, emits `failure`, and rejects its calls with that error.
 *
 * @returns The replica, as soon as the member serves it. In a new cluster, that is once all founders have started.
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if an option is unknown or invalid, and the other errors of `startNode`.
 * @throws `TransportError` (`PAXAKOS_TRANSPORT`) if the host does not answer within 30 s. The message names that process.
 * @example
 * ```ts
 * const replica = await startReplica({ storage: 'data', schedules: true });
 * await replica.schedules.run('report', '0 3 * * *', writeReport);
 * ```
 */
export async function startReplica<
  Values extends object = object,
  Inputs = object,
  const D extends readonly ClientRecipe[] = readonly [],
  Jobs = unknown,
>(
  options: ReplicaOptions<Values, Inputs, Jobs> & { readonly decorations?: D },
): Promise<Replica<Values, Inputs, AnyLogEntry, NoInfer<Jobs>> & QueryCalls & RecipeApis<D>>;
/** Starts a replica. This overload applies if the compiler cannot infer the types of the recipes. */
export async function startReplica<Values extends object = object, Inputs = object, Jobs = unknown>(
  options: ReplicaOptions<Values, Inputs, Jobs>,
): Promise<Replica<Values, Inputs, AnyLogEntry, NoInfer<Jobs>>>;
export async function startReplica(options: ReplicaOptions): Promise<object> {
  if (typeof options !== 'object' || options === null)
    throw new InvalidError('options', options, 'pass an object with storage to startReplica()');
  // Refuse a call from the member's thread, which means that the member module itself starts a replica. That replica would load the module on
  // another thread, and so on without end.
  if (getEnvironmentData('paxakos.hasMemberModule') === true)
    throw new InvalidError('member', undefined, 'keep that call out of the module and its imports', 'starts a replica');
  const { locate } = directoryLocator(directoryOf(options));
  return await stopOnSignals('startReplica', options.stopOnSignals, async (signalled) => {
    const member = options.member === undefined ? undefined : await loadMember(options.member);
    const parts = replicaParts(options, member);
    // Loaded on demand, so that a program without replicas imports paxakos sooner.
    const [{ directory, trouble }, loaded] = await Promise.all([locate(), import('./replica-run.ts')]);
    if (parts.canHost && options.members === undefined) refuseSeparateCluster(directory, parts.member.id);
    const transport = parts.canHost ? (options.transport ?? member?.definition.transport) : undefined;
    return await startOnce({ ...parts.member, transport, storage: pathToFileURL(directory) }, async () => {
      const run = new loaded.ReplicaRun({ ...parts, directory });
      if (trouble !== undefined) run.log.always('warn', trouble.reason, { code: trouble.type });
      return replicaOf(await run.start([options.signal, signalled]), run);
    });
  });
}

function replicaOf(client: Client, run: ReplicaRun): Replica {
  const { watch } = run;
  const [stopClient, healthOfClient] = [client.stop.bind(client), client.health.bind(client)];
  let stopped: Promise<void> | undefined;
  const stopBoth = async (): Promise<void> => {
    run.isStopping = true;
    try {
      await stopClient();
    } finally {
      await run.close();
    }
  };
  const stop = (): Promise<void> => {
    stopped ??= stopBoth();
    return stopped;
  };
  const health: Replica['health'] = async (options) => {
    const [found] = await Promise.all([healthOfClient(options), watch.refresh()]);
    const details = [...found.details, ...run.problems];
    const problems = details.map(({ message }) => message);
    return { ...found, details, problems, canHost: run.canHost, isHost: run.isHost, host: watch.host };
  };
  const admin = {
    get url() {
      return watch.notice?.adminUrl;
    },
  };
  Object.defineProperty(client, 'isHost', { enumerable: true, get: () => run.isHost });
  return Object.assign(client, { admin, health, stop, [Symbol.asyncDispose]: stop }) as Replica;
}
