// Goal: the error of an append that has waited names what it has really waited for. Method: abort the first append of a type on a member
// that is catching up, or is cut off, on a virtual clock.
import test from 'ava';
import { defineMember } from '../src/index.ts';
import { MemberCluster } from './member-cluster.ts';
import { one, two } from './seat-versions.ts';

function notes(texts: string[] = []) {
  return {
    entryTypes: ['note'],
    apply: ({ text }: { readonly id: string; readonly type: string; readonly text: string }) => void texts.push(text),
    freeze: () => texts,
  };
}
const member = defineMember({ state: { create: () => notes(), thaw: notes } });
const entry = (text = '') => ({ id: crypto.randomUUID(), type: 'note', text });

async function abortedAppend(cluster: MemberCluster, id: string, given: object = entry()): Promise<string> {
  const controller = new AbortController();
  const node: { append(entry: object, options: object): Promise<unknown> } = cluster.node(id);
  const failing = node.append(given, { signal: controller.signal }).catch((error: Error) => error.message);
  await cluster.clock.pass(1_000);
  controller.abort();
  return String(await cluster.clock.run(failing));
}

test('an append on a restarted member that fetches a snapshot says that this member is catching up', async (t) => {
  const more = { tuning: { recentBytesMax: 1_000 } };
  const cluster = await new MemberCluster().startAll(member, more);
  const { clock, network } = cluster;
  await clock.run(cluster.node('a').append(entry()));
  await cluster.stop('c');
  for (let count = 0; count < 5; count += 1) await clock.run(cluster.node('a').append(entry('x'.repeat(100_000))));
  for (const id of ['a', 'b']) {
    await cluster.restart(id, member, more);
    network.link(id, 'c').set({ bytesPerSecond: 20_000 });
  }
  await cluster.start('c', member, more);
  await clock.pass(2_000);
  t.regex(await abortedAppend(cluster, 'c'), /waited for this member, which is catching up$/);
});

test('the first append of a type on a member that is cut off says that it has waited for a majority', async (t) => {
  const cluster = await new MemberCluster().startAll(member);
  for (const id of ['a', 'b']) await cluster.stop(id);
  await cluster.clock.until(() => cluster.node('c').status === 'cutOff');
  t.regex(await abortedAppend(cluster, 'c'), /waited for a majority$/);
});

test('an append on a member that has just started with a new version does not blame its schema', async (t) => {
  const cluster = await new MemberCluster().startAll(one);
  await cluster.stop('c');
  cluster.network.cut('c');
  await cluster.start('c', two);
  const booking = { id: '1', type: 'book', count: 1 };
  t.regex(await abortedAppend(cluster, 'c', booking), /waited for this member to learn which version is in force$/);
});
