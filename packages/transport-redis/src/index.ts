export type { RedisTlsOptions, Renewable } from './credentials.ts';
export { type RedisTransport, redisTransport } from './redis-transport.ts';
export { redisTransportFromUrl as transportFromUrl } from './redis-transport-from-url.ts';
export type { OtherRedisClient, RedisTransportOptions } from './redis-transport-options.ts';
