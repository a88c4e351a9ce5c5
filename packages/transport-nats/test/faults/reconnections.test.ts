// Goal: every attempt to connect, not only the first, sends and checks the right name, survives its own faults, and can be ended. Method:
// real servers, whose certificates contain one name each.
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { rm } from 'node:fs/promises';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { createServer as createTlsServer } from 'node:tls';
import { type Certificates, certificates, freePort, natsServer, TcpProxy, TestResolver } from '@paxakos/servers';
import test, { type ExecutionContext } from 'ava';
import { type NatsTransportOptions, natsTransport } from '../../src/index.ts';
import { type OpenNode, openNode, until } from '../open-node.ts';

const resolver = new TestResolver();
resolver.names.set('bus.test', ['127.0.0.1']);

async function issue(t: ExecutionContext, name: string): Promise<Certificates> {
  const issued = await certificates(name);
  t.teardown(() => rm(issued.folder, { recursive: true }));
  return issued;
}

const tlsConfig = ({ certificateFile, keyFile }: Certificates) =>
  `tls { cert_file: "${certificateFile}", key_file: "${keyFile}", timeout: 60 }`;

async function serve(t: ExecutionContext, config = '') {
  const server = await natsServer({ config });
  t.teardown(() => server[Symbol.asyncDispose]());
  return server;
}

async function opens(options: NatsTransportOptions): Promise<void> {
  await using transport = natsTransport(options);
  await transport.open({ id: 'a' }, () => {}, 'main');
}

const reports = (t: ExecutionContext, node: OpenNode, type: string, reason = /^/) =>
  until(t, `${type} ${reason}`, () =>
    node.troubles.some((each) => each.type === type && reason.test(each.reason ?? '')),
  );

test('tls: a server at an IP address needs a certificate for that address, also at a reconnection', async (t) => {
  const [right, wrong] = [await issue(t, '127.0.0.1'), await issue(t, 'localhost')];
  const server = await serve(t, tlsConfig(right));
  const options = { servers: server.url, tls: { ca: `${right.certificate}\n${wrong.certificate}` } };
  const a = await openNode(t, 'a', options);
  await server.kill();
  server.configure(tlsConfig(wrong));
  await server.start();
  await t.throwsAsync(opens(options), { message: /has a certificate for another name: .*127\.0\.0\.1/ });
  await reports(t, a, 'disconnected', /has a certificate for another name/);
  t.true(a.troubles.at(-1)?.isRefusal);
  await server.kill();
  server.configure(tlsConfig(right));
  await server.start();
  await reports(t, a, 'reconnected');
});

for (const name of ['bus.test', '127.0.0.1']) {
  test(`tls: a server that was discovered after connecting to ${name} may have a certificate for ${name}`, async (t) => {
    const [issued, route] = [await issue(t, name), await freePort()];
    const cluster = (rest: string) => `${tlsConfig(issued)}\ncluster { name: test, ${rest} }`;
    const first = await serve(t, cluster(`listen: "127.0.0.1:${route}"`));
    const options = { servers: `${name}:${first.port}`, tls: { caFile: issued.certificateFile } };
    const a = await openNode(t, 'a', options);
    // The driver distrusts the servers that a greeting names before TLS begins, so the second server joins later.
    await serve(t, cluster(`listen: "127.0.0.1:${await freePort()}", routes: ["nats-route://127.0.0.1:${route}"]`));
    await until(t, 'the first server announces the second', announces(first.port));
    await first.kill();
    await reports(t, a, 'reconnected');
  });
}

/** Returns a function that tells whether a server lists another one in its greeting. */
function announces(port: number): () => boolean {
  let isListed = false;
  return () => {
    const socket = connect(port, '127.0.0.1').on('error', () => {});
    socket.once('data', (info) => {
      isListed ||= /"connect_urls":\[[^\]]*,/.test(String(info));
      socket.destroy();
    });
    return isListed;
  };
}

