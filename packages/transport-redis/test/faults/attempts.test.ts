// Goal: each attempt to connect sends the right name, and finds the login and the protocol that the server expects. Method: real servers,
// some of them behind a front.
import { once } from 'node:events';
import { rm } from 'node:fs/promises';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { createServer as createTlsServer } from 'node:tls';
import { certificates, type RedisServerOptions, redisCluster, redisServer, TestResolver } from '@paxakos/servers';
import test, { type ExecutionContext } from 'ava';
import { Redis } from 'ioredis';
import { AttemptSettings } from '../../src/attempt-settings.ts';
import { openNode, reach, until } from '../open-node.ts';

const resolver = new TestResolver();
for (const name of ['bus.test', 'other.test']) resolver.names.set(name, ['127.0.0.1']);

async function serve(t: ExecutionContext, options: RedisServerOptions = {}) {
  const server = await redisServer(options);
  t.teardown(() => server[Symbol.asyncDispose]());
  return server;
}

async function portOf(t: ExecutionContext, front: Server): Promise<number> {
  t.teardown(() => void front.close());
  await once(front.listen(0, '127.0.0.1'), 'listening');
  return (front.address() as AddressInfo).port;
}

/** Passes the bytes of a client on to a server, and the answers back through `rewrite`. */
function forward(near: Socket, port: number, rewrite = (answer: string) => answer): void {
  const far = connect(port, '127.0.0.1');
  near.pipe(far).on('data', (bytes) => near.write(rewrite(bytes.toString('latin1')), 'latin1'));
  for (const socket of [near, far]) socket.on('error', () => {}).on('close', () => [near.destroy(), far.destroy()]);
}

/** Starts a front that ends TLS with a certificate for `name`, and records the server name of each connection. */
async function tlsFront(t: ExecutionContext, name: string, port: number, rewrite?: (answer: string) => string) {
  const { certificate: cert, key, folder } = await certificates(name);
  t.teardown(() => rm(folder, { recursive: true }));
  const names = new Set<unknown>();
  const front = createTlsServer({ cert, key }, (near) => {
    names.add((near as { servername?: unknown }).servername);
    forward(near, port, rewrite);
  });
  return { port: await portOf(t, front), ca: cert, names };
}

test('tls: sends a host name but never an IP address, and checks the certificate against the same', async (t) => {
  const { port } = await serve(t);
  const [named, numbered] = [await tlsFront(t, 'BUS.test', port), await tlsFront(t, '127.0.0.1', port)];
  const open = (host: string, front: typeof named) =>
    openNode(t, 'a', { url: `rediss://${host}:${front.port}`, tls: { ca: front.ca } });
  await open('bus.test', named);
  await open('127.0.0.1', numbered);
  t.deepEqual([[...named.names], [...numbered.names]], [['bus.test'], [false]]);
  await t.throwsAsync(open('127.0.0.1', named), { message: /has a certificate for another name/ });
  await t.throwsAsync(open('bus.test', numbered), { message: /has a certificate for another name/ });
});

test('tls: a redirect sends and checks the name of its target', async (t) => {
  const [only] = await redisCluster(1);
  t.teardown(() => only?.[Symbol.asyncDispose]());
  const port = only?.port ?? 0;
  for (const [host, sent] of [
    ['other.test', 'other.test'],
    ['127.0.0.1', false],
  ] as const) {
    const target = await tlsFront(t, host, port);
    const moved = `-MOVED 1 ${host}:${target.port}\r\n`;
    const seed = await tlsFront(t, 'bus.test', port, (answer) => (/ssubscribe|^:\d/.test(answer) ? moved : answer));
    await openNode(t, 'a', { url: `rediss+cluster://bus.test:${seed.port}`, tls: { ca: [seed.ca, target.ca] } });
    t.deepEqual([[...seed.names], [...target.names]], [['bus.test'], [sent]]);
  }
});

