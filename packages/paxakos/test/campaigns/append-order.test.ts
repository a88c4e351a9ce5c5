// Goal: the appends of one node or client take effect in the order of its calls (H123). Method: nodes and clients on a virtual clock append
// numbers without waiting, and the state remembers their order.
import { createNode, never, overTransport } from '@paxakos/core';
import { memoryNetwork } from '@paxakos/core/memory';
import { seeded, TestClock } from '@paxakos/testing';
import test from 'ava';
import { defineMember } from '../../src/index.ts';
import { type Caller, places, schema, started } from '../appending-caller.ts';
import { journal, member, note, parts, upTo } from '../journal.ts';
import { MemberCluster } from '../member-cluster.ts';

const sizes = [140_000, 0, 300_000, 0, 0, 70_000, 0, 5_000, 1_000_000, 140_000, 0, 122_000, 0];

for (const place of places) {
  const title = (text: string): string => `H123 appends of a ${place}: ${text}`;

  test(title('small entries do not overtake large ones'), async (t) => {
    const { caller, clock, cluster, leader, order, stream } = await started(place);
    const { round } = cluster.node(leader);
    t.deepEqual(await clock.run(stream(sizes.length, 0, (n) => note('x', n, sizes[n]))), []);
    const last = await clock.run(caller.append(note('y', 0)));
    t.deepEqual(await order(), upTo(sizes.length));
    t.is(last.round, round + sizes.length + 1, 'no entry was sent twice');
  });

  test(title('a burst beyond the size of a block is sent once'), async (t) => {
    const { clock, cluster, leader, order, stream } = await started(place);
    const { round } = cluster.node(leader);
    t.deepEqual(await clock.run(stream(400, 0, (n) => note('x', n, n % 100 === 99 ? 0 : 3_000))), []);
    t.deepEqual(await order(), upTo(400));
    t.is(cluster.node(leader).round, round + 400);
  });

  test(title('they keep their order, and all succeed, if the leader is cut off'), async (t) => {
    const { clock, leader, network, order, stream } = await started(place);
    network.setAll({ delayMs: 2, jitterMs: 6, loss: 0.05 });
    clock.view().after(200, () => network.cut(leader));
    clock.view().after(4_000, () => network.heal());
    t.deepEqual(await clock.run(stream(400, 9)), []);
    t.deepEqual(await order(), upTo(400));
  });

  test(title('an aborted one never takes effect after later ones, which go on'), async (t) => {
    const { caller, clock, network, order } = await started(place);
    network.setAll({ delayMs: 5, jitterMs: 40, loss: 0.1 });
    const all = upTo(60).map((n) => {
      const aborting = new AbortController();
      if (n % 3 === 0) clock.view().after(n * 3, () => aborting.abort());
      return caller.append(note('x', n), { signal: aborting.signal }).then(undefined, ({ code }) => code);
    });
    t.deepEqual(
      new Set((await clock.run(Promise.all(all))).filter((each) => typeof each === 'string')),
      new Set(['PAXAKOS_ABORTED']),
    );
    await clock.pass(3_000);
    const found = await order();
    t.deepEqual(
      found,
      upTo(60).filter((n) => n % 3 > 0 || found.includes(n)),
    );
  });

  test(title('one that is aborted behind a large one says what it has waited for'), async (t) => {
    const { caller, clock, network } = await started(place);
    await clock.run(caller.append(note('y', 0)));
    network.setAll({ loss: 1 });
    const aborting = new AbortController();
    clock.view().after(500, () => aborting.abort());
    const large = caller.append(note('x', 0, 300_000));
    const cause = place === 'client' ? '' : ', which needs a majority of a, b, c';
    await t.throwsAsync(clock.run(caller.append(note('x', 1), { signal: aborting.signal })), {
      code: 'PAXAKOS_ABORTED',
      message: new RegExp(`while it waited for an earlier append${cause}$`),
    });
    network.setAll({ loss: 0 });
    await clock.run(large);
  });

  test(title('refused ones cost the others at most two further rounds each'), async (t) => {
    const definition = defineMember({ ...parts, schemas: { note: schema((n) => n % 10 === 5) } });
    const { clock, cluster, leader, order, stream } = await started(place, {}, definition);
    const { round } = cluster.node(leader);
    t.deepEqual(await clock.run(stream(300, 0)), Array(30).fill('PAXAKOS_INVALID'));
    t.deepEqual(
      await order(),
      upTo(300).filter((n) => n % 10 !== 5),
    );
    t.true(cluster.node(leader).round - round <= 3 * 300, `${cluster.node(leader).round - round} rounds`);
  });

  test(title('a type without a schema waits for an asynchronous check'), async (t) => {
    const definition = defineMember({ ...parts, schemas: { note: schema(() => false, 20) } });
    const { caller, clock, order, stream } = await started(place, {}, definition);
    await clock.run(caller.append(note('y', 0, 0, 'memo')));
    t.deepEqual(await clock.run(stream(6, 0, (n) => note('x', n, 0, n % 2 === 0 ? 'note' : 'memo'))), []);
    t.deepEqual(await order(), upTo(6));
  });

  test(title('in an outage, those behind a large one fail in time, and without effect'), async (t) => {
    const { caller, clock, network, order } = await started(place);
    await clock.run(caller.append(note('y', 0)));
    network.partition(['a'], ['b'], ['c']);
    const began = clock.view().now();
    const all = upTo(20).map((n) => caller.append(note('x', n, 200_000)).then(undefined, (error) => error));
    const [, ...errors] = await clock.run(Promise.all(all));
    t.true(clock.view().now() - began < 40_000, `${clock.view().now() - began} ms`);
    t.deepEqual(new Set(errors.map(({ code, effect }) => `${code} ${effect}`)), new Set(['PAXAKOS_NO_QUORUM none']));
    network.heal();
    await clock.run(caller.append(note('x', 20)));
    t.deepEqual(
      (await order()).filter((n) => n > 0),
      [20],
    );
  });

  test(title('they keep their order through a switch of the version that replaces one schema'), async (t) => {
    const one = defineMember({ ...parts, schemas: { note: schema(() => false) } });
    const schemas = { note: schema(() => false) };
    const two = defineMember({ ...parts, schemas, version: 2, previous: one, migrate: (lines) => lines });
    const first = await started('leader', {}, one);
    const { clock, cluster } = first;
    const last = ['a', 'b', 'c'].find((id) => id !== first.leader && id !== first.follower) as string;
    for (const id of [first.follower, first.leader]) await cluster.restart(id, two);
    await cluster.stop(last);
    await clock.run(cluster.node(first.leader).append(note('y', 0, 0, 'memo')));
    const leader = cluster.node(first.leader).leader as string;
    const id = place === 'leader' ? leader : [first.leader, first.follower].find((each) => each !== leader);
    const caller = (place === 'client' ? await cluster.connect(two) : cluster.node(id as string)) as unknown as Caller;
    await cluster.start(last, two);
    const all: Promise<unknown>[] = [];
    for (const n of upTo(500)) {
      all.push(caller.append(note('x', n, 0, n % 2 === 0 ? 'note' : 'memo')));
      await clock.pass(n < 50 ? 1 : 3);
    }
    await clock.run(Promise.all(all));
    t.like(await clock.run(Object(cluster.node(leader)).memberVersion.status()), { inForce: 2 });
    t.deepEqual(await clock.run(caller.query('of', 'x')), upTo(500));
  });
}

