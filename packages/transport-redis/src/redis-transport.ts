/// <reference lib="esnext.disposable" preserve="true" />
import {
  type NodeId,
  type NodeInfo,
  type Transport,
  TransportError,
  type TransportTrouble,
} from '@paxakos/core/contracts';
import { messageToNobody, ReceiverLists, readMulticast, TroubleReporter } from '@paxakos/core/plugin-kit';
import type { Redis } from 'ioredis';
import { Channels } from './channels.ts';
import { checkServer } from './check-server.ts';
import { type ConnectionTarget, connectionTargetOf } from './connection-target.ts';
import { OpenAttempt } from './open-attempt.ts';
import { Publisher } from './publisher.ts';
import { type ConnectionCallbacks, RedisConnection } from './redis-connection.ts';
import { type RedisTransportOptions, type ResolvedRedisOptions, resolveOptions } from './redis-transport-options.ts';

/** A transport over Redis. */
export interface RedisTransport extends Transport, AsyncDisposable {}

/**
 * Creates a transport over the channels of a Redis server, or over the sharded channels of a Redis Cluster.
 *
 * A frame to several nodes is published once, unless the list of receivers is too long. Frames that are sent while there is no
 * connection are dropped and reported. They are never queued. If `open` cannot connect, it rejects with a `TransportError`
 * (`PAXAKOS_TRANSPORT`). The message names the cause and the remedy.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if an option is invalid. The message names the option.
 * @example
 * ```ts
 * const transport = redisTransport({ url: 'redis://10.0.0.1:6379' });
 * ```
 */
export function redisTransport(options: RedisTransportOptions = {}): RedisTransport {
  return new OverRedis(resolveOptions(options));
}

class OverRedis implements RedisTransport {
  readonly frameBytesMax: number;
  readonly #options: ResolvedRedisOptions;
  readonly #trouble = new TroubleReporter();
  readonly #lists = new ReceiverLists();
  readonly #aborting = new AbortController();
  #self: NodeId | undefined;
  #channels: Channels | undefined;
  #publisher: Publisher | undefined;
  #subscriber: RedisConnection | undefined;
  /** True if both connections were usable at the last check; undefined until `open` has succeeded. */
  #isUp: boolean | undefined;
  #opening: Promise<void> | undefined;
  #closing: Promise<void> | undefined;

  constructor(options: ResolvedRedisOptions) {
    this.#options = options;
    this.frameBytesMax = options.frameBytesMax;
  }

  onTrouble(listener: (trouble: TransportTrouble) => void): void {
    this.#trouble.listener = listener;
  }

  open(self: NodeInfo, deliver: (frame: Uint8Array) => void, cluster: string): Promise<void> {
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
    const publisher = this.#publisher;
    const channels = this.#channels;
    if (this.#isUp === undefined || publisher === undefined || channels === undefined) return;
    const ids = this.#othersAmong(receivers);
    if (ids.length === 0) return;
    if (frame.byteLength > this.frameBytesMax) {
      const reason = `a frame of ${frame.byteLength} bytes is larger than frameBytesMax, ${this.frameBytesMax}`;
      for (const id of ids) this.#trouble.dropped(id, 1, reason);
      return;
    }
    const bytes = Buffer.from(frame.buffer, frame.byteOffset, frame.byteLength);
    const list = ids.length === 1 ? undefined : this.#lists.of(ids);
    if (list !== undefined) publisher.publish(channels.all, Buffer.concat([list, bytes]), ids);
    else for (const id of ids) publisher.publish(channels.of(id), bytes, [id]);
  }

  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #open(self: NodeInfo, deliver: (frame: Uint8Array) => void, cluster: string): Promise<void> {
    const attempt = new OpenAttempt(this.#options.openMsMax, this.#aborting.signal);
    try {
      const target = await connectionTargetOf(this.#options, attempt.signal);
      await this.#connect(target, attempt, self.id, deliver, cluster);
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
    const channels = new Channels(prefix, cluster, selector !== undefined);
    this.#channels = channels;
    this.#self = self;
    const isTls = options.tls !== undefined && options.tls !== null;
    const context = { server, isTls, isSharded: selector !== undefined, channels: channels.pattern, openMsMax };
    const callbacks = {
      onChange: () => {
        attempt.check();
        this.#onChange();
      },
      onError: (error: unknown) => attempt.fail(error),
    };
    const subscriber = subscriberTo([channels.of(self), channels.all], target, callbacks);
    this.#subscriber = subscriber;
    this.#receive(subscriber, self, deliver);
    subscriber.connect();
    await attempt.until(() => subscriber.downReason === undefined, context);
    const publisher = new Publisher(
      {
        options,
        selector,
        bytesMax: queueBytesMax,
        probe: { channel: channels.all, message: Buffer.from(messageToNobody) },
      },
      callbacks,
      this.#trouble,
    );
    this.#publisher = publisher;
    publisher.connection.connect();
    await attempt.until(() => publisher.connection.downReason === undefined, context);
  }

  #receive({ redis }: RedisConnection, self: NodeId, deliver: (frame: Uint8Array) => void): void {
    const selfId = Buffer.from(self, 'utf8');
    const all = Buffer.from(this.#channels?.all ?? '');
    const deliverSafely = (frame: Uint8Array): void => {
      try {
        deliver(frame);
      } catch (error) {
        this.#trouble.dropped(undefined, 1, `the function that receives frames threw: ${String(error)}`);
      }
    };
    const receive = (channel: Buffer, message: Buffer): void => {
      if (this.#closing !== undefined) return;
      const decoded = channel.equals(all) ? readMulticast(message, selfId) : message;
      if (decoded === 'malformed') this.#trouble.dropped(undefined, 1, 'a message has an unknown format');
      else if (decoded !== 'others') deliverSafely(decoded);
    };
    redis.on('messageBuffer', receive).on('smessageBuffer', receive);
  }

  #othersAmong(receivers: readonly NodeInfo[]): readonly NodeId[] {
    const ids = new Set<NodeId>();
    for (const { id } of receivers) if (id !== this.#self) ids.add(id);
    return [...ids];
  }

  /** Reports when one of the connections is lost, and when both are back. */
  #onChange(): void {
    if (this.#isUp === undefined) return;
    const reason = this.#subscriber?.downReason ?? this.#publisher?.connection.downReason;
    const isUp = reason === undefined;
    if (isUp === this.#isUp) return;
    this.#isUp = isUp;
    this.#trouble.report(isUp ? { type: 'reconnected' } : { type: 'disconnected', reason });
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
    this.#publisher = undefined;
    this.#subscriber = undefined;
    await Promise.all([publisher?.close(), subscriber?.close()]);
  }
}

function subscriberTo(
  names: string[],
  { options, selector, server }: ConnectionTarget,
  callbacks: Pick<ConnectionCallbacks, 'onChange' | 'onError'>,
): RedisConnection {
  const subscribe = (redis: Redis) => (selector === undefined ? redis.subscribe(...names) : redis.ssubscribe(...names));
  return new RedisConnection(options, selector, {
    ...callbacks,
    prepare: async (redis) => {
      await checkServer(redis, server, selector !== undefined);
      await subscribe(redis);
    },
    // Subscribes again to probe the connection. If the server accepts the subscription, it still serves the channels.
    probe: subscribe,
  });
}
