// Goal: if the client that the application passes uses sentinels, the transport uses them too, and its errors name the server at fault.
// Method: real sentinels, and a real failover.
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import { freePort, redisSentinel, redisServer, TcpProxy } from '@paxakos/servers';
import test, { type ExecutionContext } from 'ava';
import { Redis, type RedisOptions } from 'ioredis';
import { RedisConnection } from '../../src/redis-connection.ts';
import { livenessMs, openNode, reach, until } from '../open-node.ts';

async function serve(t: ExecutionContext, ...args: string[]) {
  const server = await redisServer({ args });
  t.teardown(() => server[Symbol.asyncDispose]());
  return server;
}

/** Starts a sentinel that watches the primary `main` at a port. Resolves to its own port. */
async function sentinelOf(t: ExecutionContext, primaryPort: number, ...settings: string[]): Promise<number> {
  const sentinel = await redisSentinel(primaryPort, ...settings);
  t.teardown(() => sentinel[Symbol.asyncDispose]());
  return sentinel.port;
}

function clientOf(t: ExecutionContext, ports: number[], options: Omit<RedisOptions, 'replyMapping'> = {}): Redis {
  const sentinels = ports.map((port) => ({ host: '127.0.0.1', port }));
  const client = new Redis({ sentinels, name: 'main', lazyConnect: true, ...options });
  t.teardown(() => client.disconnect());
  return client;
}

/** Resolves to the first failure of `open` that matches. On a busy machine, a short `openMsMax` can end before the first answer. */
async function timeoutOf(t: ExecutionContext, client: Redis, pattern: RegExp, before = () => {}): Promise<string> {
  for (let openMsMax = 250; ; openMsMax *= 2) {
    before();
    const { message } = await t.throwsAsync(openNode(t, 'a', { client, openMsMax }), { code: 'PAXAKOS_TRANSPORT' });
    if (pattern.test(message) || openMsMax > livenessMs / 4) return message;
  }
}

test("client: if the application's client uses sentinels, the nodes follow a failover to the new primary", async (t) => {
  const primary = await serve(t);
  const replica = await serve(t, '--replicaof', `127.0.0.1 ${primary.port}`, '--repl-diskless-sync-delay', '0');
  const quick = ['sentinel down-after-milliseconds main 500', 'sentinel failover-timeout main 5000'];
  const port = await sentinelOf(t, primary.port, ...quick);
  const admin = new Redis(port);
  t.teardown(() => admin.disconnect());
  const replicas = async () => {
    const known: unknown = await admin.call('SENTINEL', 'replicas', 'main');
    return JSON.stringify(known).includes('"master-link-status","ok"');
  };
  let isLinked = false;
  const look = () => {
    void replicas().then((now) => {
      isLinked = now;
    });
  };
  await until(t, 'the sentinel knows the replica', () => isLinked, look);
  const client = clientOf(t, [port]);
  const a = await openNode(t, 'a', { client });
  const b = await openNode(t, 'b', { client });
  await reach(t, a, b);
  await primary.kill();
  await until(t, 'the recovery is reported', () =>
    [a, b].every(({ troubles }) => troubles.some(({ type }) => type === 'reconnected')),
  );
  await reach(t, a, b);
  await reach(t, b, a);
  t.regex(a.troubles.find(({ type }) => type === 'disconnected')?.reason ?? '', new RegExp(`:${primary.port}\\)$`));
  await replica.kill();
  await until(t, 'the loss of the new primary is reported', () =>
    a.troubles.some(({ reason }) => reason?.endsWith(`(at 127.0.0.1:${replica.port})`)),
  );
});

for (const isLastDead of [false, true])
  test(`sentinels: a connection that the primary closes is not blamed on them${isLastDead ? ', even if one is dead' : ''}`, async (t) => {
    const primary = await serve(t);
    const running = await Promise.all((isLastDead ? [1, 2] : [1, 2, 3]).map(() => sentinelOf(t, primary.port)));
    const ports = isLastDead ? [...running, await freePort()] : running;
    const { troubles } = await openNode(t, 'a', { client: clientOf(t, ports) });
    const reported = (wanted: string) => troubles.filter(({ type }) => type === wanted);
    // ioredis asks the next sentinel for each connection, so the losses lead it beyond the end of its list.
    for (let losses = 1; losses <= 5; losses += 1) {
      await primary.command('CLIENT', 'KILL', 'TYPE', 'pubsub');
      await until(t, 'the recovery is reported', () => reported('reconnected').length >= losses);
    }
    for (const { reason } of reported('disconnected')) t.notRegex(reason ?? '', /sentinel/);
  });

