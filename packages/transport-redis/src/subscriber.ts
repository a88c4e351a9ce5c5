import type { Redis } from 'ioredis';
import { checkServer } from './check-server.ts';
import type { ConnectionTarget } from './connection-target.ts';
import { type EchoCheck, echoMessage } from './echo-check.ts';
import { type ConnectionCallbacks, RedisConnection } from './redis-connection.ts';

/** The connection that receives frames. It subscribes to its channels again after each reconnection. */
export class Subscriber {
  readonly connection: RedisConnection;
  readonly #isSharded: boolean;
  readonly #added = new Set<string>();
  /** Holds a function that rejects each sharded subscription that ioredis has not settled. */
  readonly #unsettled = new Set<(error: unknown) => void>();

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
        await checkServer(redis, this.connection.serverText, this.#isSharded);
        if (this.#added.size > 0) await this.#subscribe(redis, [...this.#added]).catch(() => {});
        await this.#subscribe(redis, needed);
      },
      // Subscribes again to probe the connection. If the server accepts the subscription, it still serves the channels.
      probe: (redis) => echo.check(this.#subscribe(redis, needed)),
    });
    this.connection.redis.on('moved', () => void this.#onMoved(needed[0]));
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
    if (!this.#isSharded) return redis.subscribe(...channels);
    return new Promise((resolve, reject) => {
      this.#unsettled.add(reject);
      void redis
        .ssubscribe(...channels)
        .then(resolve, reject)
        .then(() => this.#unsettled.delete(reject));
    });
  }

  /**
   * If the server redirects a subscription, ioredis 5.8 to 5.11 only emits `moved`. It neither settles the command nor tells where the slot is.
   * So this method publishes an echo, which gets the same redirect as an ordinary error. The server answers in order, so a subscription
   * that is still unsettled after that answer has been redirected.
   */
  async #onMoved(control: string): Promise<void> {
    const { connection } = this;
    const earlier = [...this.#unsettled];
    if (earlier.length === 0) return;
    const error = await connection.redis.spublish(control, echoMessage).then(
      () => new Error('the slot of the channels has moved away and back'),
      (refusal: unknown) => refusal,
    );
    const redirected = earlier.filter((reject) => this.#unsettled.delete(reject));
    if (redirected.length === 0) return;
    for (const reject of redirected) reject(error);
    connection.followRedirect(error);
    // If the server has kept a subscription, ioredis refuses to publish. A new connection has no subscription, and so gets the redirect.
    connection.leaveForSlot();
  }
}
