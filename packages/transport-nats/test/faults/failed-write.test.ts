// Goal: a write that fails just before the driver gives its socket up does not end the process. Method: a real server behind a relay that closes
// its side of the connection. AVA fails a file with an uncaught error.
import { once } from 'node:events';
import { rm } from 'node:fs/promises';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { NatsConnectionImpl } from '@nats-io/transport-node';
import { certificates, natsServer } from '@paxakos/servers';
import test, { type ExecutionContext } from 'ava';
import { openNode, reach } from '../open-node.ts';

const connections = new Map<string | undefined, NatsConnectionImpl>();
const connectDriver = NatsConnectionImpl.connect.bind(NatsConnectionImpl);
NatsConnectionImpl.connect = async (options) => {
  const connection = await connectDriver(options);
  connections.set(options?.name, connection as NatsConnectionImpl);
  return connection;
};

/** Starts a relay to a port. `end` closes its side of the latest connection, without a reset. */
async function relayTo(t: ExecutionContext, port: number) {
  const clients: Socket[] = [];
  const relay = createServer({ allowHalfOpen: true }, (client) => {
    const upstream = connect(port, '127.0.0.1');
    clients.push(client);
    for (const socket of [client, upstream]) {
      socket.on('error', () => {});
      t.teardown(() => void socket.destroy());
    }
    client.pipe(upstream).pipe(client);
  }).listen(0, '127.0.0.1');
  t.teardown(() => void relay.close());
  await once(relay, 'listening');
  return { url: `127.0.0.1:${(relay.address() as AddressInfo).port}`, end: () => clients.at(-1)?.end() };
}

for (const name of ['plain', 'tls'])
  test(`${name}: a node reconnects if a write fails just before the driver gives the socket up`, async (t) => {
    const { folder, certificate, certificateFile, keyFile } = await certificates('127.0.0.1');
    t.teardown(() => rm(folder, { recursive: true }));
    const config = `tls { cert_file: "${certificateFile}", key_file: "${keyFile}", timeout: 60 }`;
    const server = await natsServer(name === 'tls' ? { config } : {});
    t.teardown(() => server[Symbol.asyncDispose]());
    const relay = await relayTo(t, server.port);
    const security = name === 'tls' ? { tls: { ca: certificate } } : {};
    // On a busy machine, unanswered pings must not end the connection before the relay does.
    const a = await openNode(t, 'a', { servers: relay.url, name, maxPingOut: 1_000, ...security });
    const b = await openNode(t, 'b', { servers: server.url, ...security });
    const connection = connections.get(name) as NatsConnectionImpl;
    for (const which of ['the first socket', 'the socket of a reconnection']) {
      const { socket } = connection.protocol.transport as unknown as { readonly socket: Socket };
      const ended = once(socket, 'end');
      relay.end();
      await ended;
      connection.protocol.transport.send(Buffer.from('PING\r\n'));
      t.like(socket.errored, { code: 'ERR_STREAM_WRITE_AFTER_END' }, which);
      // The transport makes these calls if a server is silent.
      void connection.reconnect();
      connection.protocol.transport.discard();
      await reach(t, a, b);
    }
  });
