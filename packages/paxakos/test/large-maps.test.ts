// Goal: a snapshot has the values of large maps as bytes. Method: members on a virtual clock.
import { buffer } from 'node:stream/consumers';
import test from 'ava';
import type { StartedNode } from '../src/index.ts';
import { MemberCluster } from './member-cluster.ts';

const [count, length] = [600, 30_000];
const maps = { data: true };
const textOf = (at: number, fill = 'x'): string => `${at}`.padEnd(length, fill);

test('large maps: a snapshot takes no third more, and a restart gets each value', async (t) => {
  const cluster = new MemberCluster(['a', 'b']);
  const { clock } = cluster;
  const node = (id: string) => cluster.node(id) as unknown as StartedNode<{ maps: { data: string } }>;
  const share = async (id: string) =>
    (await clock.run(Promise.resolve(node(id).takeSnapshot({ consistency: 'stale' })).then(buffer))).length /
    (count * length);
  await cluster.startAll(undefined, { maps });
  await clock.run(Promise.all(Array.from({ length: count }, (_, at) => node('a').maps.data.set(`${at}`, textOf(at)))));
  // Small changes replace the large ones in the history.
  await clock.run(Promise.all(Array.from({ length: 4_096 }, () => node('a').maps.data.set('last', ''))));
  await clock.pass(2_000);
  for (const id of ['a', 'b']) t.true((await share(id)) < 1.03, `${await share(id)}`);
  await cluster.restart('b', undefined, { maps });
  await clock.run(node('b').maps.data.set('1', textOf(1, 'y')));
  const items = await clock.run(node('b').maps.data.entries());
  t.deepEqual(
    items.filter(({ key, value }) => value !== textOf(Number(key))).map(({ key }) => key),
    ['last', '1'],
  );
  t.deepEqual(
    cluster.warnings.filter((line) => line.includes('differ')),
    [],
  );
});
