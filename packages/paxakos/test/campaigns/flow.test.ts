// Goal: answers and requests wait their turn, identical watches share a request, and a limit refuses only the newcomer (H113). Method: a
// member and its clients on a virtual clock, whose time counts round trips and timers. A dropped block causes a warning.
import { cases, isVerifying } from '@paxakos/testing';
import test from 'ava';
import { flawsOf, type LoadName, loads, tally, times } from '../heavy/loads.ts';
import { beside, settle } from '../heavy/resident.ts';
import { type Caller, member, runs, turn } from '../heavy/shelf.ts';
import { collect, MemberCluster, type MemberNode } from '../member-cluster.ts';

async function started(options: object = {}) {
  const cluster = await new MemberCluster(['a']).startAll(member, {
    elections: true,
    presence: true,
    schedules: true,
    ...options,
  });
  const { clock, network, warnings } = cluster;
  network.setAll({ delayMs: 1 });
  const connect = async (id: string) => {
    const client = await cluster.connect(member, id, { schedules: true });
    return client as unknown as Caller & Pick<typeof client, 'health'>;
  };
  const node = cluster.node('a') as unknown as Caller & { readonly clients: { readonly requests: number } };
  return { clock, network, warnings, connect, node, heavy: await connect('heavy') };
}

const always: LoadName[] = [
  '300 queries of 200 kB',
  '300 listings of 200 kB',
  '300 entries of 200 kB',
  '16,500 identical watches of a query',
];

for (const name of new Set(cases(always, Object.keys(loads) as LoadName[])))
  test.serial(`H113: ${name} cost no lock, watch or write`, async (t) => {
    const { clock, connect, heavy, network, node, warnings } = await started();
    // On a faster link, the blocks of one slice of queries would arrive before the next slice begins.
    network.setAll({ delayMs: 10 });
    const neighbour = await clock.run(settle(await connect('neighbour'), 'neighbour'));
    const own = await clock.run(settle(heavy, 'heavy'));
    const pause = () => new Promise<void>((resolve) => clock.view().after(100, resolve));
    const counts = await clock.run(beside(neighbour, loads[name].run(heavy, new AbortController().signal), pause));
    t.deepEqual(flawsOf(name, counts), []);
    await clock.pass(12_000);
    if (name.includes('identical')) t.true(node.clients.requests < 16, `${node.clients.requests} requests`);
    await clock.run(Promise.all([neighbour.check(), own.check()]));
    if (!('refusals' in loads[name])) t.deepEqual(warnings, []);
  });

test.serial('H113: large results of watches wait their turn, and need no check to go on', async (t) => {
  const { clock, heavy, warnings } = await started();
  const all = times(50, (key) => heavy.watch('page', { key, bytes: 100_000 }));
  const next = () => tally(50, async (at) => all[at]?.next());
  t.deepEqual(await clock.run(next(), 200), { ok: 50 });
  const [counts] = await clock.run(Promise.all([next(), heavy.append(turn())]), 200);
  t.deepEqual([counts, warnings], [{ ok: 50 }, []]);
});

test.serial(
  'H113: identical watches of each kind share a request, also if they begin at different times',
  async (t) => {
    const { clock, heavy, node } = await started();
    for (let at = 0; at < 20; at += 1) {
      const { elections, locks, maps, presence } = heavy;
      const ofMaps = [maps.goods.watch('k'), maps.goods.watch({ prefix: 'k' })];
      for (const watch of [
        ...ofMaps,
        heavy.watch('page', {}),
        locks.watch('l'),
        elections.watch('e'),
        presence.watch('p'),
      ])
        collect<unknown>(watch);
      await clock.run(node.maps.goods.set('other', at));
      await clock.pass(20);
    }
    t.is(node.clients.requests, 6);
  },
);

