/// <reference lib="esnext.disposable" preserve="true" />
import {
  type NodeId,
  type NodeInfo,
  type Transport,
  TransportError,
  type TransportTrouble,
} from '@paxakos/core/contracts';
import { messageToNobody, readMulticast, TroubleReporter } from '@paxakos/core/plugin-kit';
import type { Redis } from 'ioredis';
import { Channels } from './channels.ts';
import { checkServer } from './check-server.ts';
import { type ConnectionTarget, connectionTargetOf } from './connection-target.ts';
import { EchoCheck, echoMessage } from './echo-check.ts';
import { FlowControl } from './flow-control.ts';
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
  readonly #echo = new EchoCheck(() => this.#onEchoesLost());
  readonly #aborting = new AbortController();
  #self: NodeId | undefined;
  #flow: FlowControl | undefined;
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
    const control = channels.controlOf(self);
    const subscriber = subscriberTo([channels.of(self), channels.all, control], target, callbacks, this.#echo);
    this.#subscriber = subscriber;
    this.#receive(subscriber, channels, self, deliver);
    subscriber.connect();
    await attempt.until(() => subscriber.downReason === undefined, context);
    const greeting = { channel: channels.all, message: Buffer.from(messageToNobody) };
    const probe = (): void => {
      publisher.publish(control, echoMessage, [], () => this.#echo.notePublished());
      this.#flow?.repeatMarks();
    };
    const publisher = new Publisher({ target, bytesMax: queueBytesMax, greeting, probe }, callbacks, this.#trouble);
    this.#publisher = publisher;
    this.#flow = new FlowControl({ self, channels, publisher, queueBytesMax, trouble: this.#trouble });
    publisher.connection.connect();
    await attempt.until(() => publisher.connection.downReason === undefined, context);
  }

  #receive({ redis }: RedisConnection, channels: Channels, self: NodeId, deliver: (frame: Uint8Array) => void): void {
    const selfId = Buffer.from(self, 'utf8');
    const all = Buffer.from(channels.all);
    const control = Buffer.from(channels.controlOf(self));
    const deliverSafely = (frame: Uint8Array): void => {
      try {
        deliver(frame);
      } catch (error) {
        this.#trouble.dropped(undefined, 1, `the function that receives frames threw: ${String(error)}`);
      }
    };
    const receive = (channel: Buffer, message: Buffer): void => {
      if (this.#closing !== undefined) return;
      if (channel.equals(control)) return this.#onControl(message);
      const decoded = channel.equals(all) ? readMulticast(message, selfId) : message;
      if (decoded === 'malformed') this.#trouble.dropped(undefined, 1, 'a message has an unknown format');
      else if (decoded !== 'others') deliverSafely(decoded);
    };
    redis.on('messageBuffer', receive).on('smessageBuffer', receive);
  }

  #onControl(message: Buffer): void {
    if (message.equals(echoMessage)) this.#echo.noteReceived();
    else this.#flow?.take(message);
  }

  #onEchoesLost(): void {
    const reason = 'the messages of this node do not come back to it';
    this.#subscriber?.reconnect(reason);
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
    const reason = this.#subscriber?.downReason ?? publisherReason;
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
    this.#flow = undefined;
    this.#publisher = undefined;
    this.#subscriber = undefined;
    await Promise.all([publisher?.close(), subscriber?.close()]);
  }
}

function subscriberTo(
  names: string[],
  target: ConnectionTarget,
  callbacks: Pick<ConnectionCallbacks, 'onChange' | 'onError'>,
  echo: EchoCheck,
): RedisConnection {
  const { selector, server } = target;
  const subscribe = (redis: Redis) => (selector === undefined ? redis.subscribe(...names) : redis.ssubscribe(...names));
  return new RedisConnection(target, {
    ...callbacks,
    prepare: async (redis) => {
      await checkServer(redis, server, selector !== undefined);
      await subscribe(redis);
    },
    // Subscribes again to probe the connection. If the server accepts the subscription, it still serves the channels.
    probe: (redis) => echo.check(subscribe(redis)),
  });
}
