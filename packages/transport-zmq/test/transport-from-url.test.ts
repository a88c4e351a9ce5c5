// Goal: each form of address creates the right transport, and the error for an invalid address names the faulty part. Method:
// nodes send frames to each other over these transports.
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { createServer } from 'node:net';
import { isPaxakosError, type NodeInfo, type Transport } from '@paxakos/core/contracts';
import { freePort } from '@paxakos/servers';
import test, { type ExecutionContext } from 'ava';
import { transportFromUrl } from '../src/index.ts';
import { temporaryFolder } from './zmq-fixture.ts';

/** Opens one transport for each node, and waits until each node has received a frame from every other node. */
async function talk(t: ExecutionContext, nodes: readonly (readonly [NodeInfo, Transport])[]): Promise<void> {
  const missing = new Set<string>();
  let done = () => {};
  const all = new Promise<void>((resolve) => {
    done = resolve;
  });
  const infos = nodes.map(([info]) => info);
  for (const [self, transport] of nodes) {
    t.teardown(() => transport.close());
    for (const { id } of infos) if (id !== self.id) missing.add(`${id} to ${self.id}`);
    await transport.open(
      self,
      (frame) => {
        missing.delete(`${new TextDecoder().decode(frame)} to ${self.id}`);
        if (missing.size === 0) done();
      },
      'main',
    );
  }
  for (const [self, transport] of nodes) transport.send(infos, new TextEncoder().encode(self.id));
  await all;
  t.pass();
}

test('zmq+tcp with one endpoint: the node listens there, and finds peers at their addresses', async (t) => {
  const ports = [await freePort(), await freePort()];
  const nodes = ['a', 'b'].map((id, at) => {
    const info = { id, address: `tcp://127.0.0.1:${ports[at]}` };
    return [info, transportFromUrl(`zmq+tcp://0.0.0.0:${ports[at]}?insecure`)] as const;
  });
  await talk(t, nodes);
});

test('zmq+tcp with endpoints by id: all nodes can use the same URL, whatever their ids', async (t) => {
  const ids = ['a', 'b@c,d:/%', '[…]'];
  const entries: string[] = [];
  for (const id of ids) entries.push(`${encodeURIComponent(id)}@127.0.0.1:${await freePort()}`);
  await talk(
    t,
    ids.map((id) => [{ id }, transportFromUrl(`zmq+tcp://${entries.join(',')}`)] as const),
  );
});

test('zmq+tcp with endpoints by id: a node that the URL does not list is reached at its address', async (t) => {
  const [named, other] = [await freePort(), await freePort()];
  const url = `zmq+tcp://a@127.0.0.1:${named}`;
  const b = { id: 'b', address: `tcp://127.0.0.1:${other}` };
  await talk(t, [
    [{ id: 'a' }, transportFromUrl(url)],
    [b, transportFromUrl(url)],
  ]);
});

test('zmq+ipc: each node has a socket in the directory, and no id can place a socket outside it', async (t) => {
  const folder = await temporaryFolder();
  t.teardown(() => rm(folder, { recursive: true, force: true }));
  const nodes = ['a', '../b'].map((id) => [{ id }, transportFromUrl(`zmq+ipc://${folder}`)] as const);
  await talk(t, nodes);
  t.true(existsSync(`${folder}/a.sock`));
  t.true(existsSync(`${folder}/..%2Fb.sock`));
});

test('open: rejects if the URL does not list the node and the node has no address', async (t) => {
  const transport = transportFromUrl(`zmq+tcp://a@127.0.0.1:${await freePort()}`);
  const error = await t.throwsAsync(transport.open({ id: 'b' }, () => {}, 'main'));
  t.true(isPaxakosError(error, 'PAXAKOS_INVALID'));
  t.is(
    error.message,
    'address: node is "b": add this node, as id@host:port, or give it an address; the bus address lists "a"',
  );
});

test('open: the error identifies an endpoint in use, a missing directory, or a directory path that is too long', async (t) => {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  t.teardown(() => void server.close());
  const { port } = server.address() as { port: number };
  for (const [url, pattern] of [
    [`zmq+tcp://127.0.0.1:${port}`, new RegExp(`cannot listen at tcp://127.0.0.1:${port}: something is`)],
    [`zmq+tcp://a@127.0.0.1:${port}`, new RegExp(`cannot listen at tcp://127.0.0.1:${port}: something is`)],
    ['zmq+ipc:///nonexistent/folder', /cannot listen at ipc:\/\/\/nonexistent\/folder\/a.sock: its directory does not/],
    [
      `zmq+ipc:///${'x'.repeat(120)}`,
      /^address: directory is "\/x+.*: choose a shorter one: the path of a socket has at/,
    ],
  ] as const) {
    await t.throwsAsync(
      transportFromUrl(url).open({ id: 'a' }, () => {}, 'main'),
      { message: pattern },
      url,
    );
  }
});

test('transportFromUrl: the error for an invalid address names the faulty part', (t) => {
  for (const [url, pattern] of [
    ['zmq://127.0.0.1:7000', /^address is "zmq:.*: write zmq\+tcp:\/\/ip:port .* or zmq\+ipc/],
    ['zmq+udp://127.0.0.1:7000', /^address is /],
    ['zmq+tcp://', /^address is /],
    ['zmq+tcp://127.0.0.1', /^address: host is "127.0.0.1": write host:port/],
    ['zmq+tcp://127.0.0.1:70000', /^address: host is /],
    ['zmq+tcp://::1:7000', /^address: host is .*brackets/],
    ['zmq+tcp://a@127.0.0.1:7000,127.0.0.1:7001', /^address: node is "127.0.0.1:7001"/],
    ['zmq+tcp://127.0.0.1:7000,127.0.0.1:7001', /^address: node is /],
    ['zmq+tcp://a@127.0.0.1:7000,a@127.0.0.1:7001', /^address: node is "a": list each node only once/],
    ['zmq+tcp://a@127.0.0.1:*', /^address: host is "127.0.0.1:\*"/],
    ['zmq+tcp://%@127.0.0.1:7000', /^address is "%": write special characters as %XX/],
    ['zmq+ipc:///run/app?keyFile=bus.key', /^address: \?keyFile is not supported/],
    ['zmq+ipc://run/app', /^address: directory is "run\/app": write zmq\+ipc:\/\/\/directory/],
  ] as const) {
    const error = t.throws(() => transportFromUrl(url), { message: pattern }, url);
    t.true(isPaxakosError(error, 'PAXAKOS_INVALID'), url);
  }
});