test('H123: a member keeps the appends of a client behind a large one if its leader cannot restore the order', async (t) => {
  const cluster = new MemberCluster();
  const { clock, network } = cluster;
  const transport = network.transport('a');
  const open = transport.open.bind(transport);
  let receivedBytes = 0;
  const counting =
    (deliver: Parameters<typeof open>[1]): typeof deliver =>
    (frame, sender) => {
      receivedBytes += frame.length;
      deliver(frame, sender);
    };
  transport.open = (self, deliver, name) => open(self, counting(deliver), name);
  const communicator = overTransport(transport, { cluster: 'paxakos' });
  const plain = { transport: undefined, communicator: Object.assign(communicator, { afterTransfers: undefined }) };
  for (const id of ['a', 'b', 'c']) await cluster.start(id, member, id === 'a' ? plain : {});
  network.setAll({ delayMs: 1 });
  await clock.run(cluster.node('a').append(note('first', 0)));
  network.cut('client', 'a');
  const client = (await cluster.connect(member, 'client')) as unknown as Caller;
  await clock.run(client.append(note('y', 0)));
  await clock.run(Promise.all(sizes.map((bytes, n) => client.append(note('x', n, bytes)))));
  t.is(cluster.node('a').status, 'leading');
  t.deepEqual(await clock.run(client.query('of', 'x')), upTo(sizes.length));
  t.true(receivedBytes < 1.05 * sizes.reduce((sum, each) => sum + each), 'no large entry was sent twice');
});