test('sentinels: a connection reports no error if ioredis only reaches the end of its list', async (t) => {
  const primary = await serve(t);
  const { options } = clientOf(t, [await sentinelOf(t, primary.port)]);
  const errors: unknown[] = [];
  const ping = (redis: Redis) => redis.ping();
  const connection = new RedisConnection(
    { options, credentials: async () => ({}), selector: undefined, server: 'main' },
    { prepare: ping, probe: ping, onChange: () => {}, onError: (error) => errors.push(error) },
  );
  t.teardown(() => connection.close());
  connection.connect();
  await until(t, 'the connection is usable', () => connection.downReason === undefined);
  connection.reconnect('for the test');
  await until(t, 'the connection is usable again', () => connection.downReason === undefined);
  t.deepEqual(errors, []);
});

test('sentinels: open blames a silent primary, although the sentinel had failed at first', async (t) => {
  const [primary, announced] = [await TcpProxy.start((await serve(t)).port), await freePort()];
  const sentinel = await TcpProxy.start(await sentinelOf(t, announced));
  for (const proxy of [primary, sentinel]) t.teardown(() => proxy[Symbol.asyncDispose]());
  primary.hold();
  const client = clientOf(t, [sentinel.port], {
    natMap: { [`127.0.0.1:${announced}`]: { host: '127.0.0.1', port: primary.port } },
    sentinelRetryStrategy: () => {
      sentinel.mend();
      return 1;
    },
  });
  const message = new RegExp(`server at 127.0.0.1:${primary.port} did not answer`);
  t.regex(await timeoutOf(t, client, message, () => sentinel.cut()), message);
});

test('open: names the primary that refuses the login', async (t) => {
  const primary = await serve(t, '--requirepass', 'secret');
  const port = await sentinelOf(t, primary.port, 'sentinel auth-pass main secret');
  for (const [options, problem] of [
    [{ password: 'wrong' }, 'refused the login'],
    [{}, 'requires a login'],
  ] as const) {
    const message = new RegExp(`^the Redis server at 127.0.0.1:${primary.port} ${problem}`);
    const error = await t.throwsAsync(openNode(t, 'a', { client: clientOf(t, [port], options) }), { message });
    t.like(error, { isRefusal: true });
  }
});

test('open: names each sentinel that refuses the login, and needs only one that accepts it', async (t) => {
  const primary = await serve(t);
  const ports = await Promise.all(['one', 'two'].map((word) => sentinelOf(t, primary.port, `requirepass ${word}`)));
  const refusals = ports.map(
    (port) => `127.0.0.1:${port} refused the login: check sentinelUsername and sentinelPassword`,
  );
  for (const options of [{ sentinelPassword: 'mistyped' }, {}]) {
    const message = new RegExp(refusals.join('.*'));
    const error = await t.throwsAsync(openNode(t, 'a', { client: clientOf(t, ports, options) }), { message });
    t.like(error, { code: 'PAXAKOS_TRANSPORT', isRefusal: true });
    t.notRegex(error.message, /mistyped|localhost|openMsMax/);
  }
  await openNode(t, 'a', { client: clientOf(t, ports, { sentinelPassword: 'two' }) });
});

test('open: after openMsMax, names what each sentinel has answered, or the primary that cannot be reached', async (t) => {
  const [dead, absent] = [await freePort(), await freePort()];
  const [open, locked] = [await sentinelOf(t, dead), await sentinelOf(t, dead, 'requirepass secret')];
  const silent = await TcpProxy.start(open);
  t.teardown(() => silent[Symbol.asyncDispose]());
  silent.hold();
  for (const [client, text] of [
    [clientOf(t, [locked, absent]), `${locked} refused the login.*${absent} cannot be reached`],
    [clientOf(t, [open], { name: 'other' }), `primary "other".*${open} does not know this name`],
    [clientOf(t, [open]), `server at 127.0.0.1:${dead} cannot be reached .* check the client option`],
    [clientOf(t, [silent.port]), `server at 127.0.0.1:${silent.port} \\(sentinel\\) did not answer`],
  ] as const)
    t.regex(await timeoutOf(t, client, new RegExp(text)), new RegExp(text));
});

