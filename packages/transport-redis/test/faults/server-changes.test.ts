// Goal: nodes stay on the bus if the server's role, password or certificates change, or if its buffers are small. Method: real servers,
// which the test reconfigures.
import { once } from 'node:events';
import { copyFile, rm } from 'node:fs/promises';
import { type AddressInfo, connect, createServer } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import { type Certificates, certificates, type RedisServerOptions, redisServer, TcpProxy } from '@paxakos/servers';
import test, { type ExecutionContext } from 'ava';
import { redisTransport } from '../../src/index.ts';
import { type OpenNode, openNode, reach, until } from '../open-node.ts';
import { endProcess, forkEcho } from '../redis-fixture.ts';

async function serve(t: ExecutionContext, options: RedisServerOptions = {}) {
  const server = await redisServer(options);
  t.teardown(() => server[Symbol.asyncDispose]());
  return server;
}

/** Starts two unrelated servers, and an address that leads to the first one. */
async function twoServers(t: ExecutionContext) {
  const [first, second] = [await serve(t), await serve(t, { args: ['--repl-diskless-sync-delay', '0'] })];
  const name = await TcpProxy.start(first.port);
  t.teardown(() => name[Symbol.asyncDispose]());
  return { first, second, name, url: `redis://127.0.0.1:${name.port}` };
}

/**
 * Starts a proxy, and returns its URL. If `refusalOf` returns an error reply for some commands, the proxy sends this reply for each of
 * them instead of passing them on. Connections are numbered from 1.
 */
async function refusingProxy(
  t: ExecutionContext,
  port: number,
  refusalOf: (commands: string, connection: number) => string | undefined,
): Promise<string> {
  let connections = 0;
  const proxy = createServer((client) => {
    connections += 1;
    const connection = connections;
    const upstream = connect(port, '127.0.0.1');
    upstream.on('error', () => client.destroy()).pipe(client);
    client.on('error', () => {}).on('close', () => upstream.destroy());
    client.on('data', (chunk) => {
      const commands = chunk.toString();
      const refusal = refusalOf(commands, connection);
      if (refusal === undefined) upstream.write(chunk);
      else client.write(`-${refusal}\r\n`.repeat(commands.match(/^\*\d+\r\n/gm)?.length ?? 0));
    });
  }).listen(0, '127.0.0.1');
  t.teardown(() => proxy.close());
  await once(proxy, 'listening');
  return `redis://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
}

const firstLoss = ({ troubles }: OpenNode) => troubles.find(({ type }) => type === 'disconnected')?.reason ?? '';

test('H93 a node leaves a primary that has become a replica, and is heard again', async (t) => {
  const { first, second, name, url } = await twoServers(t);
  const [a, b] = [await openNode(t, 'a', { url }), await openNode(t, 'b', { url: second.url })];
  name.retarget(second.port);
  await first.command('replicaof', '127.0.0.1', `${second.port}`);
  await reach(t, a, b);
  await reach(t, b, a);
  t.regex(firstLoss(a), /it is a replica/);
});

for (const [moved, type] of [
  ['publishes', 'normal'],
  ['subscribes', 'pubsub'],
] as const) {
  test(`H93 a node reconnects if only the connection that ${moved} has moved to another primary`, async (t) => {
    const { first, second, name, url } = await twoServers(t);
    const [a, b] = [await openNode(t, 'a', { url }), await openNode(t, 'b', { url: second.url })];
    name.retarget(second.port);
    await first.command('client', 'kill', 'type', type);
    await reach(t, a, b);
    await reach(t, b, a);
    t.true(a.troubles.some(({ reason = '' }) => reason.includes('do not come back to it (at ')));
  });
}

test('open: rejects after openMsMax if the server stays a replica', async (t) => {
  const { url } = await serve(t, { args: ['--replicaof', '127.0.0.1 1'] });
  const opening = redisTransport({ url, openMsMax: 4_000 }).open({ id: 'a' }, () => {}, 'main');
  await t.throwsAsync(opening, {
    code: 'PAXAKOS_TRANSPORT',
    message: /did not become a primary.*address of the primary/,
  });
});

test('open: does not accept a replica that answers so slowly that two checks of its role overlap', async (t) => {
  const { port } = await serve(t, { args: ['--replicaof', '127.0.0.1 1'] });
  // The first check waits until the next greeting arrives. That greeting is answered after the node has begun to close the connection.
  const proxy = createServer({ allowHalfOpen: true }, (client) => {
    const upstream = connect(port, '127.0.0.1').on('error', () => {});
    upstream.pipe(client);
    let hasGreeted = false;
    let held: Buffer | undefined;
    client.on('error', () => {}).on('close', () => upstream.destroy());
    client.on('data', (chunk: Buffer) => {
      if (held !== undefined) {
        upstream.write(held);
        setTimeout(() => upstream.write(chunk), 50);
      } else if (hasGreeted && /hello/i.test(chunk.toString())) held = chunk;
      else upstream.write(chunk);
      hasGreeted ||= /publish/i.test(chunk.toString());
    });
  }).listen(0, '127.0.0.1');
  t.teardown(() => proxy.close());
  await once(proxy, 'listening');
  const transport = redisTransport({
    url: `redis://127.0.0.1:${(proxy.address() as AddressInfo).port}`,
    openMsMax: 5_000,
  });
  t.teardown(() => transport.close());
  await t.throwsAsync(
    transport.open({ id: 'a' }, () => {}, 'main'),
    { code: 'PAXAKOS_TRANSPORT' },
  );
});

