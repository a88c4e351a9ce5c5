// Runs the conformance suites over one bus. A test copies this file into a folder that contains only the packed packages:
//
//   node packed-suites.mjs memory|tcp|zmq|nats|redis [URL]
//
// Prints how many cases passed, first with plain frames, and then with `authenticated` frames. The process ends only if no case has left a
// socket or timer open.
import { createServer } from 'node:net';

/** Imports an entry point of a packed package that is next to the copy of this file. In the repository itself, no package is there. */
const importEntryPoint = (name) => import(`@paxakos/${name}`);

const { authenticated, newKey } = await importEntryPoint('authenticated');
const { communicatorCases } = await importEntryPoint('conformance/communicator');
const { transportCases, wrapped } = await importEntryPoint('conformance/transport');
const { memoryNetwork } = await importEntryPoint('core/memory');

const [, , bus, url] = process.argv;
const key = newKey();
const ports = new Set();
let fixtures = 0;

async function freePort() {
  for (;;) {
    const port = 10_240 + Math.floor(Math.random() * 20_000);
    const server = createServer();
    const isFree = await new Promise((resolve) => {
      server.once('error', () => resolve(false)).listen(port, '127.0.0.1', () => server.close(() => resolve(true)));
    });
    if (!isFree || ports.has(port)) continue;
    ports.add(port);
    return port;
  }
}

/** Returns a function that creates the nodes of a bus without a server. A restarted node keeps its address. */
function withAddresses(createTransport) {
  const addresses = new Map();
  return async (id, cluster = 'main') => {
    const name = JSON.stringify([cluster, id]);
    const address = addresses.get(name) ?? `tcp://127.0.0.1:${await freePort()}`;
    addresses.set(name, address);
    return { info: { id, address }, transport: createTransport() };
  };
}

/** For each bus, a function that prepares one fixture. It returns another function, which creates the nodes of the fixture. */
const makers = {
  memory() {
    const network = memoryNetwork();
    return (id) => ({ info: { id }, transport: network.transport(id) });
  },
  tcp: async () => withAddresses((await importEntryPoint('transport-tcp')).tcpTransport),
  zmq: async () => withAddresses((await importEntryPoint('transport-zmq')).zmqTransport),
  async nats() {
    const { natsTransport } = await importEntryPoint('transport-nats');
    const prefix = `packed-${fixtures}`;
    return (id) => ({ info: { id }, transport: natsTransport({ servers: url, prefix }) });
  },
  async redis() {
    const { redisTransport } = await importEntryPoint('transport-redis');
    const prefix = `packed-${fixtures}`;
    return (id) => ({ info: { id }, transport: redisTransport({ url, prefix }) });
  },
};

async function bare() {
  fixtures += 1;
  return {
    node: await makers[bus](),
    resources: () => process.getActiveResourcesInfo(),
    async [Symbol.asyncDispose]() {},
  };
}

const sealed = async () => wrapped(await bare(), (transport) => authenticated(transport, { key }));
const capabilities = ['ordered', 'multiCluster', 'resources'];

for (const [name, create] of Object.entries({ bare, sealed })) {
  const cases = [...transportCases(create, capabilities), ...communicatorCases(create, capabilities)];
  for (const { title, run } of cases) {
    await run().catch((cause) => {
      throw new Error(`${bus}, ${name}: ${title}`, { cause });
    });
  }
  console.log(`${name}: ${cases.length} cases passed`);
}
