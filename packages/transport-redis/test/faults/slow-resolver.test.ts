// Goal: a slow resolver does not keep a node off the bus. Method: the test replaces the resolver of Node.js.
import dns from 'node:dns';
import { redisServer } from '@paxakos/servers';
import test from 'ava';
import { connectionTo } from '../open-connection.ts';
import { until } from '../open-node.ts';

test('connect: succeeds if each lookup takes longer than the first timeout, and then resets the timeout', async (t) => {
  const server = await redisServer();
  t.teardown(() => server[Symbol.asyncDispose]());
  const { lookup } = dns;
  t.teardown(() => Object.assign(dns, { lookup }));
  const slowLookup = (_name: string, ...rest: unknown[]) =>
    setTimeout(() => Reflect.apply(lookup, dns, ['127.0.0.1', ...rest]), 4_000);
  Object.assign(dns, { lookup: slowLookup });
  const connection = connectionTo(t, 'redis.test', server.port);
  await until(t, 'the connection is usable', () => connection.downReason === undefined);
  t.is(connection.redis.options.connectTimeout, 3_000);
});

test('connect: doubles the timeout after each ETIMEDOUT up to 30 s, and keeps it after other errors', (t) => {
  const { redis } = connectionTo(t, '127.0.0.1', 1);
  const timeouts = ['ECONNREFUSED', 'ETIMEDOUT', 'ENOTFOUND', 'ETIMEDOUT', 'ETIMEDOUT', 'ETIMEDOUT'].map((code) => {
    redis.emit('error', Object.assign(new Error(code), { code }));
    return redis.options.connectTimeout;
  });
  t.deepEqual(timeouts, [3_000, 6_000, 6_000, 12_000, 24_000, 30_000]);
});
