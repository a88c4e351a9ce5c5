/// <reference lib="esnext.disposable" preserve="true" />

import { randomUUID } from 'node:crypto';
import { setImmediate as nextTurn } from 'node:timers/promises';
import {
  type NodeId,
  type NodeInfo,
  type OwnNode,
  type Transport,
  TransportError,
  type TransportTrouble,
} from '@paxakos/core/contracts';
import { MemberFinder } from '@paxakos/core/internal';
import { ReceiverGroups, receiverListBytesMax, TroubleReporter } from '@paxakos/core/plugin-kit';
import { BrokerTopics } from '@paxakos/settings/internal';
import type { BusConnection } from './bus-connection.ts';
import { checkProtection } from './check-protection.ts';
import { connectToServer, discardSocket } from './connect-to-server.ts';
import { ConnectionMonitor } from './connection-monitor.ts';
import { type NatsTransportOptions, type ResolvedNatsOptions, resolveOptions } from './nats-transport-options.ts';
import { OpenLimit } from './open-limit.ts';
import { roundTrip } from './round-trip.ts';
import { SendWindow } from './send-window.ts';
import { Subscriptions } from './subscriptions.ts';

/** A transport over NATS. */
export interface NatsTransport extends Transport, AsyncDisposable {}

/**
 * Creates a transport over a NATS server, or over a cluster of servers. Each node has its own subject. If a node sends much to
 * the same receivers, it publishes each frame once, on a subject that only they subscribe to.
 *
 * Frames that are sent while there is no connection are dropped and reported. They are never queued. If `open` cannot connect, it
 * rejects with a `TransportError` (`PAXAKOS_TRANSPORT`). The message names the cause and the remedy. If it would use a server beyond loopback
 * without a login, a client certificate or `insecure`, it rejects with an `InvalidError`, unless `authenticated` wraps the transport.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if an option is invalid. The message names the option.
 * @example
 * ```ts
 * const transport = natsTransport({ servers: 'nats://10.0.0.1:4222', user: 'orders', pass });
 * ```
 */
export function natsTransport(options: NatsTransportOptions = {}): NatsTransport {
  return new Nats(resolveOptions(options));
}

/** The oldest supported server version. */
const serverVersionMin = [2, 2] as const;

/**
 * The delay before retrying a refused subscription to a group or control subject, in milliseconds. These subjects only serve to send one frame to
 * several nodes at once, so the transport works without them.
 */
const groupsRetryMs = 60_000;

class Nats implements NatsTransport {
  readonly #options: ResolvedNatsOptions;
  readonly #trouble = new TroubleReporter();
  readonly #aborting = new AbortController();
  #bus: BusConnection | undefined;
  #monitor: ConnectionMonitor | undefined;
  #sendWindow: SendWindow | undefined;
  #self: NodeInfo | undefined;
  #subjects: BrokerTopics | undefined;
  #groups: ReceiverGroups | undefined;
  #finder: MemberFinder | undefined;
  #subscriptions: Subscriptions | undefined;
  #payloadBytesMax = 1_048_576;
  #opening: Promise<void> | undefined;
  #closing: Promise<void> | undefined;

  constructor(options: ResolvedNatsOptions) {
    this.#options = options;
  }

  unopened(): Transport {
    return new Nats(this.#options);
  }

  get busName(): string | undefined {
    const { client, connection, prefix } = this.#options;
    return connection === undefined
      ? JSON.stringify(['nats', client.servers, client.port, client.user, prefix])
      : undefined;
  }

  watchMembers(onFound: (id: NodeId) => boolean): (() => void) | undefined {
    return this.#finder?.watch(onFound);
  }

  get frameBytesMax(): number {
    // While the client reconnects, `info` can be undefined. The last known limit then remains valid.
    this.#payloadBytesMax = this.#bus?.info?.max_payload ?? this.#payloadBytesMax;
    return Math.min(this.#options.frameBytesMax, Math.max(0, this.#payloadBytesMax - receiverListBytesMax));
  }

  onTrouble(listener: (trouble: TransportTrouble) => void): void {
    this.#trouble.listener = listener;
  }

  checkProtection(): Promise<void> {
    return checkProtection(this.#options);
  }

  open(self: OwnNode, deliver: (frame: Uint8Array) => void, cluster: string): Promise<void> {
    if (this.#opening !== undefined || this.#closing !== undefined) {
      return Promise.reject(new TransportError('this transport has already been opened or closed: create a new one'));
    }
    this.#opening = this.#open(self, deliver, cluster).catch(async (error: unknown) => {
      await this.#release();
      throw error;
    });
    return this.#opening;
  }

  send(receivers: readonly NodeInfo[], frame: Uint8Array): void {
    if (this.#sendWindow === undefined || this.#closing !== undefined) return;
    const ids = this.#othersAmong(receivers);
    const [first] = ids;
    if (first === undefined) return;
    const { frameBytesMax } = this;
    if (frame.byteLength > frameBytesMax) {
      this.#drop(ids, `a frame of ${frame.byteLength} bytes is larger than frameBytesMax, ${frameBytesMax}`);
      return;
    }
    const subjects = this.#subjects as BrokerTopics;
    const route = this.#groups?.routeOf(ids, frame.byteLength);
    if (route !== undefined)
      this.#publish(subjects.ofGroup(route.group), Buffer.concat([route.list, frame]), route.ids);
    for (const id of ids) if (route?.ids.includes(id) !== true) this.#publish(subjects.of(id), frame, [id]);
  }

  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #open(self: OwnNode, deliver: (frame: Uint8Array) => void, cluster: string): Promise<void> {
    if (self.isSealed !== true) await this.checkProtection();
    const limit = new OpenLimit(this.#options.openMsMax);
    try {
      await this.#connect(self, deliver, cluster, limit);
    } finally {
      limit.cancel();
    }
  }

  async #connect(
    self: NodeInfo,
    deliver: (frame: Uint8Array) => void,
    cluster: string,
    limit: OpenLimit,
  ): Promise<void> {
    const { connection, client, prefix, queueBytesMax } = this.#options;
    const { signal } = this.#aborting;
    const onRefusal = (reason: string): void => this.#monitor?.noteRefusal(reason);
    const bus = connection ?? (await connectToServer(client, limit, signal, onRefusal));
    this.#bus = bus;
    if (bus.isClosed()) throw new TransportError('the given connection is closed: pass an open one');
    this.#self = self;
    const subjects = new BrokerTopics(prefix, cluster, { separator: '.', escapeMark: '=' });
    this.#subjects = subjects;
    const monitor = new ConnectionMonitor(bus, this.#trouble, subjects, {
      onStale: () => this.#discardOwn(bus),
      onGroupsRefused: () => this.#groups?.pause(),
    });
    this.#monitor = monitor;
    const { greeting } = this.#receive(bus, self, subjects, deliver);
    await roundTrip(bus, () => bus.publish(subjects.all, greeting), { limit, signal });
    checkServer(bus);
    if (monitor.refusal !== undefined) throw new TransportError(monitor.refusal);
    monitor.isOpen = true;
    this.#sendWindow = new SendWindow(bus, queueBytesMax);
  }

