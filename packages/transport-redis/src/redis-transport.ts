/// <reference lib="esnext.disposable" preserve="true" />

import { randomUUID } from 'node:crypto';
import {
  type NodeId,
  type NodeInfo,
  type OwnNode,
  type Transport,
  TransportError,
  type TransportTrouble,
} from '@paxakos/core/contracts';
import { MemberFinder } from '@paxakos/core/internal';
import { ReceiverGroups, TroubleReporter } from '@paxakos/core/plugin-kit';
import { BrokerTopics } from '@paxakos/settings/internal';
import type { Endpoint } from './address.ts';
import { type ConnectionTarget, checkProtection, connectionTargetOf, textOf } from './connection-target.ts';
import type { Credentials } from './credentials.ts';
import { EchoCheck, echoMessage } from './echo-check.ts';
import { detectFailovers } from './failover-detector.ts';
import { FlowControl } from './flow-control.ts';
import { OpenAttempt } from './open-attempt.ts';
import { type OpenErrorContext, refusalOf } from './open-errors.ts';
import { Publisher } from './publisher.ts';
import type { RedisConnection } from './redis-connection.ts';
import { type RedisTransportOptions, type ResolvedRedisOptions, resolveOptions } from './redis-transport-options.ts';
import { isRedirect } from './server-selector.ts';
import { Subscriber } from './subscriber.ts';

/** A transport over Redis. */
export interface RedisTransport extends Transport, AsyncDisposable {}

/**
 * Creates a transport over the channels of a Redis server, or over the sharded channels of a Redis Cluster.
 *
 * If a node sends much to the same receivers, it publishes each frame once, on a channel that only they subscribe to. Frames that are sent
 * while there is no connection are dropped and reported. They are never queued. If `open` cannot connect, it rejects with a
 * `TransportError` (`PAXAKOS_TRANSPORT`). The message names the cause and the remedy. If it would use a server beyond loopback without a
 * password, a client certificate or `insecure`, it rejects with an `InvalidError`, unless `authenticated` wraps the transport.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if an option is invalid. The message names the option.
 * @example
 * ```ts
 * const transport = redisTransport({ url: 'redis://10.0.0.1:6379', passwordFile: '/run/secrets/redis' });
 * ```
 */
export function redisTransport(options: RedisTransportOptions = {}): RedisTransport {
  return new OverRedis(resolveOptions(options));
}

/**
 * Uses two connections: a `Subscriber`, which is opened first, and a `Publisher`, which sends through `FlowControl`. The transport counts as
 * connected only while both are usable. It regularly publishes a message to itself, and reconnects both if these messages stop arriving. An instance
 * can be opened only once.
 */
export class OverRedis implements RedisTransport {
  readonly frameBytesMax: number;
  readonly #options: ResolvedRedisOptions;
  readonly #trouble = new TroubleReporter();
  readonly #echo = new EchoCheck(() => this.#reconnect('the messages of this node do not come back to it'));
  readonly #aborting = new AbortController();
  #self: NodeId | undefined;
  #flow: FlowControl | undefined;
  #finder: MemberFinder | undefined;
  #publisher: Publisher | undefined;
  #subscriber: Subscriber | undefined;
  #sentinels: RedisConnection[] = [];
  /** True if both connections were usable at the last check; undefined until `open` has succeeded. */
  #isUp: boolean | undefined;
  #opening: Promise<void> | undefined;
  #closing: Promise<void> | undefined;

  constructor(options: ResolvedRedisOptions) {
    this.#options = options;
    this.frameBytesMax = options.frameBytesMax;
  }

