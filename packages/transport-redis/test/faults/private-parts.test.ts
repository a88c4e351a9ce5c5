// Goal: the transport still delivers and reconnects if a private part of ioredis is gone. Method: real servers, and the real driver with one
// part hidden.
import { redisServer, TcpProxy } from '@paxakos/servers';
import { hidePart } from '@paxakos/testing';
import test from 'ava';
import { Redis } from 'ioredis';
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
