// Goal: if a node cannot connect to the bus, one clear error names the setting and the remedy, and contains no secret.
import { rm } from 'node:fs/promises';
import { createServer } from 'node:net';
import { inspect } from 'node:util';
import { isPaxakosError } from '@paxakos/core/contracts';
import {
  type Certificates,
  certificates,
  type RedisServer,
  type RedisServerOptions,
  redisCluster,
  redisServer,
  TcpProxy,
} from '@paxakos/servers';
import test, { type ExecutionContext } from 'ava';
import { Cluster, Redis } from 'ioredis';
import { type RedisTransportOptions, redisTransport } from '../../src/index.ts';

let certs: Certificates;
let plain: RedisServer;
let cluster: RedisServer;
let isReady = false;

test.before(async () => {
  certs = await certificates();
  plain = await redisServer();
  const [only] = await redisCluster(1);
  if (only !== undefined) cluster = only;
  isReady = true;
});

test.after.always(async () => {
  if (isReady) for (const server of [plain, cluster]) await server[Symbol.asyncDispose]();
  await rm(certs.folder, { recursive: true, force: true });
});

async function serve(t: ExecutionContext, options: RedisServerOptions): Promise<RedisServer> {
  const server = await redisServer(options);
  t.teardown(() => server[Symbol.asyncDispose]());
  return server;
}

/** Returns the message with which `open` rejects, and checks that neither the error nor its causes contain a secret. */
async function refusal(t: ExecutionContext, options: RedisTransportOptions): Promise<string> {
  const transport = redisTransport(options);
  const error = await t.throwsAsync(transport.open({ id: 'a' }, () => {}, 'orders'));
  await transport.close();
  t.true(isPaxakosError(error, 'PAXAKOS_TRANSPORT'), String(error));
  t.notRegex(error.message, /\n/);
  t.notRegex(inspect(error, { depth: 9, showHidden: true }), /s3cret/);
  return error.message;
}

/** Like `refusal`, but with a deadline that is far beyond the time limit of the test, so `open` must not wait for it. */
function refusalAtOnce(t: ExecutionContext, options: RedisTransportOptions): Promise<string> {
  return refusal(t, { ...options, openMsMax: 600_000 });
}

async function opens(t: ExecutionContext, options: RedisTransportOptions): Promise<void> {
  const transport = redisTransport(options);
  await t.notThrowsAsync(transport.open({ id: 'a' }, () => {}, 'orders'));
  await transport.close();
}

const clusterUrl = ({ port }: RedisServer) => `redis+cluster://127.0.0.1:${port}`;

test('open: rejects after openMsMax if the address is unreachable, and the error names the url option', async (t) => {
  const openMsMax = 2_000;
  const remedy = /cannot be reached within 2000 ms \(openMsMax\): start it, or check the url option/;
  for (const scheme of ['redis', 'rediss', 'redis+cluster']) {
    const message = await refusal(t, { url: `${scheme}://u:s3cret@127.0.0.1:1`, openMsMax });
    t.regex(message, /127\.0\.0\.1:1 /);
    t.regex(message, remedy);
    t.regex(message, /ECONNREFUSED/);
  }
  const unknown = await refusal(t, { url: 'redis://no.such.host.invalid', insecure: true, openMsMax });
  t.regex(unknown, /no\.such\.host\.invalid:6379 cannot be reached.*check the url option/);
});

test('open: rejects immediately if a password or a key cannot be read or used, and names the option', async (t) => {
  const told = (options: RedisTransportOptions) => refusalAtOnce(t, { url: plain.url, ...options });
  t.is(await told({ passwordFile: '/no/such' }), 'cannot read /no/such (ENOENT): check passwordFile');
  t.is(await told({ tls: { caFile: '/no/such' } }), 'cannot read /no/such (ENOENT): check tls.caFile');
  t.regex(
    await told({ password: () => Promise.reject(new Error('no token')) }),
    /function in password failed.*no token/,
  );
  t.is(
    await told({ password: () => Promise.reject({ status: 403, headers: { authorization: 'Bearer x' } }) }),
    'the function in password failed: { status: 403, … }',
  );
  t.regex(await told({ password: () => undefined as never }), /function in password did not return a string/);
  t.regex(await told({ tls: { cert: certs.certificate, key: () => 's3cret' } }), /check tls\.cert and tls\.key/);
});