test('tls: sends a host name to a front, but never an IP address', async (t) => {
  for (const [host, sent] of [
    ['bus.test', 'bus.test'],
    ['127.0.0.1', false],
  ] as const) {
    const { certificate: cert, key } = await issue(t, host);
    const names: unknown[] = [];
    const front = createTlsServer({ cert, key }, (near) => {
      names.push((near as { servername?: unknown }).servername);
      near.destroy();
    }).listen(0, '127.0.0.1');
    t.teardown(() => void front.close());
    await once(front, 'listening');
    const servers = `${host}:${(front.address() as AddressInfo).port}`;
    await using transport = natsTransport({ servers, tls: { ca: cert, handshakeFirst: true }, openMsMax: 60_000 });
    transport.open({ id: 'a' }, () => {}, 'main').catch(() => {});
    await until(t, 'the front is reached', () => names.length > 0);
    t.is(names[0], sent);
  }
});

test('tls: a reset right after the greeting of the server does not end the process', async (t) => {
  const { certificateFile: caFile } = await issue(t, '127.0.0.1');
  let resets = 0;
  const balancer = createServer((socket) => {
    socket.on('error', () => {}).write('INFO {"tls_required":true,"proto":1,"version":"2.9.0"}\r\n');
    // Reading a file takes four turns of the event loop. Each reset arrives one turn later than the one before.
    const after = (turns: number): unknown => (turns === 0 ? socket.resetAndDestroy() : setImmediate(after, turns - 1));
    resets += 1;
    after(resets);
  }).listen(0, '127.0.0.1');
  t.teardown(() => void balancer.close());
  await once(balancer, 'listening');
  const servers = `127.0.0.1:${(balancer.address() as AddressInfo).port}`;
  await using transport = natsTransport({ servers, tls: { caFile }, openMsMax: 60_000 });
  transport.open({ id: 'a' }, () => {}, 'main').catch(() => {});
  await until(t, 'the client tries again', () => resets >= 6);
});

test('reconnect: continues after the authenticator has thrown', async (t) => {
  const server = await serve(t, 'authorization { token: t }');
  const results = ['t', undefined];
  const authenticator = () => {
    const token = results.length > 0 ? results.shift() : 't';
    if (token === undefined) throw new Error('the file is being replaced');
    return { auth_token: token };
  };
  const a = await openNode(t, 'a', { servers: server.url, authenticator });
  await server.kill();
  await server.start();
  await reports(t, a, 'reconnected');
  await reports(t, a, 'disconnected', /the file is being replaced: check the authenticator/);
});

test('reconnect: an attempt has its full timeout, however little of openMsMax was left', async (t) => {
  await using proxy = await TcpProxy.start((await serve(t)).port);
  const options = { servers: `127.0.0.1:${proxy.port}`, timeout: 60_000, openMsMax: 400 };
  let a: OpenNode | undefined;
  while (a === undefined) a = await openNode(t, 'a', options).catch(() => undefined);
  proxy.cut();
  proxy.delay(200);
  proxy.mend();
  await reports(t, a, 'reconnected');
});

test.serial('close: destroys a socket that is still connecting to a server that is down', async (t) => {
  const server = await serve(t);
  const a = await openNode(t, 'a', { servers: `bus.test:${server.port}`, resolve: false, timeout: 60_000 });
  const sockets: Socket[] = [];
  const note = (message: unknown) => void sockets.push((message as { socket: Socket }).socket);
  subscribe('net.client.socket', note);
  t.teardown(() => unsubscribe('net.client.socket', note));
  // Like a host that does not answer, this keeps the socket connecting.
  resolver.silence();
  t.teardown(() => resolver.resume());
  await server.kill();
  await until(t, 'the client connects again', () => resolver.openQuestions > 0);
  await a.transport.close();
  t.deepEqual(
    sockets.map(({ destroyed }) => destroyed),
    [true],
  );
});