test('H123: an append that takes effect while it waits for its next turn is not sent again', async (t) => {
  // The layer of a version keeps the place of an append beyond its call.
  const one = defineMember({ ...parts, version: 2 });
  const { caller, clock, follower, network, order, stream } = await started('follower', {}, one);
  network.setAll({ delayMs: 10 });
  await clock.run(caller.append(note('y', 0)));
  clock.view().after(15, () => network.cut(follower));
  clock.view().after(8_000, () => network.heal());
  t.deepEqual(await clock.run(stream(6, 0)), []);
  await clock.run(caller.append(note('x', 6)));
  t.deepEqual(await order(), upTo(7));
});

test('H123: an append that waits for a reload keeps its place before those that the old member handles', async (t) => {
  const state = { create: () => journal({}, ['note']), thaw: (lines: never) => journal(lines, ['note']) };
  const cluster = await new MemberCluster(['a']).startAll(defineMember({ ...parts, state }));
  const client = (await cluster.connect(member)) as unknown as Caller;
  const all = Promise.all(upTo(6).map((n) => client.append(note('x', n, 0, n === 1 ? 'memo' : 'note'))));
  await cluster.clock.pass(1_200);
  await cluster.restart('a', member);
  await cluster.clock.run(all);
  t.deepEqual(await cluster.clock.run(client.query('of', 'x')), upTo(6));
});

test('H123: the order holds without delegation, and another process or a lock need not wait for it', async (t) => {
  const { caller, clock, cluster, follower, leader, network, order, stream } = await started('leader', {
    features: { delegation: false },
  });
  network.setAll({ delayMs: 2, jitterMs: 6, loss: 0.05 });
  const bids = upTo(8).map(async (n) => {
    await new Promise<void>((resolve) => clock.view().after(n * 150, resolve));
    await cluster.node(follower).append(note('y', n));
  });
  t.deepEqual((await clock.run(Promise.all([stream(300, 4), ...bids])))[0], []);
  t.deepEqual(await order(), upTo(300));

  network.setAll({ delayMs: 20, jitterMs: 0, loss: 0 });
  const client = (await cluster.connect(member)) as unknown as Caller;
  const large = upTo(12).map((n) => caller.append(note('z', n, 300_000)));
  const lock = await clock.run(cluster.node(leader).locks.take('quick'));
  const other = await clock.run(client.append(note('client', 0, 10_000)));
  const { round } = (await clock.run(Promise.all(large))).at(-1) as { round: number };
  t.true(other.round < round, 'the last large entry comes after the lock and the client');
  await clock.run(lock.release());
});

test('H123: a node of createNode keeps small entries behind a large one, and they share its failure', async (t) => {
  const clock = new TestClock();
  const network = memoryNetwork({ clock: clock.view(), random: seeded(1) });
  const state = { create: () => journal(), thaw: journal };
  const start = (id: string, at: number) =>
    createNode({
      id,
      members: ['a', 'b'],
      state,
      clock: clock.view(),
      random: seeded(at + 1),
      transport: network.transport(id),
    }).start();
  const [node] = (await Promise.all(['a', 'b'].map(start))) as [Awaited<ReturnType<typeof start>>];
  const commits = await clock.run(Promise.all(sizes.map((bytes, n) => node.append(note('x', n, bytes)))));
  await clock.run((commits.at(-1) as (typeof commits)[0]).applied());
  t.deepEqual(await node.read((found) => found.freeze().x, { consistency: 'stale' }), upTo(sizes.length));
  network.cut('b');
  const patient = node.append(note('y', 0, 300_000)).catch(() => 'failed');
  const error = await t.throwsAsync(clock.run(node.append(note('y', 1), { retry: never })));
  t.like(error, { code: 'PAXAKOS_NO_QUORUM', effect: 'none' });
  network.heal();
  t.not(await clock.run(patient), 'failed');
});