test('open: succeeds if the server starts within openMsMax', async (t) => {
  const server = await serve(t, {});
  await server.kill();
  const opening = opens(t, { url: server.url });
  await new Promise((resolve) => setTimeout(resolve, 300));
  await server.start();
  await opening;
});

test('open: rejects after openMsMax if the server accepts connections and never answers', async (t) => {
  const deaf = createServer((client) => client.on('error', () => {}).resume()).listen(0, '127.0.0.1');
  t.teardown(() => deaf.close());
  await new Promise((resolve) => deaf.once('listening', resolve));
  const { port } = deaf.address() as { port: number };
  t.regex(
    await refusal(t, { url: `redis://127.0.0.1:${port}`, openMsMax: 2_000 }),
    /did not answer within 2000 ms \(openMsMax\): check the url option, or see its log$/,
  );
});

for (const protocol of [2, 3] as const) {
  test(`open, RESP${protocol}: rejects a wrong or missing password immediately, and names the options`, async (t) => {
    const { url } = await serve(t, { args: ['--requirepass', 'right'] });
    t.regex(await refusalAtOnce(t, { url, protocol }), /requires a login: set password/);
    t.regex(await refusalAtOnce(t, { url, protocol, password: 's3cret' }), /refused the login: check username and/);
    const wrong = { url: url.replace('//', '//user:s3cret@'), protocol };
    t.regex(await refusalAtOnce(t, wrong), /refused the login/);
    await opens(t, { url, protocol, password: 'right' });
    await opens(t, { url: url.replace('//', '//default:right@'), protocol });
  });
}

test("open: rejects immediately if the server's certificate is not trusted, and the error names the tls option", async (t) => {
  const { url } = await serve(t, { tls: certs });
  t.regex(await refusalAtOnce(t, { url }), /at \S+ has an untrusted certificate: set tls\.ca to its certificate/);
  await opens(t, { url, tls: { ca: certs.certificate } });
});

test('open: the error names the tls option if only one side speaks TLS', async (t) => {
  const { url } = await serve(t, { tls: certs });
  const { port } = plain;
  t.regex(
    await refusal(t, { url: `rediss://127.0.0.1:${port}`, openMsMax: 2_000 }),
    /did not begin TLS within 2000 ms \(openMsMax\): use its port for TLS, or write redis:\/\/ and leave out tls/,
  );
  t.regex(
    await refusal(t, { url: url.replace('rediss', 'redis'), openMsMax: 2_000 }),
    /closed each connection immediately: if it speaks TLS, write rediss:\/\/ or set tls/,
  );
});

test('open: succeeds with the permissions in the README, and rejects immediately with fewer', async (t) => {
  const user = (name: string, ...rules: string[]) => ['--user', name, 'on', '>p', '-@all', 'resetchannels', ...rules];
  const server = await serve(t, {
    args: [
      ...user('enough', '&paxakos:*', '+subscribe', '+publish'),
      ...user('foreign', '&other:*', '+subscribe', '+publish'),
      ...user('publisher', '&paxakos:*', '+publish'),
      ...user('subscriber', '&paxakos:*', '+subscribe'),
    ],
  });
  const { url } = server;
  for (const protocol of [2, 3] as const) await opens(t, { url, protocol, username: 'enough', password: 'p' });
  t.notRegex(await server.command('INFO', 'errorstats'), /errorstat_/, 'the server knew each command');
  const admin = new Redis(url);
  t.teardown(() => admin.disconnect());
  t.deepEqual(await admin.call('ACL', 'LOG'), [], 'the transport used only permitted commands');
  const remedy = /use the channels paxakos:orders:\*: grant the user \+subscribe \+publish &paxakos:orders:\*/;
  for (const username of ['foreign', 'publisher', 'subscriber']) {
    t.regex(await refusalAtOnce(t, { url, username, password: 'p' }), remedy, username);
  }
});

test('open, Redis Cluster: succeeds with the permissions in the README, and rejects if they are for other channels', async (t) => {
  const client = new Redis(cluster.url);
  t.teardown(() => client.disconnect());
  const rules = ['on', '>p', '-@all', 'resetchannels', '+ssubscribe', '+spublish'];
  await client.call('ACL', 'SETUSER', 'enough', ...rules, '&{paxakos:*');
  await client.call('ACL', 'SETUSER', 'foreign', ...rules, '&{other:*');
  const url = clusterUrl(cluster);
  await opens(t, { url, username: 'enough', password: 'p' });
  t.regex(
    await refusalAtOnce(t, { url, username: 'foreign', password: 'p' }),
    /grant the user \+ssubscribe \+spublish &\{paxakos:orders\}:\*/,
  );
});

