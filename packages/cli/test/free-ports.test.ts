import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { skipUnless } from '@paxakos/testing';
import test from 'ava';
import { freePorts } from '../src/serve/free-ports.ts';

/** Listens for a moment, and resolves to the port. */
async function listenAt(port: number): Promise<number> {
  const server = createServer().listen(port, '127.0.0.1');
  await once(server, 'listening');
  const actual = (server.address() as AddressInfo).port;
  server.close();
  return actual;
}

test('a server can listen at each port that was chosen for 0', async (t) => {
  const ports = await freePorts('--port', '0', 3);
  t.is(new Set(ports).size, 3);
  t.deepEqual(await Promise.all(ports.map(listenAt)), ports);
});

const onLinux = skipUnless(process.platform === 'linux', 'the random ports of Linux', test);

onLinux('a port that was chosen for 0 goes to no other server that asks for any port', async (t) => {
  const ports = await freePorts('--port', '0', 100);
  const others = new Set<number>();
  // Linux chooses among about 7,000 ports, so without a reservation, some 25 would be taken.
  for (let count = 0; count < 2_000; count += 1) others.add(await listenAt(0));
  t.deepEqual(
    ports.filter((port) => others.has(port)),
    [],
  );
});

test('a port that is in use is refused with the flag that sets it', async (t) => {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  t.teardown(() => void server.close());
  const { port } = server.address() as AddressInfo;
  await t.throwsAsync(freePorts('--admin-port', `${port}`, 3), { message: /EADDRINUSE.*with --admin-port, or any/ });
});
