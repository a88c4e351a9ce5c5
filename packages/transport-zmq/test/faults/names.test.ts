// Goal: a node reaches a peer by name, whatever the resolver does. Method: the test replaces the resolver of Node.js.
import { freePort, TestResolver } from '@paxakos/servers';
import test, { type ExecutionContext } from 'ava';
import { bytes, type OpenNode, openNode, pause, reach, until } from '../open-node.ts';

function resolverOf(t: ExecutionContext, ...addresses: string[]): TestResolver {
  const resolver = new TestResolver();
  t.teardown(() => resolver[Symbol.dispose]());
  resolver.names.set('b.test', addresses);
  return resolver;
}

/** Opens the node `b`, whose address is a name. */
async function openNamed(t: ExecutionContext, ip: string, port: number): Promise<OpenNode> {
  const node = await openNode(t, 'b', { bind: `tcp://${ip}:${port}` });
  return { ...node, info: { id: 'b', address: `tcp://b.test:${port}` } };
}

test.serial('H92 a peer is reached at any address of its name, even if only an IPv6 address works', async (t) => {
  const resolver = resolverOf(t);
  const b = await openNamed(t, '[::1]', await freePort());
  for (const addresses of [['::1'], ['127.0.0.1', '::1']]) {
    resolver.names.set('b.test', addresses);
    await reach(await openNode(t, 'a'), b, addresses.join());
  }
  t.pass();
});

test.serial('H92 a name is resolved again after the connection is lost', async (t) => {
  const resolver = resolverOf(t, '127.0.0.1');
  const port = await freePort();
  const [a, b] = [await openNode(t, 'a'), await openNamed(t, '127.0.0.1', port)];
  await reach(a, b, 'before');
  await b.transport.close();
  await until(() => a.troubles.length > 0);
  resolver.names.set('b.test', ['::1']);
  await reach(a, await openNamed(t, '[::1]', port), 'after');
  t.pass();
});

test.serial('H92 an unknown name is reported, and the waiting frame arrives once the name is known', async (t) => {
  const resolver = resolverOf(t);
  const [a, b] = [await openNode(t, 'a'), await openNamed(t, '127.0.0.1', await freePort())];
  a.transport.send([b.info], bytes('waiting'));
  await until(() => a.troubles.length > 0);
  t.deepEqual(a.troubles, [
    {
      type: 'disconnected',
      peer: 'b',
      reason: 'cannot resolve b.test (ENOTFOUND): start the node, or correct its address',
    },
  ]);
  resolver.names.set('b.test', ['127.0.0.1']);
  await until(() => b.frames.includes('waiting'));
});

test.serial(
  'H92 a silent resolver gets one question for each peer, and the last known address stays in use',
  async (t) => {
    const resolver = resolverOf(t, '127.0.0.1');
    const port = await freePort();
    const [a, b] = [await openNode(t, 'a'), await openNamed(t, '127.0.0.1', port)];
    await reach(a, b, 'before');
    resolver.silence();
    await b.transport.close();
    await until(() => resolver.openQuestions > 0);
    await pause(100); // several more attempts fail
    await reach(a, await openNamed(t, '127.0.0.1', port), 'after');
    t.is(resolver.openQuestions, 1);
  },
);
