/// <reference lib="esnext.disposable" preserve="true" />
import type { ClusterMaps, Elections, FakeableMaps, Locks, ManagedLocks, Presence } from '@paxakos/coordination';
import {
  AbortedError,
  type AnyLogEntry,
  type ClusterId,
  type Commit,
  type EventOfType,
  InvalidError,
  type NodeId,
  type OutcomeOf,
} from '@paxakos/core/contracts';
import { checkedMs, checkNames, whenAborted } from '@paxakos/core/plugin-kit';
import type { Schedules } from '@paxakos/schedules';
import { type ClientEvent, ClientEvents, type ClientStatus } from './client-events.ts';
import { ClusterConnection } from './cluster-connection.ts';
import { type ClientHealth, ClusterMonitor } from './cluster-monitor.ts';
import { type CheckedConnectOptions, type ConnectOptions, checkedConnectOptions } from './connect-options.ts';
import { loadSchedules } from './load-schedules.ts';
import { MemberBus } from './member-bus.ts';

/** A process that uses a cluster without being a member. `Values` contains the types of its maps, and `E` is the type of the entries. */
export interface Client<Values = object, E extends AnyLogEntry = AnyLogEntry, Inputs = object> {
  readonly id: NodeId;
  readonly clusterId: ClusterId;
  /** The member that the client uses at the moment. */
  readonly member: NodeId;
  /** The same API as `node.locks`. The members must have locks switched on. */
  readonly locks: Locks;
  /** The same API as `node.elections`. The members must have locks switched on. */
  readonly elections: Elections;
  /** The same API as `node.maps`. The members must have maps switched on. */
  readonly maps: FakeableMaps<Values, Inputs>;
  /**
   * Appends an entry to the log. The entry takes effect at most once, even if members fail meanwhile. Resolves once a member has applied it,
   * so `applied()` does not wait.
   *
   * @throws `NoQuorumError` (`PAXAKOS_NO_QUORUM`) if no member completes the append within 30 s, and the other errors of `node.append`.
   */
  append<const A extends E>(
    entry: A,
    options?: { readonly signal?: AbortSignal },
  ): Promise<Commit<OutcomeOf<Extract<E, { readonly type: A['type'] }>>>>;
  /**
   * Ends all watches, hands over all locks and terms, and closes the bus. Calls that are still open reject with `PAXAKOS_SHUT_DOWN` or
   * `PAXAKOS_STOPPED`. Further calls return the same promise.
   */
  stop(): Promise<void>;
  [Symbol.asyncDispose](): Promise<void>;
}

/** The result of `connect`. */
export interface ConnectedClient<Values = object, E extends AnyLogEntry = AnyLogEntry, Inputs = object>
  extends Client<Values, E, Inputs> {
  readonly locks: ManagedLocks;
  readonly maps: ClusterMaps<Values, Inputs>;
  /** The same API as `node.presence`. The members must have presence switched on. */
  readonly presence: Presence;
  readonly status: ClientStatus;
  /** The same API as `node.schedules`. Its calls fail unless the option `schedules` is on. */
  readonly schedules: Schedules;
  /**
   * Asks the members whether they are running, and resolves to the condition of the client and its cluster. Works in every status. Waits
   * for at most `waitMs` milliseconds, by default 1,000, or twice the time of a call on a slow cluster.
   */
  health(options?: { readonly waitMs?: number; readonly signal?: AbortSignal }): Promise<ClientHealth>;
  /**
   * Calls `listener` for each event of the given type. If the listener throws, the client emits a `hookError` event.
   *
   * @returns A function that removes the listener.
   */
  on<Type extends ClientEvent['type']>(
    type: Type,
    listener: (event: EventOfType<ClientEvent, Type>) => void,
  ): () => void;
}

