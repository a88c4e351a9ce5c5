// Goal: a client that writes ends up at the leader, unless that would cost it something. Method: a leads, and the client begins at c.
import { mock } from 'node:test';
import { MemberBus } from '@paxakos/link/internal/wire';
import test from 'ava';
import { add, collect, startedCluster } from '../client-cluster.ts';

async function beginningAtC(ids = ['a', 'b', 'c']) {
  const cluster = await startedCluster();
  const { clock, network } = cluster;
  for (const id of ['a', 'b']) network.link(id, 'w').set({ isCut: true });
  const client = await cluster.connect('w', 'c', { members: ids.map((id) => ({ id })) });
  for (const id of ['a', 'b']) network.link(id, 'w').set({ isCut: false });
  await clock.run(client.health());
  const members: string[] = [];
  client.on('memberChange', ({ member }) => members.push(member));
  /** Makes ten writes a second. */
  const write = async (count: number): Promise<void> => {
    for (let at = 0; at < count; at += 1) {
      await clock.run(client.append(add(1)));
      await clock.pass(100);
    }
  };
  return { cluster, clock, network, client, members, write };
}

test('referral: a client that writes moves to the leader with its watches, and no append gets a second copy', async (t) => {
  const { cluster, clock, network, client, members } = await beginningAtC();
  network.setAll({ delayMs: 3 });
  const { items } = collect(client.maps.stock.watch('k'));
  await clock.run(client.maps.stock.get('k'));
  await clock.pass(3_000);
  t.deepEqual([client.member, cluster.node('c').clients.requests > 0], ['c', true]);
  const before = cluster.node('a').round;
  for (let at = 0; at < 5; at += 1) await clock.run(Promise.all([1, 2, 3].map(() => client.append(add(1)))));
  t.deepEqual([members, cluster.node('a').round - before, await cluster.sumAt('a')], [['a'], 15, 15]);
  await clock.run(cluster.node('b').maps.stock.set('k', 1));
  await clock.pass(50);
  t.deepEqual([items.map(({ value }) => value), cluster.node('c').clients.requests], [[1], 0]);
});

test('referral: a client follows the next leader', async (t) => {
  const { cluster, clock, client, write } = await beginningAtC();
  await write(3);
  await clock.run(cluster.node('a').stop());
  await write(30);
  t.is(cluster.node(client.member).status, 'leading');
});

test('referral: a client that cannot reach the leader stays, and no write waits', async (t) => {
  const { clock, network, members, write } = await beginningAtC();
  network.link('w', 'a').set({ isCut: true });
  const startedAt = clock.now;
  await write(30);
  t.deepEqual(members, []);
  t.true(clock.now - startedAt < 3_100);
});

test('referral: a client returns to a leader that has failed it only after 30 s', async (t) => {
  const { network, client, members, write } = await beginningAtC();
  await write(3);
  network.link('w', 'a').set({ isCut: true });
  await write(1);
  network.link('w', 'a').set({ isCut: false });
  await write(280);
  t.is(members.length, 2);
  await write(360);
  t.is(client.member, 'a');
});

test('referral: a client stays with the members that the application has named', async (t) => {
  const { members, write } = await beginningAtC(['c']);
  await write(30);
  t.deepEqual(members, []);
});

test('referral: a client with many watches stays', async (t) => {
  const { clock, client, members, write } = await beginningAtC();
  for (let at = 0; at < 40; at += 1) collect(client.maps.stock.watch(`idle/${at}`));
  await clock.pass(100);
  await write(30);
  t.deepEqual(members, []);
});

test.serial(
  'referral: a leader with 256 clients takes no more until some have fallen silent, and gets few questions',
  async (t) => {
    const { cluster, clock, members, write } = await beginningAtC();
    const others = Array.from({ length: 256 }, (_, at) => cluster.connecting(`w${at}`, { members: [{ id: 'a' }] }));
    await clock.run(Promise.all(others.map(async (other) => (await other).maps.stock.get('k'))));
    const sent = mock.method(MemberBus.prototype, 'send');
    await write(250);
    const questions = sent.mock.calls.filter(({ arguments: [to, { type }] }) => to.id === 'a' && type === 'whoLeads');
    sent.mock.restore();
    t.deepEqual([members, questions.length], [[], 5]);
    await write(100);
    t.deepEqual(members, ['a']);
  },
);
