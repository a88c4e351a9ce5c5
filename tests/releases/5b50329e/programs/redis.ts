import { type RedisTransport, redisTransport } from '@paxakos/transport-redis';

// The options are the same on every node. The nodes find each other by id. `rediss+cluster://` uses a Redis Cluster.
export const transport: RedisTransport = redisTransport({
  url: 'rediss://10.0.0.1:6379',
  username: 'orders',
  password: process.env['REDIS_PASSWORD'] ?? '',
});
