/// <reference lib="esnext.disposable" preserve="true" />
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
import { UnheardEvents } from '@paxakos/core/internal';
import { checkedMs, checkNames, whenAborted } from '@paxakos/core/plugin-kit';
import type { ClusterLink } from '../contracts/cluster-link.ts';
import { type ClientAppendOptions, checkAppendOptions, checkedSignal } from './append-options.ts';
import { type ClientEvent, ClientEvents, type ClientStatus } from './client-events.ts';
import { ClusterConnection } from './cluster-connection.ts';
import { type ClientHealth, ClusterMonitor } from './cluster-monitor.ts';
import { type CheckedConnectOptions, checkedConnectOptions, type LinkOptions } from './connect-options.ts';
import { MemberBus } from './member-bus.ts';

/** A client with only the basic calls, without features such as locks and maps. `E` is the type of the entries. */
export interface LinkedClient<E extends AnyLogEntry = AnyLogEntry> {
  readonly id: NodeId;
  readonly clusterId: ClusterId;
  /** The member that the client uses at the moment. */
  readonly member: NodeId;
  readonly status: ClientStatus;

  /**
   * Appends an entry to the log. The entry takes effect at most once, even if members fail meanwhile. Resolves once a member has applied it,
   * so `applied()` does not wait. If two appends of this client both take effect, the earlier call comes first, unless one has `ordered: false`.
   *
   * @throws `NoQuorumError` (`PAXAKOS_NO_QUORUM`) if no member completes the append within 30 s, and the other errors of `node.append`.
   * @example
   * ```ts
   * const commit = await replica.append({ id: crypto.randomUUID(), type: 'pay', to: 'ada', cents: 5 });
   * const outcome = await commit.applied();
   * ```
   */
  append<const A extends E>(
    entry: A,
    options?: ClientAppendOptions,
  ): Promise<Commit<OutcomeOf<Extract<E, { readonly type: A['type'] }>>>>;
  /**
   * Ends all watches, hands over all locks and terms, and closes the bus. Calls that are still open reject with `PAXAKOS_SHUT_DOWN` or
   * `PAXAKOS_STOPPED`. Further calls return the same promise.
   *
   * @example
   * ```ts
   * await replica.stop();
   * ```
   */
  stop(): Promise<void>;
  [Symbol.asyncDispose](): Promise<void>;
  /**
   * Asks the members whether they are running, and resolves to the condition of the client and its cluster. Works in every status. Waits
   * for at most `waitMs` milliseconds, by default 1,000, or twice the time of a call on a slow cluster.
   */
  health(options?: { readonly waitMs?: number; readonly signal?: AbortSignal }): Promise<ClientHealth>;
  /**
   * Calls `listener` for each event of the given type. If the listener throws, the client emits a `hookError` event.
   *
   * @returns A function that removes the listener.
   * @example
   * ```ts
   * const unlisten = replica.on('statusChange', ({ to }) => console.log(to));
   * ```
   */
  on<Type extends ClientEvent['type']>(
    type: Type,
    listener: (event: EventOfType<ClientEvent, Type>) => void,
  ): () => void;
}

/** The features of a client. */
export interface ClientFeatures<Apis> {
  /** The APIs of the features, such as `locks`. Each becomes a property of the client. */
  readonly apis: Apis;
  /** Called when the client stops, while its calls still work. Must not reject. */
  handOver(this: void): Promise<void>;
}

/**
 * Connects a client. `equip` gets the connection, and returns the features to add, such as locks. Applications use `connect`, which lists the errors.
 */
export async function connectLink<Apis extends object, E extends AnyLogEntry = AnyLogEntry>(
  options: LinkOptions,
  equip: (link: ClusterLink) => ClientFeatures<Apis>,
): Promise<LinkedClient<E> & Apis> {
  const checked = checkedConnectOptions(options);
  const { id, onEvent } = checked;
  const events = new ClientEvents(onEvent && ((event) => onEvent(event, id)), new UnheardEvents(checked.clock, id));
  const bus = new MemberBus(checked, events);
  const monitor = new ClusterMonitor(checked, bus, events);
  const stopping = new AbortController();
  const connection = new ClusterConnection(checked, bus, monitor, events, stopping.signal);
  let features: ClientFeatures<Apis>;
  try {
    features = equip(connection);
    await open(bus, monitor, checked);
  } catch (error) {
    // A feature may already have started timers or calls, which must end.
    monitor.stop();
    stopping.abort();
    connection.close();
    throw error;
  }
  const append = connection.createOrderedAppender();
  let stopped: Promise<void> | undefined;
  const stop = (): Promise<void> => {
    // Deferred, because the listeners of aborted signals may call `stop` again.
    stopped ??= Promise.resolve().then(async () => {
      monitor.stop();
      stopping.abort();
      await features.handOver();
      connection.close();
      await bus.close();
    });
    return stopped;
  };
  const client: LinkedClient<E> = {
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
    async append(entry, appendOptions = {}) {
      checkAppendOptions(appendOptions);
      return (await append(entry, appendOptions)) as Commit<never>;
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
  return Object.assign(client, features.apis);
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
