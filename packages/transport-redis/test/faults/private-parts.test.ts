// Goal: the transport still delivers and reconnects if a private part of ioredis is gone. Method: real servers, and the real driver with one
// part hidden.
import { redisServer, TcpProxy } from '@paxakos/servers';
import { hidePart } from '@paxakos/testing';
import test from 'ava';
import { Redis, type RedisOptions } from 'ioredis';
import { AttemptSettings } from '../../src/attempt-settings.ts';
import { openNode, reach, until } from '../open-node.ts';

// The password of a connection is the name of its hidden part.
const connect = Reflect.get(Redis.prototype, 'connect');
Redis.prototype.connect = function (this: Redis) {
  hidePart(this, String(this.options.password), 'node_modules/ioredis');
  return connect.call(this);
};

for (const password of ['stream', 'condition'])
  test(`without ${password}, a node keeps a working connection, and replaces a silent one`, async (t) => {
    const server = await redisServer({ args: ['--requirepass', password] });
    const proxy = await TcpProxy.start(server.port);
    for (const each of [server, proxy]) t.teardown(() => each[Symbol.asyncDispose]());
    const b = await openNode(t, 'b', { url: server.url, password });
    const a = await openNode(t, 'a', { url: `redis://127.0.0.1:${proxy.port}`, password });
    await reach(t, b, a);
    proxy.hold();
    await until(t, 'the loss is reported', () => a.troubles.some(({ type }) => type === 'disconnected'));
    proxy.mend();
    await reach(t, a, b);
    await reach(t, b, a);
    t.deepEqual(
      b.troubles.filter(({ type, peer }) => type === 'disconnected' && peer === undefined),
      [],
    );
  });

test('without the command in an error, a demand for a login still leads to one attempt with RESP2', (t) => {
  const options = { password: 'p' };
  const settings = new AttemptSettings(options);
  const error = new Error('NOAUTH Authentication required.');
  t.deepEqual([settings.learn(error), settings.learn(error)], [true, false]);
  t.like(options, { protocol: 2 });
});

test('if ioredis does not call natMap, Node.js checks the certificate against the host of the primary', (t) => {
  // ioredis fills in this host, and ignores it if there are sentinels.
  const options: RedisOptions = { host: 'localhost', sentinels: [{ host: 'sentinel.test' }], tls: { ca: 'ca' } };
  new AttemptSettings(options).apply({});
  t.deepEqual(options.tls, { ca: 'ca' });
});

test.serial(
  'if ioredis ignores changes of its options, a node with fixed settings connects and reconnects',
  async (t) => {
    const hiding = Reflect.get(Redis.prototype, 'connect');
    const parseOptions = Reflect.get(Redis.prototype, 'parseOptions');
    t.teardown(() => void Object.assign(Redis.prototype, { connect: hiding, parseOptions }));
    const first = new WeakMap<Redis, RedisOptions>();
    Object.assign(Redis.prototype, {
      parseOptions(this: Redis, ...given: unknown[]): void {
        parseOptions.apply(this, given);
        first.set(this, { ...this.options });
      },
      connect(this: Redis) {
        Object.assign(this.options, first.get(this));
        return connect.call(this);
      },
    });
    const server = await redisServer();
    const proxy = await TcpProxy.start(server.port);
    for (const each of [server, proxy]) t.teardown(() => each[Symbol.asyncDispose]());
    const b = await openNode(t, 'b', { url: server.url });
    const a = await openNode(t, 'a', { url: `redis://127.0.0.1:${proxy.port}` });
    proxy.cut();
    await until(t, 'the loss is reported', () => a.troubles.some(({ type }) => type === 'disconnected'));
    proxy.mend();
    await reach(t, a, b);
  },
);
