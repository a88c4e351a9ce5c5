import { TransportError } from '@paxakos/core/contracts';
import type { Redis } from 'ioredis';

const shardedVersionMin = 7;

/**
 * Checks what kind of server this is, and also its version if it belongs to a Redis Cluster. Rejects with a `TransportError` if the server
 * is of the wrong kind, or too old for sharded channels. Accepts a server that reports neither kind nor version.
 */
export async function checkServer(redis: Redis, server: string, isSharded: boolean): Promise<void> {
  const { mode, version } = await helloOf(redis);
  if (mode === 'sentinel') {
    throw new TransportError(
      `the Redis server at ${server} is a sentinel: set client to an ioredis Redis created with the sentinels option`,
    );
  }
  if (mode === 'cluster' && !isSharded) {
    throw new TransportError(
      `the Redis server at ${server} is part of a Redis Cluster: use redis+cluster:// in url, or set client to an ioredis Cluster`,
    );
  }
  if (mode === 'standalone' && isSharded) {
    throw new TransportError(
      `the Redis server at ${server} is not part of a Redis Cluster: use redis:// in url, or set client to an ioredis Redis`,
    );
  }
  if (isSharded && version !== undefined && Number.parseInt(version, 10) < shardedVersionMin) {
    throw new TransportError(
      `the Redis server at ${server} is running version ${version}, which is too old for sharded channels: upgrade to ${shardedVersionMin}.0 or newer`,
    );
  }
}

/** Returns true if the server has refused a command because the connection is not logged in. */
export function demandsLogin(error: unknown): error is Error {
  return Error.isError(error) && error.message.startsWith('NOAUTH');
}

/** Resolves to true if the server says that it is a replica. A replica does not pass published messages on to other servers. */
export async function isReplica(redis: Redis): Promise<boolean> {
  const { role } = await helloOf(redis);
  return role === 'replica';
}

/**
 * Returns the information that a server provides about itself. The user needs no permission for `HELLO`. Rejects only if the server
 * demands a login.
 */
async function helloOf(redis: Redis): Promise<Readonly<Record<string, string | undefined>>> {
  // Redis 6.0 requires the protocol version. Any version but the negotiated one would switch the protocol of the connection.
  const reply = await redis.call('HELLO', (redis.condition ?? redis.options).protocol ?? 2).catch((error: unknown) => {
    if (demandsLogin(error)) throw error;
    return [];
  });
  const words = Array.isArray(reply) ? reply.map(String) : [];
  return Object.fromEntries(words.flatMap((word, index) => (index % 2 === 0 ? [[word, words[index + 1]]] : [])));
}
