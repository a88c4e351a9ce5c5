import type { Client, ConnectOptions } from '@paxakos/client';
import type { QueryCalls, RecipeApis } from '@paxakos/coordination';
import type { ClientRecipe } from '@paxakos/coordination/internal';
import { type AnyLogEntry, flagsFromEnvironment, InvalidError, systemClock, type Transport } from '@paxakos/core';
import { cleanNames } from '@paxakos/core/internal';
import type { LoggerOption } from '@paxakos/logging';
import { ProblemLog } from '@paxakos/logging/internal';
import { checkAnyMember } from '../bus/check-reach.ts';
import { addressPartsOf, connectTransport, isAddress } from '../bus/connect-transport.ts';
import { loadMember } from '../member/load-member.ts';
import { memberCalls } from '../member/member-calls.ts';
import type { MemberDefinition, MemberOption, TypesOf } from '../member/member-definition.ts';
import type { UnseenMaps } from '../member/unseen-maps.ts';
import { withMemberOnClient } from '../member/with-member.ts';
import { warnOfUnusedPackages } from '../packages/newer-packages.ts';
import { loadTracing, type TracingOption } from '../preset/load-monitoring.ts';
import { type DrainOptions, stopOnSignals } from '../preset/stop-on-signals.ts';
import { logClientEvent } from './client-log.ts';

/** The options of `connect`. */
export interface ClientOptions<Values = object, Inputs = object, Jobs = unknown>
  extends Omit<ConnectOptions<Values, Inputs, Jobs>, 'transport'> {
  /** The bus: an address that `connectTransport` accepts, or a transport. */
  readonly transport: string | URL | Transport;
  /**
   * The definition that the members run, or its module. The client gets its types, its codec, its maps, its jobs and its recipes.
   * @defaultValue none
   */
  readonly member?: MemberOption | undefined;
  /**
   * Stops the client on SIGTERM and SIGINT, and then ends the process, like the option of `startNode`.
   * @defaultValue off
   */
  readonly stopOnSignals?: boolean | DrainOptions;
  /**
   * Receives the client's log lines, like the option of `startNode`.
   * @defaultValue warnings and errors go to standard error
   */
  readonly logger?: LoggerOption;
  /**
   * The interval at which an idle client checks on its member, in milliseconds.
   * @defaultValue 3,000
   */
  readonly checkMs?: number;
  /**
   * Creates OpenTelemetry spans, like the option of `startNode`.
   * @defaultValue off
   */
  readonly tracing?: TracingOption;
}

/**
 * A client that is typed with the entries, queries, maps and recipes of the member definition `M`. `Values` and `Inputs` type additional maps,
 * and `Jobs` additional kinds of jobs.
 */
export type MemberClient<M extends MemberDefinition, Values = object, Inputs = object, Jobs = unknown> = Client<
  TypesOf<M>['maps'] & Values,
  TypesOf<M>['entry'],
  TypesOf<M>['mapInputs'] & Inputs,
  TypesOf<M>['jobs'] & Jobs
> &
  QueryCalls<TypesOf<M>['queries']> &
  RecipeApis<TypesOf<M>['recipes']>;

/** Connects a client that is typed by a member definition. With the URL of its module, write `connect<typeof member>`. */
export async function connect<
  M extends MemberDefinition = MemberDefinition,
  Values extends object = UnseenMaps,
  Inputs = object,
  const D extends readonly ClientRecipe[] = readonly [],
  Jobs = unknown,
>(
  options: ClientOptions<Values, Inputs, Jobs> & { readonly member: MemberOption<M>; readonly decorations?: D },
): Promise<MemberClient<M, Values, Inputs, NoInfer<Jobs>> & RecipeApis<D>>;
/**
 * Connects to a cluster as a client. A client has the locks, elections, maps and `append` of a node, but has no storage and does not vote.
 *
 * @returns The client, as soon as a member has answered.
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if an option is unknown or invalid.
 * @throws `TransportError` (`PAXAKOS_TRANSPORT`) if the bus cannot be opened, or if no member is ready within 30 s.
 * @example
 * ```ts
 * await using client = await connect({ transport: 'nats://10.0.0.1:4222?keyFile=bus.key', members: [{ id: 'a' }, { id: 'b' }, { id: 'c' }] });
 * await client.locks.using('report', async (lock) => write(lock.token));
 * ```
 */
export async function connect<
  Values extends object = object,
  E extends AnyLogEntry = AnyLogEntry,
  Inputs = object,
  const D extends readonly ClientRecipe[] = readonly [],
  Jobs = unknown,
>(
  options: ClientOptions<Values, Inputs, Jobs> & { readonly decorations?: D },
): Promise<Client<Values, E, Inputs, NoInfer<Jobs>> & QueryCalls & RecipeApis<D>>;
/** Connects a client. This overload applies if the compiler cannot infer the types of the recipes. */
export async function connect<
  Values extends object = object,
  E extends AnyLogEntry = AnyLogEntry,
  Inputs = object,
  Jobs = unknown,
>(options: ClientOptions<Values, Inputs, Jobs>): Promise<Client<Values, E, Inputs, NoInfer<Jobs>>>;
export async function connect(options: ClientOptions): Promise<object> {
  if (typeof options !== 'object' || options === null)
    throw new InvalidError('options', options, 'pass an object with transport and members to connect()');
  const { transport, stopOnSignals: onSignals, logger, checkMs = 3_000, tracing, member, ...rest } = options;
  if (isAddress(transport) && addressPartsOf(transport).scheme === 'zmq+tcp' && rest.id === undefined) {
    const remedy =
      'members reach a client only if their address lists it; list the client there and pass its id, or use tcp://';
    throw new InvalidError('transport', undefined, remedy, 'is a zmq+tcp address');
  }
  const { clock = systemClock, onEvent } = rest;
  // Validate the logger before anything is opened. The real log is created at the first event, which provides the id of the client.
  new ProblemLog(logger, clock, '');
  if (onEvent !== undefined && typeof onEvent !== 'function')
    throw new InvalidError('onEvent', onEvent, 'pass a function');
  let log: ProblemLog | undefined;
  const start = async (): Promise<Client> => {
    const client = await import('@paxakos/client');
    const traced = await loadTracing(tracing);
    const definition = member === undefined ? undefined : (await loadMember(member)).definition;
    const joined = definition === undefined ? rest : withMemberOnClient(rest, definition);
    const calls = definition && (await memberCalls(definition));
    const { members } = cleanNames(rest);
    const bus = isAddress(transport) ? await connectTransport(transport) : transport;
    if (isAddress(transport)) checkAnyMember(bus, members);
    const connected = await client.connect({
      ...joined,
      ...(calls && { decorations: [...(joined.decorations ?? []), calls.recipe] }),
      checkMs,
      ...(joined.decorations && { flags: rest.flags ?? flagsFromEnvironment(process.env) }),
      onEvent: (event, id) => {
        log ??= new ProblemLog(logger, clock, id);
        logClientEvent(log, event);
        return onEvent?.(event, id);
      },
      transport: bus,
    });
    warnOfUnusedPackages(logger, connected.id);
    calls?.equip(connected);
    traced?.trace(connected);
    return connected;
  };
  return stopOnSignals('connect', onSignals, start);
}