for (const protocol of [2, 3] as const) {
  test(`open, RESP${protocol}: rejects a replica even if HELLO needs an argument, as in Redis 6.0`, async (t) => {
    const { port } = await serve(t, { args: ['--replicaof', '127.0.0.1 1'] });
    const url = await refusingProxy(t, port, (commands) =>
      /^\*1\r\n\$5\r\nhello/i.test(commands) ? "ERR wrong number of arguments for 'hello' command" : undefined,
    );
    const transport = redisTransport({ url, protocol, openMsMax: 4_000 });
    t.teardown(() => transport.close());
    await t.throwsAsync(
      transport.open({ id: 'a' }, () => {}, 'main'),
      { message: /did not become a primary/ },
    );
  });
}

test('H94 a node reads the password again if it has reconnected with an empty password over RESP2', async (t) => {
  const server = await serve(t, { args: ['--requirepass', 'p'] });
  let emptyReads = 0;
  const password = () => {
    emptyReads -= 1;
    return emptyReads >= 0 ? '' : 'p';
  };
  const a = await openNode(t, 'a', { url: server.url, protocol: 2, password });
  emptyReads = Number.POSITIVE_INFINITY;
  await server.kill();
  await server.start();
  // At least one connection reaches the restarted server without a password.
  emptyReads = 2;
  await until(t, 'the recovery is reported', () => a.troubles.some(({ type }) => type === 'reconnected'));
});

for (const [verb, expired] of [
  ['subscribes', 1],
  ['publishes', 2],
] as const) {
  test(`H94 a node reconnects if the login of the connection that ${verb} expires`, async (t) => {
    const server = await serve(t);
    let isExpired = false;
    const url = await refusingProxy(t, server.port, (_, connection) =>
      isExpired && connection === expired ? 'NOAUTH Authentication required.' : undefined,
    );
    const a = await openNode(t, 'a', { url });
    isExpired = true;
    await until(t, 'the recovery is reported', () => a.troubles.some(({ type }) => type === 'reconnected'));
    t.regex(firstLoss(a), /NOAUTH/);
  });
}

test('H94 a node calls the password function for each attempt, even after the function has failed or hung', async (t) => {
  const server = await serve(t);
  await server.command('acl', 'setuser', 'u', 'on', '>old', '+@all', 'allchannels');
  let current = () => Promise.resolve('old');
  const a = await openNode(t, 'a', { url: server.url, username: 'u', password: () => current() });
  const b = await openNode(t, 'b', { url: server.url });
  const failures = [() => Promise.reject(new Error('no token')), () => new Promise<string>(() => {})];
  current = () => failures.shift()?.() ?? Promise.resolve('new');
  await server.command('acl', 'setuser', 'u', 'resetpass', '>new');
  await server.command('client', 'kill', 'user', 'u');
  await until(t, 'the recovery is reported', () => a.troubles.some(({ type }) => type === 'reconnected'));
  await reach(t, a, b);
  await reach(t, b, a);
});

test('H94 nodes use a new authority, certificate and key from their files or functions', async (t) => {
  const [files, next] = [await certificates(), await certificates()];
  for (const { folder } of [files, next]) t.teardown(() => rm(folder, { recursive: true, force: true }));
  const server = await serve(t, { tls: files, args: ['--tls-auth-clients', 'yes'] });
  const { certificateFile, keyFile } = files;
  let current: Certificates = files;
  const { url } = server;
  const a = await openNode(t, 'a', { url, tls: { caFile: certificateFile, certFile: certificateFile, keyFile } });
  const certificate = () => current.certificate;
  const b = await openNode(t, 'b', { url, tls: { ca: certificate, cert: certificate, key: async () => current.key } });
  await server.kill();
  // For a while, the certificate does not match the key.
  await copyFile(next.certificateFile, certificateFile);
  await delay(1_000);
  await copyFile(next.keyFile, keyFile);
  current = next;
  await server.start();
  await reach(t, a, b);
  await reach(t, b, a);
});

test('a burst of 24 MiB to a node that pauses does not overflow a server buffer of 8 MB, and arrives completely', async (t) => {
  const server = await serve(t, { args: ['--client-output-buffer-limit', 'pubsub 8mb 0 0'] });
  const [a, b] = [await openNode(t, 'a', { url: server.url }), await openNode(t, 'b', { url: server.url })];
  const child = await forkEcho({ url: server.url }, 'r', a.id);
  t.teardown(() => endProcess(child));
  child.kill('SIGSTOP');
  // The node echoes only the small frames.
  const numbers = Array.from({ length: 384 }, (_, index) => `${index}`);
  for (const number of numbers) for (const text of ['x'.repeat(65_536), number]) a.send([{ id: 'r' }], text);
  await reach(t, a, b);
  t.notRegex(server.output, /output buffer limits/);
  child.kill('SIGCONT');
  await until(t, 'all numbers are echoed', () => a.frames.length === numbers.length);
  t.deepEqual(a.frames, numbers);
  t.deepEqual(a.troubles, []);
});
