// Goal: frames follow the name of a peer, even if another node answers at its old address. Method: the test replaces the resolver of
// Node.js.
import { freePort, TestResolver } from '@paxakos/servers';
import test from 'ava';
import { openNode, reach } from '../open-node.ts';

test('H92 frames reach the right peers after two names swap their addresses while both connections stay open', async (t) => {
  const resolver = new TestResolver();
  t.teardown(() => resolver[Symbol.dispose]());
  const port = await freePort();
  const a = await openNode(t, 'a');
  const b = await openNode(t, 'b', { bind: `tcp://127.0.0.1:${port}` });
  const c = await openNode(t, 'c', { bind: `tcp://[::1]:${port}` });
  const toB = { id: 'b', address: `tcp://b.test:${port}` };
  const toC = { id: 'c', address: `tcp://c.test:${port}` };
  resolver.names.set('b.test', ['::1']).set('c.test', ['127.0.0.1']);
  await reach(a, { ...c, info: toB }, 'for b, at the old address');
  await reach(a, { ...b, info: toC }, 'for c, at the old address');
  resolver.names.set('b.test', ['127.0.0.1']).set('c.test', ['::1']);
  await reach(a, { ...b, info: toB }, 'for b');
  await reach(a, { ...c, info: toC }, 'for c');
  t.pass();
});