/**
 * Connects to a cluster as a client. A client has no state and no storage, and does not vote. The members need the `clients` decoration.
 *
 * @returns The client, as soon as a member has answered.
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if an option is unknown or invalid.
 * @throws `TransportError` (`PAXAKOS_TRANSPORT`) if the bus cannot be opened, or if no member is ready within 30 s.
 * @throws `IdentityError` (`PAXAKOS_OCCUPIED`) if a running client has the same id, and `AbortedError` (`PAXAKOS_ABORTED`) if `signal` is
 * aborted.
 * @example
 * ```ts
 * await using client = await connect({ transport, members: [{ id: 'a' }, { id: 'b' }, { id: 'c' }] });
 * await client.locks.using('report', async (lock) => write(lock.token));
 * ```
 */
export async function connect<Values extends object = object, E extends AnyLogEntry = AnyLogEntry, Inputs = object>(
  options: ConnectOptions<Values, Inputs>,
): Promise<ConnectedClient<Values, E, Inputs>> {
  const checked = checkedConnectOptions(options as ConnectOptions);
  const { id, onEvent } = checked;
  // Loaded on demand, because a member without locks and maps needs only the decoration from this package.
  const { clientCoordination } = await import('@paxakos/coordination');
  const schedulesOf = await loadSchedules(checked.schedules);
  const events = new ClientEvents(onEvent && ((event) => onEvent(event, id)));
  const bus = new MemberBus(checked, events);
  const monitor = new ClusterMonitor(checked, bus, events);
  const stopping = new AbortController();
  const connection = new ClusterConnection(checked, bus, monitor, events, stopping.signal);
  const { locks, elections, maps, presence, handOver } = clientCoordination(connection, checked.locks, checked.maps);
  await open(bus, monitor, checked);
  const append = connection.createAppender();
  let stopped: Promise<void> | undefined;
  const stop = (): Promise<void> => {
    // Deferred, because the listeners of aborted signals may call `stop` again.
    stopped ??= Promise.resolve().then(async () => {
      monitor.stop();
      stopping.abort();
      await handOver();
      connection.close();
      await bus.close();
    });
    return stopped;
  };
  return {
    id,
    get clusterId() {
      return bus.clusterId as ClusterId;
    },
    get member() {
      return bus.choice.current?.id as NodeId;
    },
    get status() {
      return monitor.status;
    },
    locks,
    elections,
    presence,
    maps: maps as ClusterMaps<Values, Inputs>,
    schedules: schedulesOf(connection, locks, maps),
    async append(entry, appendOptions = {}) {
      checkNames('append', appendOptions, ['signal']);
      return (await append(entry, checkedSignal(appendOptions.signal))) as Commit<never>;
    },
    async health(healthOptions = {}) {
      checkNames('health', healthOptions, ['waitMs', 'signal']);
      const { waitMs, signal } = healthOptions;
      return monitor.health(
        waitMs === undefined ? undefined : checkedMs('health.waitMs', waitMs),
        checkedSignal(signal),
      );
    },
    on: (type, listener) => events.on(type, listener),
    stop,
    [Symbol.asyncDispose]: stop,
  };
}

/** Opens the bus, and waits for a member. Leaves nothing open if that fails. */
async function open(bus: MemberBus, monitor: ClusterMonitor, { id, signal }: CheckedConnectOptions): Promise<void> {
  const unwatch = whenAborted(signal, () => void bus.close().catch(() => {}));
  try {
    if (!signal?.aborted) await bus.open();
    await monitor.connect(signal);
    if (bus.choice.ids.includes(id)) throw new InvalidError('id', id, 'pass an id that no member has');
  } catch (error) {
    monitor.stop();
    await bus.close().catch(() => {});
    throw signal?.aborted ? new AbortedError('none', signal.reason, undefined, 'a member') : error;
  } finally {
    unwatch();
  }
}

function checkedSignal(signal: AbortSignal | undefined): AbortSignal | undefined {
  if (signal === undefined || signal instanceof AbortSignal) return signal;
  throw new InvalidError('signal', signal, 'pass an AbortSignal');
}