test.serial('H113: identical watches keep their own signals, paces and values', async (t) => {
  const { clock, heavy } = await started();
  const ending = new AbortController();
  const ended = collect(heavy.watch('page', {}, { signal: ending.signal }));
  const [one, other, slow] = [
    collect(heavy.watch('page', {})),
    collect(heavy.watch('page', {})),
    heavy.watch('page', {}),
  ];
  await clock.run(slow.next());
  await clock.pass(50);
  ending.abort();
  for (const entry of times(2, () => turn())) await clock.run(heavy.append(entry)).then(() => clock.pass(50));
  t.deepEqual(
    [ended, one, other].map(({ items }) => items.map(({ turns }) => turns)),
    [[0], [0, 1, 2], [0, 1, 2]],
  );
  t.not(one.items[2], other.items[2]);
  t.like(await clock.run(slow.next()), { value: { turns: 2 } });
});

test.serial(
  'H113: the first value of a watch is linearizable, although an identical request is on its way',
  async (t) => {
    const { clock, heavy, network, node } = await started();
    network.link('a', 'heavy').set({ delayMs: 100 });
    const early = heavy.watch('page', {}).next();
    await clock.pass(20);
    await clock.run(node.append(turn()));
    const firsts = await clock.run(Promise.all([early, heavy.watch('page', {}).next()]));
    t.deepEqual(
      firsts.map(({ value }) => value.turns),
      [0, 1],
    );
  },
);

test.serial(
  'H113: a watch of a key begins after the writes of its process, and repeats none, although older answers are on their way',
  async (t) => {
    const { clock, heavy, network, node } = await started();
    const { goods } = heavy.maps;
    await clock.run(goods.set('k', 'first'));
    collect(goods.watch('k'));
    await clock.pass(20);
    // Small answers overtake blocks.
    network.link('heavy', 'a').set({ delayMs: 10 });
    await clock.run(node.maps.goods.set('k', 'x'.repeat(1_000_000)));
    collect(goods.watch('k'));
    await clock.pass(11);
    const { version: after } = await clock.run(goods.set('k', 'own'));
    const late = [collect(goods.watch('k')), collect(goods.watch('k', { after }))];
    await clock.pass(1_000);
    t.deepEqual(
      late.map(({ items }) => items.map(({ version }) => version)),
      [[after], []],
    );
  },
);

if (isVerifying)
  test.serial('H113: past the limit of a client, only the youngest watches fail, and health says so', async (t) => {
    const { clock, heavy, warnings } = await started();
    await clock.run(heavy.maps.goods.set('k', 0));
    // These have no request while the newcomers arrive.
    const resting = times(200, (at) => heavy.locks.watch(`old/${at}`));
    await clock.run(Promise.all(resting.map((watch) => watch.next())));
    const failed: string[] = [];
    const follow = (watch: AsyncIterable<unknown>, age: string) =>
      collect(watch).end.then((error) => failed.push(`${age} ${Object(error).code}`));
    for (let at = 0; at < 16_500; at += 1) void follow(heavy.locks.watch(`new/${at}`), at < 15_900 ? 'early' : 'late');
    await clock.pass(500);
    for (const watch of resting) void follow(watch, 'old');
    await clock.pass(500);
    t.deepEqual([failed.length, [...new Set(failed)]], [572, ['late PAXAKOS_OVERLOADED']]);
    t.like(await clock.run(heavy.health()), { isHealthy: false, details: [{ code: 'overloaded' }] });
    const [first, second] = [heavy.locks.take('door'), heavy.locks.take('door')];
    await clock.run(first.then((held) => held.release()));
    const lock = await clock.run(second);
    t.deepEqual(await clock.run(tally(1_000, () => heavy.append(turn()))), { ok: 1_000 });
    await clock.pass(12_000);
    t.false(lock.signal.aborted);
    t.like(await clock.run(heavy.health()), { isHealthy: true });
    t.is(warnings.filter((line) => line.includes('16,000 different watches')).length, 1);
  });

if (isVerifying)
  test.serial('H113: a watch of a query returns to a member that newcomers have filled', async (t) => {
    const { clock, heavy, node } = await started();
    const old = heavy.watch('page', {});
    const change = () => clock.run(Promise.all([old.next(), heavy.append(turn())]));
    await clock.run(old.next());
    await change();
    for (let key = 0; key < 10_000; key += 1) collect(node.watch('page', { key }));
    await clock.pass(100);
    t.like(await clock.run(collect(heavy.watch('page', { key: 'new' })).end), {
      code: 'PAXAKOS_OVERLOADED',
      effect: 'none',
    });
    t.like(await clock.run(heavy.health()), { details: [{ code: 'watchesFull' }] });
    t.like(await change(), [{ value: { turns: 2 } }]);
  });

