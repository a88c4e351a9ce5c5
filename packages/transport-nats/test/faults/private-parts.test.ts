// Goal: the transport still delivers and reconnects if a private part of its driver is gone. Method: real servers, and the real driver with
// one part hidden.
import { rm } from 'node:fs/promises';
import { Socket } from 'node:net';
import { AuthorizationError, NatsConnectionImpl } from '@nats-io/transport-node';
import { certificates, natsServer, TcpProxy } from '@paxakos/servers';
import { hidePart } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { openNode, reach, until } from '../open-node.ts';

// The name of a connection is the path of its hidden part.
const connect = NatsConnectionImpl.connect.bind(NatsConnectionImpl);
NatsConnectionImpl.connect = async (options) => {
  const connection = await connect(options);
  const path = (options?.name ?? '').split('.');
  const name = path.pop() as string;
  hidePart(
    path.reduce<object>((owner, step) => Reflect.get(owner, step), connection),
    name,
    '@nats-io',
  );
  return connection;
};

const inner = [
  'dial',
  'options',
  'server',
  'servers.addServer',
  'servers.getServers',
  'transport.discard',
  'transport.socket',
];

for (const name of ['protocol', ...inner.map((part) => `protocol.${part}`)])
  test(`without ${name}, a node leaves a silent server for the next one`, async (t) => {
    const server = await natsServer();
    const proxy = await TcpProxy.start(server.port);
    for (const each of [server, proxy]) t.teardown(() => each[Symbol.asyncDispose]());
    const a = await openNode(t, 'a', { servers: [`127.0.0.1:${proxy.port}`, server.url], noRandomize: true, name });
    const b = await openNode(t, 'b', { servers: server.url });
    await reach(t, a, b);
    proxy.hold();
    await until(t, 'the recovery is reported', () => a.troubles.some(({ type }) => type === 'reconnected'));
    await reach(t, a, b);
    await reach(t, b, a);
  });

test.serial(
  'tls: the name in a certificate is checked without protocol, and without the _host of a socket',
  async (t) => {
    Object.defineProperty(Socket.prototype, '_host', { configurable: true, get: () => null, set: () => {} });
    t.teardown(() => void Reflect.deleteProperty(Socket.prototype, '_host'));
    const openWith = async (host: string): Promise<unknown> => {
      const { folder, certificate, certificateFile, keyFile } = await certificates(host);
      t.teardown(() => rm(folder, { recursive: true }));
      const server = await natsServer({
        config: `tls { cert_file: "${certificateFile}", key_file: "${keyFile}", timeout: 60 }`,
      });
      t.teardown(() => server[Symbol.asyncDispose]());
      return await openNode(t, 'a', { servers: server.url, tls: { ca: certificate }, name: 'protocol' });
    };
    await t.notThrowsAsync(openWith('127.0.0.1'));
    await t.throwsAsync(openWith('localhost'), { message: /has a certificate for another name/ });
  },
);

test('without the lastConnect of a server, a node reconnects to that server', async (t) => {
  const server = await natsServer();
  const proxy = await TcpProxy.start(server.port);
  for (const each of [server, proxy]) t.teardown(() => each[Symbol.asyncDispose]());
  const a = await openNode(t, 'a', { servers: `127.0.0.1:${proxy.port}`, name: 'protocol.server.lastConnect' });
  const b = await openNode(t, 'b', { servers: server.url });
  proxy.cut();
  await until(t, 'the loss is reported', () => a.troubles.some(({ type }) => type === 'disconnected'));
  proxy.mend();
  await reach(t, a, b);
});

/** Gives the error of a refused login another name and another text. */
function rewordRefusals(t: ExecutionContext): void {
  const parse = AuthorizationError.parse.bind(AuthorizationError);
  AuthorizationError.parse = (text) => {
    const error = parse(text);
    return error && Object.assign(error, { name: 'Denied', message: 'no entry' });
  };
  t.teardown(() => void Object.assign(AuthorizationError, { parse }));
}

test.serial('if the error of a login is reworded, open still reports a refusal', async (t) => {
  rewordRefusals(t);
  const server = await natsServer({ config: 'authorization { user: u, password: p, timeout: 60 }' });
  t.teardown(() => server[Symbol.asyncDispose]());
  await t.notThrowsAsync(openNode(t, 'a', { servers: server.url, user: 'u', pass: 'p' }));
  const error = await t.throwsAsync(openNode(t, 'a', { servers: server.url, user: 'u', pass: 'wrong' }));
  t.like(error, { code: 'PAXAKOS_TRANSPORT', isRefusal: true });
});

test.serial('if the error of a login is reworded, a node reports a refused reconnection, and recovers', async (t) => {
  rewordRefusals(t);
  const server = await natsServer({ config: 'authorization { token: right, timeout: 60 }' });
  const proxy = await TcpProxy.start(server.port);
  for (const each of [server, proxy]) t.teardown(() => each[Symbol.asyncDispose]());
  let token = 'right';
  const a = await openNode(t, 'a', {
    servers: `127.0.0.1:${proxy.port}`,
    authenticator: () => ({ auth_token: token }),
  });
  const b = await openNode(t, 'b', { servers: server.url, token });
  token = 'wrong';
  proxy.cut();
  proxy.mend();
  await until(t, 'the refusal is reported', () =>
    a.troubles.some(({ reason }) => reason?.includes('no entry') === true),
  );
  token = 'right';
  await reach(t, a, b);
});
