import type { NodeId } from '@paxakos/core/contracts';
import type { TroubleReporter } from '@paxakos/core/plugin-kit';
import type { Redis } from 'ioredis';
import { isReplica } from './check-server.ts';
import type { ConnectionTarget } from './connection-target.ts';
import { redactArguments } from './redact-arguments.ts';
import { type ConnectionCallbacks, RedisConnection } from './redis-connection.ts';

/** The approximate memory overhead of a message, in bytes. */
export const overheadBytes = 512;
/** The lowest expected throughput of a connection, in bytes per second. */
const bytesPerSecondMin = 1024 * 1024;

const nobodyListens = 'no node with this id is listening: start it, or give it the same cluster, prefix and server';

/** The connection that publishes frames. It limits the bytes that the server has not acknowledged. */
export class Publisher {
  readonly connection: RedisConnection;
  readonly #isSharded: boolean;
  readonly #bytesMax: number;
  readonly #trouble: TroubleReporter;
  /** The sizes of the messages that the server has not acknowledged, oldest first. */
  readonly #unanswered = new Set<{ readonly bytes: number }>();
  #bytes = 0;
  #isCorked = false;
  #isClosed = false;

  constructor(
    { target, bytesMax, greeting, probe }: PublisherParts,
    callbacks: Pick<ConnectionCallbacks, 'onChange' | 'onAnnounced' | 'onError'>,
    trouble: TroubleReporter,
  ) {
    this.#isSharded = target.selector !== undefined;
    this.#bytesMax = bytesMax;
    this.#trouble = trouble;
    this.connection = new RedisConnection(target, {
      ...callbacks,
      prepare: async (redis) => {
        await this.#send(redis, greeting.channel, greeting.message);
        await this.#checkRole(redis);
      },
      probe: (redis) => {
        probe();
        return this.#checkRole(redis);
      },
      graceSeconds: () => this.#oldestBytes / bytesPerSecondMin,
    });
  }

  /**
   * Reconnects and rejects if the server is a replica. After a failover, other nodes would not hear this node there (H93). In a Redis
   * Cluster, a replica does pass messages on.
   */
  async #checkRole(redis: Redis): Promise<void> {
    if (!(await isReplica(redis)) || this.#isSharded) return;
    const error = Object.assign(new Error('it is a replica'), { code: 'REPLICA' });
    this.connection.reconnect(error.message);
    throw error;
  }

  get #oldestBytes(): number {
    for (const { bytes } of this.#unanswered) return bytes;
    return 0;
  }

  /**
   * Publishes a message for these nodes. If that is not possible, reports it as dropped, and returns false. Never throws. Once the server
   * has acknowledged the message, calls `onPublished` with the number of subscribers.
   */
  publish(
    channel: string,
    message: Buffer,
    ids: readonly NodeId[],
    onPublished?: (subscribers: unknown) => void,
  ): boolean {
    const { connection } = this;
    if (connection.downReason !== undefined) {
      this.#drop(ids, connection.downReason);
      return false;
    }
    const bytes = message.length + overheadBytes;
    if (this.#bytes > 0 && this.#bytes + bytes > this.#bytesMax) {
      this.#drop(ids, 'the Redis server does not keep up');
      return false;
    }
    const pending = { bytes };
    this.#unanswered.add(pending);
    this.#bytes += bytes;
    this.#cork();
    this.#send(connection.redis, channel, message).then(
      (subscribers) => {
        this.#forget(pending);
        // If a message is for several nodes, the number of subscribers does not show which node is absent.
        if (subscribers === 0 && ids.length === 1) this.#drop(ids, nobodyListens);
        onPublished?.(subscribers);
      },
      (error: Error) => {
        this.#forget(pending);
        this.#drop(
          ids,
          error.name === 'ReplyError'
            ? redactArguments(error.message)
            : (connection.downReason ?? 'the connection was lost'),
        );
        connection.followRedirect(error);
      },
    );
    return true;
  }

  close(): Promise<void> {
    this.#isClosed = true;
    return this.connection.close();
  }

  #send(redis: Redis, channel: string, message: Buffer): Promise<unknown> {
    return this.#isSharded ? redis.spublish(channel, message) : redis.publish(channel, message);
  }

  /** Combines all messages that are published before the next `process.nextTick` callback into a single write. */
  #cork(): void {
    if (this.#isCorked) return;
    this.#isCorked = true;
    const { stream } = this.connection.redis;
    stream?.cork();
    process.nextTick(() => {
      this.#isCorked = false;
      stream?.uncork();
    });
  }

  #forget(pending: { readonly bytes: number }): void {
    this.#unanswered.delete(pending);
    this.#bytes -= pending.bytes;
  }

  #drop(ids: readonly NodeId[], reason: string): void {
    if (this.#isClosed) return;
    for (const id of ids) this.#trouble.dropped(id, 1, reason);
  }
}

/** The settings of a publisher. */
export interface PublisherParts {
  readonly target: ConnectionTarget;
  readonly bytesMax: number;
  /** The message that is published after each connect, to announce this node. It also tests whether the server lets this user publish. */
  readonly greeting: { readonly channel: string; readonly message: Buffer };
  /** Called every second while the connection is usable. */
  readonly probe: () => void;
}