  #receive(
    bus: BusConnection,
    self: NodeInfo,
    subjects: BrokerTopics,
    deliver: (frame: Uint8Array) => void,
  ): ReceiverGroups {
    const deliverSafely = (frame: Uint8Array | undefined): void => {
      if (frame === undefined) return;
      try {
        deliver(frame);
      } catch (error) {
        this.#trouble.dropped(undefined, 1, `the function that receives frames threw: ${String(error)}`);
      }
    };
    const isOpen = (): boolean => this.#sendWindow !== undefined && this.#closing === undefined;
    const subscriptions = new Subscriptions(bus);
    const onShared = (message: Uint8Array): unknown => isOpen() && deliverSafely(groups.frameOf(message));
    const groups: ReceiverGroups = new ReceiverGroups({
      self: self.id,
      now: () => performance.now(),
      tell: (to, message) => isOpen() && this.#publish(subjects.controlOf(to), message, []),
      async subscribe(group) {
        subscriptions.add(subjects.ofGroup(group), onShared, groupsRetryMs);
        await bus.flush();
        await nextTurn(); // a refusal arrives before the answer to the flush, and is processed in this turn
      },
      unsubscribe: (group) => subscriptions.remove(subjects.ofGroup(group)),
      onUnreadable: (reason) => this.#trouble.dropped(undefined, 1, reason),
    });
    this.#subscriptions = subscriptions;
    this.#groups = groups;
    subscriptions.add(subjects.of(self.id), (frame) => isOpen() && deliverSafely(frame));
    this.#finder = new MemberFinder(
      self.id,
      randomUUID(),
      (message) => isOpen() && this.#publish(subjects.all, message, []),
    );
    subscriptions.add(subjects.all, (message) => {
      this.#finder?.take(message);
      onShared(message);
    });
    subscriptions.add(subjects.controlOf(self.id), (message) => isOpen() && groups.takeControl(message), groupsRetryMs);
    return groups;
  }

  /** Destroys the socket, unless the connection comes from the application. */
  #discardOwn(bus: BusConnection): void {
    if (this.#options.connection === undefined) discardSocket(bus);
  }

  #othersAmong(receivers: readonly NodeInfo[]): readonly NodeId[] {
    const ids = new Set<NodeId>();
    for (const { id } of receivers) if (id !== this.#self?.id) ids.add(id);
    return [...ids];
  }

  #publish(subject: string, payload: Uint8Array, receivers: readonly NodeId[]): void {
    const reason = this.#monitor?.downReason ?? this.#sendWindow?.publish(subject, payload);
    if (reason !== undefined) this.#drop(receivers, reason);
  }

  #drop(receivers: readonly NodeId[], reason: string): void {
    for (const id of receivers) this.#trouble.dropped(id, 1, reason);
  }

  async #close(): Promise<void> {
    this.#aborting.abort();
    await this.#opening?.catch(() => {});
    await this.#release();
    this.#trouble.close();
  }

  async #release(): Promise<void> {
    const bus = this.#bus;
    this.#bus = undefined;
    this.#monitor?.close();
    if (bus === undefined) return;
    this.#subscriptions?.close();
    if (this.#options.connection !== undefined) return;
    await bus.close();
    this.#discardOwn(bus);
  }
}

/** The smallest `max_payload` that can hold a node's frames. */
const payloadBytesMin = 4_096;

function checkServer({ info }: BusConnection): void {
  if (info === undefined) return;
  const { version, max_payload: payloadBytesMax } = info;
  const [major = Number.NaN, minor = 0] = version.split('.').map(Number);
  const [majorMin, minorMin] = serverVersionMin;
  if (major < majorMin || (major === majorMin && minor < minorMin)) {
    throw new TransportError(
      `the NATS server is running version ${version}, which is too old: upgrade to ${majorMin}.${minorMin} or newer`,
    );
  }
  if (payloadBytesMax < payloadBytesMin) {
    throw new TransportError(
      `the NATS server accepts at most ${payloadBytesMax} bytes per message: set its max_payload to ${payloadBytesMin} or more`,
    );
  }
}
