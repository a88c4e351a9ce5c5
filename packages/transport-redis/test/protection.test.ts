// Goal: a server beyond loopback needs a login, in whichever form it is given (H127). Method: check options, which connects to nothing.
import test from 'ava';
import { Redis, type RedisOptions } from 'ioredis';
import { type RedisTransportOptions, redisTransport } from '../src/index.ts';

const url = 'redis://0.0.0.0:1';
const sentinels = [{ host: '0.0.0.0', port: 1 }];
const given = (options: RedisOptions) => ({ client: new Redis({ ...options, lazyConnect: true } as object) });
const check = async (options: RedisTransportOptions) => await redisTransport(options).checkProtection?.({ id: 'a' });

test('H127 checkProtection: refuses a server beyond loopback without a password or a client certificate', async (t) => {
  const message = /^transport would use the Redis server at "0.0.0.0" without a login/;
  for (const options of [
    { url, password: '' },
    { url, tls: { caFile: 'ca.crt' } },
    { url: 'redis+cluster://127.0.0.1:1,0.0.0.0:1' },
    given({ host: '0.0.0.0' }),
    given({ sentinels, name: 'main' }),
  ])
    await t.throwsAsync(check(options), { code: 'PAXAKOS_INVALID', message });
  await t.throwsAsync(
    redisTransport({ url }).open({ id: 'a' }, () => {}, 'main'),
    { message },
  );
});

test('checkProtection: accepts each form of a login, insecure, and a server on this machine', async (t) => {
  for (const options of [
    { url: 'redis://:hush@0.0.0.0:1' },
    { url, password: () => 'hush' },
    { url, passwordFile: 'password' },
    { url, tls: { certFile: 'a.crt' } },
    { url, insecure: true },
    given({ sentinels, name: 'main', password: 'hush' }),
    given({ path: '/run/redis.sock' }),
    given({}),
  ])
    await t.notThrowsAsync(check(options));
});