  unopened(): Transport {
    return new OverRedis(this.#options);
  }

  get busName(): string | undefined {
    const { address, client, prefix } = this.#options;
    return client === undefined ? JSON.stringify(['redis', address.endpoints, prefix]) : undefined;
  }

  watchMembers(onFound: (id: NodeId) => boolean): (() => void) | undefined {
    return this.#finder?.watch(onFound);
  }

  onTrouble(listener: (trouble: TransportTrouble) => void): void {
    this.#trouble.listener = listener;
  }

  checkProtection(): Promise<void> {
    return checkProtection(this.#options, AbortSignal.timeout(this.#options.openMsMax));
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
    if (this.#isUp === undefined) return;
    const ids = this.#othersAmong(receivers);
    if (ids.length === 0) return;
    if (frame.byteLength > this.frameBytesMax) {
      const reason = `a frame of ${frame.byteLength} bytes is larger than frameBytesMax, ${this.frameBytesMax}`;
      for (const id of ids) this.#trouble.dropped(id, 1, reason);
      return;
    }
    this.#flow?.send(ids, Buffer.from(frame.buffer, frame.byteOffset, frame.byteLength));
  }

  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #open(self: OwnNode, deliver: (frame: Uint8Array) => void, cluster: string): Promise<void> {
    const attempt = new OpenAttempt(this.#options.openMsMax, this.#aborting.signal);
    try {
      if (self.isSealed !== true) await checkProtection(this.#options, attempt.signal);
      const target = await connectionTargetOf(this.#options, attempt.signal);
      await this.#connect(target, attempt, self.id, deliver, cluster);
      this.#sentinels = detectFailovers(target.options, () => this.#reconnect('the sentinels have a new primary'));
    } finally {
      attempt.end();
    }
    this.#isUp = true;
    this.#onChange();
  }

  async #connect(
    target: ConnectionTarget,
    attempt: OpenAttempt,
    self: NodeId,
    deliver: (frame: Uint8Array) => void,
    cluster: string,
  ): Promise<void> {
    const { prefix, openMsMax, queueBytesMax } = this.#options;
    const { options, selector, server } = target;
    const isSharded = selector !== undefined;
    // In a Redis Cluster, the braces put all channels into one slot, so a single server handles them and preserves the order of the frames.
    const channels = new BrokerTopics(prefix, cluster, { separator: ':', escapeMark: '%', hasBraces: isSharded });
    this.#self = self;
    const isTls = options.tls !== undefined && options.tls !== null;
    const option = this.#options.client === undefined ? 'url' : 'client';
    const context: OpenErrorContext = { server, option, isTls, isSharded, channels: `${channels.start}*`, openMsMax };
    const callbacks = {
      onChange: () => {
        attempt.check();
        this.#onChange();
      },
      onAnnounced: (announced: string) => {
        context.server = announced;
        attempt.noteAnnounced();
      },
      onError: (error: unknown, at?: Endpoint, used?: Credentials) => {
        // Ignore a `MOVED` redirect if an earlier error came from another server than the first one. The message would otherwise show the redirect
        // instead of that server's error.
        if (isRedirect(error) && context.server !== server) return;
        if (at !== undefined)
          context.server = `${textOf(at)}${selector?.isFollowed(at) ? ', to which the cluster redirects,' : ''}`;
        context.credentials = used;
        attempt.fail(error);
        const refusal = this.#isUp === false ? refusalOf(error, context) : undefined;
        if (refusal !== undefined) this.#trouble.disconnected(undefined, refusal.message, { isRefusal: true });
      },
    };
    const control = channels.controlOf(self);
    const subscriber = new Subscriber([control, channels.of(self), channels.all], target, callbacks, this.#echo);
    this.#subscriber = subscriber;
    const groups = this.#receive(subscriber, channels, self, deliver);
    subscriber.connection.connect();
    await attempt.until(() => subscriber.connection.downReason === undefined, context);
    const greeting = { channel: channels.all, message: Buffer.from(groups.greeting) };
    const probe = (): void => {
      publisher.publish(control, echoMessage, [], () => this.#echo.notePublished());
      this.#flow?.repeatMarks();
    };
    const next = { ...target, options: subscriber.connection.sentinelFailures.withFailedLast(options) };
    // The publisher asks the sentinels again, so the primary is not to blame until they have named it.
    if (selector === undefined) context.server = server;
    const publisher = new Publisher(
      { target: next, bytesMax: queueBytesMax, greeting, probe },
      callbacks,
      this.#trouble,
    );
    this.#publisher = publisher;
    this.#flow = new FlowControl({ self, channels, groups, publisher, queueBytesMax, trouble: this.#trouble });
    publisher.connection.connect();
    await attempt.until(() => publisher.connection.downReason === undefined, context);
  }

  #receive(
    subscriber: Subscriber,
    channels: BrokerTopics,
    self: NodeId,
    deliver: (frame: Uint8Array) => void,
  ): ReceiverGroups {
    const own = Buffer.from(channels.of(self));
    const control = Buffer.from(channels.controlOf(self));
    const groups = new ReceiverGroups({
      self,
      now: () => performance.now(),
      tell: (to, message) => this.#publisher?.publish(channels.controlOf(to), Buffer.from(message), []),
      subscribe: (group) => subscriber.add(channels.ofGroup(group)),
      unsubscribe: (group) => subscriber.remove(channels.ofGroup(group)),
      onUnreadable: (reason) => this.#trouble.dropped(undefined, 1, reason),
    });
    this.#finder = new MemberFinder(self, randomUUID(), (message) =>
      this.#publisher?.publish(channels.all, Buffer.from(message), []),
    );
    const receive = (channel: Buffer, message: Buffer): void => {
      if (this.#closing !== undefined) return;
      if (channel.equals(control)) return this.#onControl(message, groups);
      this.#finder?.take(message);
      const frame = channel.equals(own) ? message : groups.frameOf(message);
      try {
        if (frame !== undefined) deliver(frame);
      } catch (error) {
        this.#trouble.dropped(undefined, 1, `the function that receives frames threw: ${String(error)}`);
      }
    };
    subscriber.connection.redis.on('messageBuffer', receive).on('smessageBuffer', receive);
    return groups;
  }

  #onControl(message: Buffer, groups: ReceiverGroups): void {
    if (message.equals(echoMessage)) return this.#echo.noteReceived();
    this.#flow?.take(message);
    groups.takeControl(message);
  }

  #reconnect(reason: string): void {
    this.#subscriber?.connection.reconnect(reason);
    this.#publisher?.connection.reconnect(reason);
  }

  #othersAmong(receivers: readonly NodeInfo[]): readonly NodeId[] {
    const ids = new Set<NodeId>();
    for (const { id } of receivers) if (id !== this.#self) ids.add(id);
    return [...ids];
  }

  /** Reports when one of the connections is lost, and when both are back. */
  #onChange(): void {
    if (this.#isUp === undefined) return;
    const publisherReason = this.#publisher?.connection.downReason;
    if (publisherReason !== undefined) this.#flow?.clear(publisherReason);
    const connections = [this.#subscriber?.connection, this.#publisher?.connection];
    const lost = connections.find((each) => each?.downReason !== undefined);
    const isUp = lost === undefined;
    if (isUp === this.#isUp) return;
    this.#isUp = isUp;
    if (lost === undefined) this.#trouble.reconnected(undefined);
    else this.#trouble.disconnected(undefined, `${lost.downReason} (at ${lost.serverText})`);
  }

  async #close(): Promise<void> {
    this.#aborting.abort();
    await this.#opening?.catch(() => {});
    await this.#release();
    this.#trouble.close();
  }

  async #release(): Promise<void> {
    const publisher = this.#publisher;
    const subscriber = this.#subscriber;
    this.#flow = undefined;
    this.#publisher = undefined;
    this.#subscriber = undefined;
    const sentinels = this.#sentinels.splice(0).map((each) => each.close());
    await Promise.all([publisher?.close(), subscriber?.connection.close(), ...sentinels]);
  }
}
