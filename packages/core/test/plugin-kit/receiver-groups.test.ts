// Goal: a frame is shared only among receivers that have subscribed, and only while they are known to be subscribed. Method: nodes on a
// broker of three lines, with a clock that the test moves.
import test from 'ava';
import { ReceiverGroups } from '../../src/plugin-kit/index.ts';

function broker(...ids: readonly string[]) {
  const bus = { now: 0, controls: 0, unreadable: [] as string[] };
  const nodes = new Map(
    ids.map((self) => {
      const topics = new Set<string>();
      const groups: ReceiverGroups = new ReceiverGroups({
        self,
        now: () => bus.now,
        tell(to, message) {
          bus.controls += 1;
          nodes.get(to)?.groups.takeControl(message);
        },
        subscribe: async (group) => topics.add(group),
        unsubscribe: (group) => topics.delete(group),
        onUnreadable: (reason) => bus.unreadable.push(reason),
      });
      return [self, { groups, topics }];
    }),
  );
  const node = (id: string) => nodes.get(id) as { groups: ReceiverGroups; topics: Set<string> };
  /** Lets node a send much to these nodes. Resolves to the route of its next frame. */
  const busy = async (to: readonly string[]) => {
    node('a').groups.routeOf(to, 16_384);
    await new Promise((resolve) => setImmediate(resolve));
    return node('a').groups.routeOf(to, 1);
  };
  return { bus, node, busy };
}

test('routeOf: shares a message among the receivers that have answered, and no other node subscribes', async (t) => {
  const { bus, node, busy } = broker('a', 'b', 'c', 'client');
  t.is(node('a').groups.routeOf(['b', 'old', 'c'], 16_000), undefined);
  t.is(bus.controls, 0);
  const { group = '', ids, list = [] } = (await busy(['b', 'old', 'c'])) ?? {};
  t.deepEqual(ids, ['b', 'c']);
  t.deepEqual(
    ['b', 'c', 'client'].map((id) => node(id).topics.has(group)),
    [true, true, false],
  );
  t.deepEqual(node('b').groups.frameOf(Uint8Array.from([...list, 7])), Uint8Array.of(7));
  t.is(node('client').groups.frameOf(Uint8Array.from([...list, 7])), undefined);
});

test('routeOf: an answer ends after 3 s, and with the greeting of its node', async (t) => {
  const { bus, node, busy } = broker('a', 'b', 'c', 'd');
  const [{ groups }, all] = [node('a'), ['b', 'c', 'd']];
  await busy(all);
  groups.frameOf(node('b').groups.greeting);
  t.deepEqual(groups.routeOf(all, 1)?.ids, ['c', 'd']);
  bus.now += 3_000;
  t.is(groups.routeOf(all, 1), undefined);
  t.deepEqual((await busy(all))?.ids, all);
});

test('pause: a node neither joins nor uses a group for a minute', async (t) => {
  const { bus, node, busy } = broker('a', 'b', 'c');
  await busy(['b', 'c']);
  node('b').groups.pause();
  t.is(node('b').topics.size, 0);
  bus.now += 3_000;
  t.is(await busy(['b', 'c']), undefined);
  bus.now += 57_000;
  t.truthy(await busy(['b', 'c']));
  node('a').groups.pause();
  t.is(await busy(['b', 'c']), undefined);
});

test('takeControl: a node subscribes to at most 64 groups', async (t) => {
  const { node, busy } = broker('a', 'b');
  for (let count = 0; count < 100; count += 1) await busy(['b', `other ${count}`]);
  t.is(node('b').topics.size, 64);
});

test('frameOf: reports an unknown version with both numbers', (t) => {
  const { bus, node } = broker('a');
  t.is(node('a').groups.frameOf(Uint8Array.of(3, 1, 1, 97, 7)), undefined);
  t.deepEqual(bus.unreadable, ['a message has version 3, and this node reads up to version 1: upgrade this node']);
});