test('tls: sends the name of the primary that the sentinels have announced', (t) => {
  const { options } = new Redis({ sentinels: [{ host: 's', port: 1 }], name: 'n', tls: {}, lazyConnect: true });
  new AttemptSettings(options).apply({});
  t.is((options.natMap as (key: string) => unknown)('primary.test:6379'), null);
  t.deepEqual(options.tls, { servername: 'primary.test' });
});

test('open: falls back to RESP2 if the server demands a login before it admits that it has no HELLO', async (t) => {
  const { port } = await serve(t, { args: ['--requirepass', 'p', '--rename-command', 'HELLO', ''] });
  // Valkey 9 answers like this. The front makes older servers do the same.
  const front = createServer((near) => {
    let isLoggedIn = false;
    forward(near, port, (answer) => {
      isLoggedIn ||= answer.startsWith('+OK');
      return isLoggedIn ? answer : answer.replace(/-ERR unknown command.*/, '-NOAUTH Authentication required.');
    });
  });
  const url = `redis://127.0.0.1:${await portOf(t, front)}`;
  await reach(t, await openNode(t, 'a', { url, password: 'p' }), await openNode(t, 'b', { url, password: 'p' }));
  const wrong = await t.throwsAsync(openNode(t, 'c', { url, password: 'wrong' }), { message: /refused the login/ });
  const missing = await t.throwsAsync(openNode(t, 'c', { url }), { message: /requires a login/ });
  t.like([wrong, missing], [{ isRefusal: true }, { isRefusal: true }]);
});

test('open: a password from a file works with its line end, and the error names stray quotes', async (t) => {
  const { url } = await serve(t, { args: ['--requirepass', 'p'] });
  await t.notThrowsAsync(
    openNode(t, 'a', { url: ` ${url}\r`, username: 'default\r', password: '\ufeffp\r\n', prefix: 'x\r' }),
  );
  const message = /refused the login: .*the password has quotes around it/;
  await t.throwsAsync(openNode(t, 'b', { url, password: '"p"\n' }), { message });
});

test('trouble: a login that the server refuses after a restart is a refusal, and its end is reported', async (t) => {
  const server = await serve(t, { args: ['--requirepass', 'p'] });
  let password = 'p';
  const { troubles } = await openNode(t, 'a', { url: server.url, password: () => password });
  password = 'wrong';
  await server.kill();
  await server.start();
  await until(t, 'the refusal is reported', () => troubles.some(({ isRefusal }) => isRefusal));
  t.falsy(troubles[0]?.isRefusal);
  t.regex(troubles.at(-1)?.reason ?? '', /refused the login: check username and password/);
  password = 'p';
  await until(t, 'the end is reported', () => troubles.at(-1)?.type === 'reconnected');
});

test('trouble: a wrong password is not reported as a missing one if the login takes longer than a probe interval', async (t) => {
  const server = await serve(t, { args: ['--requirepass', 'p'] });
  let [password, logins] = ['p', 0];
  const front = createServer((near) => {
    if (password === 'p') return forward(near, server.port);
    // Hold the commands back, so that the server answers them together.
    near.on('error', () => {}).on('close', () => (logins += 1));
    setTimeout(() => forward(near, server.port), 1_500);
  });
  const url = `redis://127.0.0.1:${await portOf(t, front)}`;
  const { troubles } = await openNode(t, 'a', { url, password: () => password });
  password = 'wrong';
  await server.kill();
  await server.start();
  await until(t, 'both connections are refused', () => logins >= 2 && troubles.some(({ isRefusal }) => isRefusal));
  for (const { isRefusal, reason } of troubles) if (isRefusal) t.regex(reason ?? '', /refused the login/);
});

test('connect: gives an address that Node.js has abandoned after 250 ms an attempt of its own', (t) => {
  const { options } = new Redis({ lazyConnect: true });
  const { family } = options;
  const settings = new AttemptSettings(options);
  const attempts = [
    { code: 'ETIMEDOUT', address: '127.0.0.1' },
    { code: 'ENETUNREACH', address: '::1' },
  ];
  settings.learn(new AggregateError(attempts));
  t.is(options.family, 4);
  settings.learn(new Error('connect ETIMEDOUT'));
  t.is(options.family, family);
});