test.serial('H113: the queries of a client that fetches nothing do not run', async (t) => {
  const { clock, heavy, network } = await started();
  network.link('a', 'heavy').set({ isCut: true });
  runs.count = 0;
  for (let key = 0; key < 1_000; key += 1) collect(heavy.watch('page', { key, bytes: 200_000 }));
  await clock.pass(2_000);
  t.true(runs.count < 100, `${runs.count} runs`);
});

if (isVerifying)
  test.serial('H113: clients that fetch nothing hold up nobody, and get their answers later', async (t) => {
    const { clock, connect, heavy, network, node } = await started();
    await clock.run(node.maps.goods.set('k', 'x'.repeat(750_000)));
    const ids = times(24, (at) => `stopped${at}`);
    const stopped: Caller[] = [];
    for (const id of ids) stopped.push(await connect(id));
    const reading = tally(72, async (at) => stopped[at % 24]?.maps.goods.entries({ prefix: 'k' }));
    await clock.pass(1);
    for (const id of ids) network.link(id, 'a').set({ isCut: true });
    await clock.pass(20);
    await clock.run(heavy.maps.goods.get('small'), 200);
    t.deepEqual(
      await clock.run(
        tally(30, () => heavy.maps.goods.get('k')),
        3_000,
      ),
      { ok: 30 },
    );
    for (const id of ids) network.link(id, 'a').set({ isCut: false });
    t.deepEqual(await clock.run(reading, 10_000), { ok: 72 });
  });

test.serial('H113: a window of lost answers is sent again, although others wait behind it', async (t) => {
  const { clock, heavy, network, node } = await started();
  await clock.run(node.maps.goods.set('k', 'x'.repeat(60_000)));
  const list = () => heavy.maps.goods.entries({ prefix: 'k' });
  await clock.run(list());
  network.link('a', 'heavy').set({ isCut: true });
  const reading = tally(100, list);
  await clock.pass(50);
  network.link('a', 'heavy').set({ isCut: false });
  t.deepEqual(await clock.run(reading, 1_000), { ok: 100 });
});

if (isVerifying)
  test.serial('H113: a query whose answer was discarded runs again, although others wait behind it', async (t) => {
    const { clock, connect, network, node } = await started();
    await clock.run(node.maps.goods.set('k', 'x'.repeat(1_000_000)));
    const ids = times(30, (at) => `far${at}`);
    const clients: Caller[] = [];
    for (const id of ids) clients.push(await connect(id));
    for (const id of ids) network.link('a', id).set({ delayMs: 100 });
    const readings: Promise<unknown>[] = [];
    for (const { maps } of clients) {
      readings.push(tally(3, () => maps.goods.entries({ prefix: 'k' })));
      await clock.pass(12);
    }
    t.deepEqual(
      await clock.run(Promise.all(readings), 3_500),
      ids.map(() => ({ ok: 3 })),
    );
  });

test.serial('H113: large outcomes wait their turn, and their entries wait on the client', async (t) => {
  const { clock, heavy, node, warnings } = await started();
  let most = 0;
  const append = async (): Promise<void> => {
    await (await heavy.append(turn(140_000))).applied();
    most = Math.max(most, node.clients.requests);
  };
  t.deepEqual([await clock.run(tally(100, append)), warnings], [{ ok: 100 }, []]);
  t.true(most <= 64, `${most} requests`);
});

for (const [what, faults] of [
  ['slow', { bytesPerSecond: 1e6 }],
  ['lossy', { loss: 0.03, duplication: 0.03, jitterMs: 3 }],
] as const)
  test.serial(`H113: large requests and answers cross a ${what} link beside a lock`, async (t) => {
    const { clock, heavy, network, node, warnings } = await started();
    await clock.run(node.maps.goods.set('k', 'x'.repeat(150_000)));
    const resident = await clock.run(settle(heavy, 'heavy'));
    network.setAll(faults);
    // Each load has 8 MB, so the slow link has no time for second copies.
    t.deepEqual(
      await clock.run(
        tally(40, () => heavy.maps.goods.entries({ prefix: 'k' })),
        9_000,
      ),
      { ok: 40 },
    );
    t.deepEqual(
      await clock.run(
        tally(40, () => heavy.append(turn(0, 200_000))),
        9_000,
      ),
      { ok: 40 },
    );
    await clock.run(resident.check());
    t.deepEqual(
      warnings.filter((line) => line.includes('block')),
      [],
    );
  });

