import type { Redis } from 'ioredis';
import { checkServer } from './check-server.ts';
import type { ConnectionTarget } from './connection-target.ts';
import { type EchoCheck, echoMessage } from './echo-check.ts';
import { type ConnectionCallbacks, RedisConnection } from './redis-connection.ts';
import { isRedirect } from './server-selector.ts';

/**
 * The connection that receives frames. It subscribes to its channels again after each reconnection.
 *
 * If a Redis Cluster redirects a subscription, ioredis 5.8 to 5.11 only emits `moved`. It neither settles the command nor tells where the slot
 * is. So a new connection first publishes an echo, which gets the same redirect as an ordinary error, and `moved` starts a new connection.
 */
export class Subscriber {
  readonly connection: RedisConnection;
  readonly #isSharded: boolean;
  readonly #added = new Set<string>();

  /** The connection is usable only while the server lets it subscribe to all of `needed`. The first of them is the control channel of this node. */
  constructor(
    needed: readonly [string, ...string[]],
    target: ConnectionTarget,
    callbacks: Pick<ConnectionCallbacks, 'onChange' | 'onAnnounced' | 'onError'>,
    echo: EchoCheck,
  ) {
    this.#isSharded = target.selector !== undefined;
    this.connection = new RedisConnection(target, {
      ...callbacks,
      prepare: async (redis) => {
        const answer = this.#isSharded && redis.spublish(needed[0], echoMessage).catch((error: unknown) => error);
        await checkServer(redis, this.connection.serverText, this.#isSharded);
        if (isRedirect(await answer)) throw await answer;
        if (this.#added.size > 0) await this.#subscribe(redis, [...this.#added]).catch(() => {});
        await this.#subscribe(redis, needed);
      },
      // Subscribes again to probe the connection. If the server accepts the subscription, it still serves the channels.
      probe: (redis) => echo.check(this.#subscribe(redis, needed)),
    });
    this.connection.redis.on('moved', () => this.connection.leaveForSlot());
  }

  /** Subscribes to a further channel. Rejects if the server refuses it, or if there is no connection. */
  add(channel: string): Promise<unknown> {
    this.#added.add(channel);
    return this.#subscribe(this.connection.redis, [channel]);
  }

  remove(channel: string): void {
    const { redis } = this.connection;
    this.#added.delete(channel);
    // If this fails, the connection is lost, and so is the subscription.
    (this.#isSharded ? redis.sunsubscribe(channel) : redis.unsubscribe(channel)).catch(() => {});
  }

  #subscribe(redis: Redis, channels: readonly string[]): Promise<unknown> {
    return this.#isSharded ? redis.ssubscribe(...channels) : redis.subscribe(...channels);
  }
}