test('open: asks the next sentinel if one is silent, and waits for that one only once', async (t) => {
  const port = await sentinelOf(t, (await serve(t)).port);
  let questions = 0;
  const silent = createServer((socket) => {
    questions += 1;
    socket.resume().on('error', () => {});
  });
  await once(silent.listen(0, '127.0.0.1'), 'listening');
  t.teardown(() => void silent.close());
  await openNode(t, 'a', { client: clientOf(t, [(silent.address() as AddressInfo).port, port]) });
  t.is(questions, 1);
});

test('client: natMap translates the address that the sentinels announce', async (t) => {
  const [announced, primary] = [await freePort(), await serve(t)];
  const natMap = { [`127.0.0.1:${announced}`]: { host: '127.0.0.1', port: primary.port } };
  const client = clientOf(t, [await sentinelOf(t, announced)], { natMap });
  await reach(t, await openNode(t, 'a', { client }), await openNode(t, 'b', { client }));
});

test('failoverDetector: listens again to a lost sentinel, and close leaves no promise unhandled meanwhile', async (t) => {
  const primary = await serve(t);
  const proxy = await TcpProxy.start(await sentinelOf(t, primary.port));
  t.teardown(() => proxy[Symbol.asyncDispose]());
  const admin = new Redis(proxy.port, { retryStrategy: null });
  t.teardown(() => admin.disconnect());
  const client = clientOf(t, [proxy.port], { failoverDetector: true, sentinelReconnectStrategy: () => 1 });
  const nodes = await Promise.all(Array.from({ length: 8 }, (_, at) => openNode(t, `n${at}`, { client })));
  const subscribers = async () =>
    String(await admin.call('CLIENT', 'LIST', 'TYPE', 'pubsub')).split(' sub=1 ').length - 1;
  const loseSentinel = async () => {
    while ((await subscribers()) < nodes.length) await delay(10);
    await admin.call('CLIENT', 'KILL', 'TYPE', 'pubsub');
  };
  await loseSentinel();
  proxy.delay(25);
  await loseSentinel();
  // Each transport closes at another step of its reconnection. AVA fails on an unhandled rejection.
  await Promise.all(nodes.map(({ transport }, at) => delay(at * 15).then(() => transport.close())));
  let left = await subscribers();
  for (const end = Date.now() + livenessMs; left > 0 && Date.now() < end;) left = await subscribers();
  t.is(left, 0);
});

test('failoverDetector: the nodes leave the old primary as soon as the sentinel announces the new one', async (t) => {
  const primary = await serve(t);
  await serve(t, '--replicaof', `127.0.0.1 ${primary.port}`, '--repl-diskless-sync-delay', '0');
  const port = await sentinelOf(t, primary.port);
  const admin = new Redis(port);
  t.teardown(() => admin.disconnect());
  const client = clientOf(t, [port], { failoverDetector: true });
  const [a, b] = [await openNode(t, 'a', { client }), await openNode(t, 'b', { client })];
  while (String(await admin.call('CLIENT', 'LIST', 'TYPE', 'pubsub')).split(' sub=1 ').length <= 2) await delay(10);
  // The sentinel refuses until it knows the replica.
  while ((await admin.call('SENTINEL', 'FAILOVER', 'main').catch(() => {})) !== 'OK') await delay(100);
  await until(t, 'both have moved', () =>
    [a, b].every(({ troubles }) => troubles.some(({ type }) => type === 'reconnected')),
  );
  t.regex(a.troubles[0]?.reason ?? '', /the sentinels have a new primary/);
  await reach(t, a, b);
});

test.serial(
  'open: if ioredis rewords its errors, a good sentinel is still found, and a refusal still fails',
  async (t) => {
    const emit = Reflect.get(Redis.prototype, 'emit');
    Redis.prototype.emit = function (this: Redis, event: string, ...given: unknown[]) {
      return emit.call(this, event, ...(/error/i.test(event) ? [new Error('other words')] : given));
    };
    t.teardown(() => void Object.assign(Redis.prototype, { emit }));
    const primary = await serve(t);
    const ports = await Promise.all(['one', 'two'].map((word) => sentinelOf(t, primary.port, `requirepass ${word}`)));
    t.regex(await timeoutOf(t, clientOf(t, ports), /other words/), /other words/);
    const client = clientOf(t, ports, { sentinelPassword: 'two' });
    await reach(t, await openNode(t, 'a', { client }), await openNode(t, 'b', { client }));
  },
);