test('open: rejects immediately if url is for a Redis Cluster but the server is not part of one, or vice versa', async (t) => {
  const alone = /is not part of a Redis Cluster: use redis:\/\/ in url/;
  const clustered = /is part of a Redis Cluster: use redis\+cluster:\/\/ in url, or set client to an ioredis Cluster/;
  t.regex(await refusalAtOnce(t, { url: clusterUrl(plain) }), alone);
  t.regex(await refusalAtOnce(t, { url: cluster.url }), clustered);
  t.regex(await refusalAtOnce(t, { url: cluster.url, protocol: 2 }), clustered);
  const client = new Redis(cluster.url);
  t.teardown(() => client.disconnect());
  t.regex(await refusalAtOnce(t, { client }), clustered);
});

test('open: rejects immediately if the server does not support sharded channels', async (t) => {
  const [old] = await redisCluster(1, ['--rename-command', 'SSUBSCRIBE', '']);
  t.teardown(() => old?.[Symbol.asyncDispose]());
  const url = `redis+cluster://127.0.0.1:${old?.port}`;
  t.regex(await refusalAtOnce(t, { url }), /too old for sharded channels, or forbids them: run Redis 7 or newer/);
});

test('open: rejects immediately if a Redis Cluster server reports version 6', async (t) => {
  // A proxy for the real server that reports an old version.
  const front = createServer((client) => {
    const upstream = new Redis(cluster.url, { lazyConnect: true });
    void upstream.connect().then(() => {
      const { stream } = upstream;
      stream.removeAllListeners('data');
      stream.on('data', (chunk: Buffer) =>
        client.write(chunk.toString('latin1').replace(/(version\r\n\$\d+\r\n)\d/, '$16'), 'latin1'),
      );
      client.on('data', (chunk) => stream.write(chunk)).on('close', () => upstream.disconnect());
    });
    client.on('error', () => {});
  }).listen(0, '127.0.0.1');
  t.teardown(() => front.close());
  await new Promise((resolve) => front.once('listening', resolve));
  const { port } = front.address() as { port: number };
  t.regex(
    await refusalAtOnce(t, { url: `redis+cluster://127.0.0.1:${port}` }),
    /is running version 6\.\d+\.\d+, which is too old for sharded channels: upgrade to 7\.0 or newer/,
  );
});

test('open: rejects for a Redis Cluster without slots, and for a Cluster client that is not connected', async (t) => {
  const [half] = await redisCluster(1);
  t.teardown(() => half?.[Symbol.asyncDispose]());
  const admin = new Redis(half?.url ?? '');
  t.teardown(() => admin.disconnect());
  await admin.call('CLUSTER', 'FLUSHSLOTS');
  const url = `redis+cluster://127.0.0.1:${half?.port}`;
  t.regex(
    await refusal(t, { url, openMsMax: 2_000 }),
    /accepted no connection within 2000 ms \(openMsMax\): see its log \(CLUSTERDOWN .*\)/,
  );
  const client = new Cluster([{ host: '127.0.0.1', port: 1 }], { lazyConnect: true });
  t.regex(await refusal(t, { client }), /Redis Cluster client is not connected: call its connect\(\) first/);
});

test('open: retries while a proxy cuts the connections', async (t) => {
  const proxy = await TcpProxy.start(plain.port);
  t.teardown(() => proxy[Symbol.asyncDispose]());
  proxy.cut();
  const opening = opens(t, { url: `redis://127.0.0.1:${proxy.port}` });
  await new Promise((resolve) => setTimeout(resolve, 200));
  proxy.mend();
  await opening;
});

test('open: the error for a server without AUTH does not reveal the username or password', async (t) => {
  const rename = ['--rename-command', 'AUTH', '', '--rename-command', 'HELLO', ''];
  const { url } = await serve(t, { args: rename });
  const login = url.replace('redis://', 'redis://joe:s3cret@');
  t.regex(await refusalAtOnce(t, { url: login }), /does not know AUTH: leave out username and password/);
});

test('open: the error for a server without PUBLISH does not reveal the published message', async (t) => {
  const { url } = await serve(t, { args: ['--rename-command', 'PUBLISH', ''] });
  const message = await refusalAtOnce(t, { url });
  t.regex(message, /has disabled a command: enable subscribe and publish/);
  t.notRegex(message, /with args|paxakos:/);
});