async function memberThatIs(status: string) {
  const cluster = await new MemberCluster(['a', 'b']).startAll(member);
  await cluster.clock.run(cluster.node('a').append(turn()));
  await cluster.clock.pass(500);
  const node = ['a', 'b'].map((id) => cluster.node(id)).find((each) => each.status === status) as MemberNode;
  return { clock: cluster.clock, network: cluster.network, node };
}

test.serial(
  'H113: a backlog of a leader is overtaken by other callers, but not by its own entry behind it',
  async (t) => {
    const { clock, network, node } = await memberThatIs('leading');
    const caller = node as unknown as Caller;
    await clock.run(caller.maps.goods.set('k', 0));
    network.setAll({ delayMs: 1 });
    const order: number[] = [];
    const appends = times(41, (at) => caller.append(turn(0, at < 40 ? 140_000 : 0)));
    const all = appends.map(async (append, at) => (await append).applied().then(() => order.push(at)));
    await clock.run(caller.maps.goods.set('k', 1));
    t.true(order.length < 40, `${order.length} entries came first`);
    await clock.run(Promise.all(all));
    t.deepEqual(
      order,
      times(41, (at) => at),
    );
  },
);

for (const status of ['leading', 'following']) {
  test.serial(`H113: a ${status} member keeps its lock behind its own backlog of large entries`, async (t) => {
    const { clock, network, node } = await memberThatIs(status);
    const lock = await clock.run(node.locks.take('held'));
    network.setAll({ delayMs: 1, bytesPerSecond: 1.5e6 });
    t.deepEqual(await clock.run(tally(120, () => node.append(turn(0, 150_000)))), { ok: 120 });
    t.false(lock.signal.aborted);
  });

  test.serial(`H113: the backlog of a ${status} member ends with an outage, and with a stop`, async (t) => {
    const { clock, network, node } = await memberThatIs(status);
    const backlog = () => tally(40, () => node.append(turn(0, 140_000)));
    network.cut('a');
    t.deepEqual(await clock.run(backlog(), 35_000), { PAXAKOS_NO_QUORUM: 40 });
    t.deepEqual((await clock.run(Promise.all([backlog(), node.stop()])))[0], { PAXAKOS_SHUT_DOWN: 40 });
  });
}

if (isVerifying)
  test.serial('H113: the large entries of many clients wait their turn, and no block is dropped', async (t) => {
    const { clock, connect, network, warnings } = await started();
    const clients: Caller[] = [];
    for (const id of times(24, (at) => `writer${at}`)) clients.push(await connect(id));
    network.setAll({ delayMs: 10 });
    const appending = tally(384, async (at) => clients[at % 24]?.append(turn(0, 140_000)));
    t.deepEqual([await clock.run(appending), warnings], [{ ok: 384 }, []]);
  });

if (isVerifying)
  test.serial('H113: clients that announce blocks and send none hold up nobody', async (t) => {
    const { clock, connect, heavy, network } = await started();
    const ids = times(20, (at) => `stopped${at}`);
    const stopped: Caller[] = [];
    for (const id of ids) stopped.push(await connect(id));
    for (const client of stopped) await clock.run(client.append(turn()));
    for (const id of ids) network.link('a', id).set({ isCut: true });
    const appending = tally(320, async (at) => stopped[at % 20]?.append(turn(0, 140_000)));
    await clock.pass(20);
    const own = tally(16, () => heavy.append(turn(0, 140_000)));
    t.deepEqual(await clock.run(own, 500), { ok: 16 });
    for (const id of ids) network.link('a', id).set({ isCut: false });
    t.deepEqual(await clock.run(appending), { ok: 320 });
  });
