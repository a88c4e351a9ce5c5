import type { ExecutionContext } from 'ava';
import { RedisConnection } from '../src/redis-connection.ts';

/** Returns a single connection that has started to connect. It is closed at the end of the test. */
export function connectionTo(t: ExecutionContext, host: string, port: number): RedisConnection {
  const connection = new RedisConnection(
    { options: { host, port }, credentials: async () => ({}), selector: undefined, server: `${host}:${port}` },
    { prepare: (redis) => redis.ping(), probe: (redis) => redis.ping(), onChange: () => {}, onError: () => {} },
  );
  t.teardown(() => connection.close());
  connection.connect();
  return connection;
}
