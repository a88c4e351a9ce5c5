// Goal: if a server accepts connections but never answers, no call blocks forever, and no socket is left behind. Method: a real
// server that is suspended, and fake servers that fall silent at moments at which a real one cannot be suspended. The tests run
// one after another because they count all sockets of the process.
import { createHook } from 'node:async_hooks';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import { type NatsServer, natsServer } from '@paxakos/servers';
import test, { type ExecutionContext } from 'ava';
import { natsTransport } from '../../src/index.ts';
import { openNode, reach, until } from '../open-node.ts';

/** A timeout that is longer than any test, so a test that waits for it fails. */
const neverMs = 600_000;

// The client keeps the timer of an abandoned attempt to connect until the timeout is over. The timer must not keep this process
// alive for ten minutes.
const timers = new Set<NodeJS.Timeout>();
createHook({
  init(_id, type, _trigger, resource) {
    if (type === 'Timeout') timers.add(resource as NodeJS.Timeout);
  },
}).enable();
test.after.always(() => {
  for (const timer of timers) timer.unref();
});

const sockets = () => process.getActiveResourcesInfo().filter((name) => name.startsWith('TCP')).length;

async function serve(t: ExecutionContext): Promise<NatsServer> {
  const server = await natsServer();
  t.teardown(() => server[Symbol.asyncDispose]());
  return server;
}

test.serial('open: rejects after openMsMax if the server never answers, and leaves no socket open', async (t) => {
  const server = await serve(t);
  const before = sockets();
  server.pause();
  const transport = natsTransport({ servers: server.url, openMsMax: 700, timeout: 200 });
  const error = await t.throwsAsync(transport.open({ id: 'a' }, () => {}, 'main'));
  t.regex(
    error?.message ?? '',
    /no NATS server answered at nats:.* within 700 ms .*: start it, or check the servers option/,
  );
  await until(t, 'no socket is left', () => sockets() <= before);
  await transport.close();
});

test.serial('close: makes a pending open reject immediately, and leaves no socket open', async (t) => {
  const server = await serve(t);
  const before = sockets();
  server.pause();
  const transport = natsTransport({ servers: server.url, timeout: neverMs, openMsMax: neverMs });
  const opening = transport.open({ id: 'a' }, () => {}, 'main').then(String, String);
  await until(t, 'the client connects', () => sockets() > before);
  await transport.close();
  t.regex(await opening, /closed while it was opening/);
  await until(t, 'no socket is left', () => sockets() <= before);
});

interface Hung {
  /** Data that the server sends immediately. */
  readonly greeting?: string;
  /** True if the client sends something next. */
  readonly isAnswered?: boolean;
  readonly tls?: { readonly handshakeFirst: boolean };
}

// A suspended server usually sends nothing at all. Most of these fake servers fall silent later.
const hung: Readonly<Record<string, Hung>> = {
  'never answer': {},
  'send INFO and then nothing': {
    greeting: 'INFO {"version":"2.10.0","proto":1,"max_payload":1048576}\r\n',
    isAnswered: true,
  },
  'ignore the TLS handshake': { isAnswered: true, tls: { handshakeFirst: true } },
  'send INFO and ignore the TLS handshake': {
    greeting: 'INFO {"version":"2.10.0","proto":1,"max_payload":1048576,"tls_required":true}\r\n',
    isAnswered: true,
    tls: { handshakeFirst: false },
  },
};
for (const [what, { greeting = '', isAnswered = false, tls }] of Object.entries(hung)) {
  test.serial(`close: makes a pending open reject if the servers ${what}, and leaves no socket open`, async (t) => {
    let reached = 0;
    const listen = async (): Promise<string> => {
      const listener = createServer((socket) => {
        socket.on('error', () => {}).write(greeting);
        if (isAnswered) socket.once('data', () => (reached += 1));
        else reached += 1;
        socket.resume();
      });
      t.teardown(() => listener[Symbol.asyncDispose]());
      await once(listener.listen(0, '127.0.0.1'), 'listening');
      return `127.0.0.1:${(listener.address() as AddressInfo).port}`;
    };
    const servers = [await listen(), await listen()];
    const before = sockets();
    const transport = natsTransport({ servers, timeout: neverMs, openMsMax: neverMs, ...(tls && { tls }) });
    const opening = transport.open({ id: 'a' }, () => {}, 'main').then(String, String);
    await until(t, 'the client reaches a server', () => reached > 0);
    await transport.close();
    t.regex(await opening, /closed while it was opening/);
    await delay(200); // in the meantime, the client tries the next server
    await until(t, 'no socket is left', () => sockets() <= before);
  });
}

test.serial('close: leaves no socket open if it is called during a reconnection', async (t) => {
  const server = await serve(t);
  const before = sockets();
  const a = await openNode(t, 'a', { servers: server.url, pingInterval: 100, maxPingOut: 2 });
  server.pause();
  await until(t, 'the loss is reported', () => a.troubles.some(({ type }) => type === 'disconnected'));
  await until(t, 'the client connects again', () => sockets() > before);
  await a.transport.close();
  await until(t, 'no socket is left', () => sockets() <= before);
});

test.serial('queueBytesMax: limits the bytes queued for a server that has stopped reading', async (t) => {
  const server = await serve(t);
  const a = await openNode(t, 'a', { servers: server.url, queueBytesMax: 4 * 1024 * 1024 });
  const b = await openNode(t, 'b', { servers: server.url });
  await reach(t, a, b);
  server.pause();
  const frame = 'x'.repeat(100_000);
  for (let times = 0; times < 100; times += 1) a.send([b], frame);
  await until(t, 'the rest is dropped', () => a.dropped() === 100 - 41);
  t.true(a.troubles.every(({ type, peer }) => type === 'dropped' && peer === 'b'));
  t.true(a.troubles.every(({ reason }) => reason === 'the NATS server does not keep up'));
  server.resume();
  await until(t, 'the waiting frames arrive', () => b.frames.filter((text) => text === frame).length === 41);
  await reach(t, a, b);
});

test.serial('queueBytesMax: lets a larger frame through if no acknowledgement is pending', async (t) => {
  const server = await serve(t);
  const a = await openNode(t, 'a', { servers: server.url, queueBytesMax: 10_000 });
  const b = await openNode(t, 'b', { servers: server.url });
  for (let times = 1; times <= 5; times += 1) {
    a.send([b], 'small');
    a.send([b], 'x'.repeat(20_000));
    await until(t, 'both arrive', () => b.frames.length === 2 * times);
  }
  t.is(a.dropped(), 0);
});
