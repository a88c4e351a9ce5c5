// Goal: the order of appends does not let one append stall or fail the others (H124). Method: nodes and clients on a virtual clock append
// without waiting, and the tests count errors, rounds and simulated time.
import { never } from '@paxakos/core';
import test from 'ava';
import { defineMember, type FieldsSchema, type MemberDefinition } from '../../src/index.ts';
import { type Caller, places, schema, started } from '../appending-caller.ts';
import { journal, member, note, parts, upTo } from '../journal.ts';
import { MemberCluster } from '../member-cluster.ts';

const unordered = { ordered: false };

/** Never answers for the number 0 of `x`. */
const hanging: FieldsSchema<never> = {
  '~standard': {
    version: 1,
    validate: (value) =>
      Object(value).by === 'x' && Object(value).n === 0
        ? new Promise(() => {})
        : Promise.resolve({ value: value as never }),
  },
};

const waitsOf = async (cluster: MemberCluster, caller: Caller): Promise<string[]> => {
  const { details, isHealthy } = await cluster.clock.run(caller.health());
  return details.flatMap(({ code, message }) => (code === 'appendsWaiting' && isHealthy ? [message] : []));
};

/** Resolves to the simulated duration of a call, and to the code of its error. */
async function timed(
  { clock }: MemberCluster,
  call: Promise<unknown>,
): Promise<{ ms: number; code: string | undefined }> {
  const began = clock.now;
  const code = await call.then(
    () => undefined,
    (error) => error.code,
  );
  return { ms: clock.now - began, code };
}

for (const place of places) {
  const title = (text: string): string => `H124 appends of a ${place}: ${text}`;

  // A message of its own, a block, and an entry that is offered first. One at a time, each takes 1, 2 or 3 round trips for each link.
  for (const [bytes, trips] of [
    [130_000, 12],
    [140_000, 32],
    [300_000, 60],
  ] as const)
    test(
      title(`entries of ${bytes} bytes overlap with small ones over a slow link, in order and once each`),
      async (t) => {
        const { caller, clock, cluster, leader, network, order, stream } = await started(place);
        await clock.run(caller.append(note('y', 0)));
        network.setAll({ delayMs: 30 });
        await clock.pass(2_000);
        const { round } = cluster.node(leader);
        const began = clock.now;
        t.deepEqual(await clock.run(stream(32, 0, (n) => note('x', n, n % 2 === 0 ? bytes : 0))), []);
        t.true(clock.now - began < trips * 60, `${clock.now - began} ms`);
        t.deepEqual(await order(), upTo(32));
        t.is(cluster.node(leader).round, round + 32);
      },
    );

  test(title('refused ones cost no rounds'), async (t) => {
    const definition = defineMember({ ...parts, schemas: { note: schema((n) => n % 10 === 5) } });
    const { caller, clock, cluster, leader, order, stream } = await started(place, {}, definition);
    await clock.run(caller.append(note('y', 0)));
    await clock.pass(100);
    const { round } = cluster.node(leader);
    t.deepEqual(await clock.run(stream(300, 0)), Array(30).fill('PAXAKOS_INVALID'));
    t.deepEqual(
      await order(),
      upTo(300).filter((n) => n % 10 !== 5),
    );
    t.is(cluster.node(leader).round - round, 270);
  });

  test(title('the abort of a large one delays the later ones only until its transfer ends'), async (t) => {
    const { caller, clock, cluster, network, order } = await started(place);
    await clock.run(caller.append(note('y', 0)));
    network.setAll({ delayMs: 10 });
    const aborting = new AbortController();
    const first = caller.append(note('x', 0, 300_000));
    const aborted = timed(cluster, caller.append(note('x', 1, 1_000_000), { signal: aborting.signal }));
    const later = timed(cluster, Promise.all([first, ...[2, 3].map((n) => caller.append(note('x', n)))]));
    await clock.pass(15);
    aborting.abort();
    t.is((await clock.run(aborted)).code, 'PAXAKOS_ABORTED');
    const { code, ms } = await clock.run(later);
    t.true(code === undefined && ms < 1_000, `${code} after ${ms} ms`);
    t.deepEqual(
      (await order()).filter((n) => n !== 1),
      [0, 2, 3],
    );
  });

  test(title('an unordered one neither waits for a large entry, nor holds the next one up'), async (t) => {
    const { caller, clock, network } = await started(place);
    await clock.run(Promise.all([caller.append(note('y', 0)), caller.append(note('y', 1), unordered)]));
    network.setAll({ delayMs: 20 });
    for (const [at, [ofLarge, ofSmall]] of [
      [{}, unordered],
      [unordered, {}],
      [unordered, unordered],
    ].entries()) {
      const large = upTo(18).map((n) => caller.append(note(`large ${at}`, n, 300_000), ofLarge));
      const small = await clock.run(caller.append(note('small', at), ofSmall));
      const rounds = (await clock.run(Promise.all(large))).map(({ round }) => round);
      t.true(small.round < Math.min(...rounds), `case ${at}`);
    }
    await t.throwsAsync(caller.append(note('y', 2), { ordered: 'no' }), {
      code: 'PAXAKOS_INVALID',
      message: /ordered.*no.*true or false/,
    });
  });

  const hangingSetUps: Record<string, [object, MemberDefinition | null]> = {
    'of a member': [{}, defineMember({ ...parts, schemas: { note: hanging } })],
    'of startNode': [{ state: parts.state, schemas: { note: hanging } }, null],
  };
  for (const [kind, [more, definition]] of Object.entries(hangingSetUps)) {
    test(title(`a schema ${kind} that never answers is reported, and an abort frees the later appends`), async (t) => {
      const { caller, clock, cluster } = await started(place, more, definition);
      const aborting = new AbortController();
      const hung = timed(cluster, caller.append(note('x', 0), { signal: aborting.signal }));
      const later = Promise.all([caller.append(note('x', 1)), caller.append(note('x', 2, 0, 'memo'))]);
      await clock.pass(4_000);
      t.deepEqual([await waitsOf(cluster, caller), cluster.warnings], [[], []]);
      const other = (await cluster.connect(undefined, 'other')) as unknown as Caller;
      await clock.run(Promise.all([other.append(note('other', 0)), caller.append(note('y', 0), unordered)]));
      await clock.pass(8_000);
      const expected = /an append has waited for \d+ s for the schema of type "note"/;
      // A client without the schema sees only that no member answers, and tries them all.
      const isBlind = place === 'client' && definition === null;
      t.regex((await waitsOf(cluster, caller)).join(), isBlind ? /needs an answer from a member/ : expected);
      const warnings = cluster.warnings.filter((line) => expected.test(line)).length;
      t.true(warnings >= 1 && warnings <= (isBlind ? 3 : 1), `${warnings} warnings`);
      aborting.abort();
      const [one, two] = await clock.run(later);
      t.true(one.round < two.round);
      t.is((await hung).code, 'PAXAKOS_ABORTED');
      t.deepEqual(await waitsOf(cluster, caller), []);
    });

    test(title(`an unordered one whose schema ${kind} never answers holds no other one up`), async (t) => {
      const { caller, clock, cluster, stream } = await started(place, more, definition);
      void caller.append(note('x', 0), unordered).catch(() => {});
      const all = Promise.all([stream(1_500, 0, (n) => note('y', n), unordered), stream(3, 0, (n) => note('z', n))]);
      const { ms } = await clock.run(timed(cluster, all));
      t.deepEqual(await all, [[], []]);
      t.true(ms < 1_000, `${ms} ms`);
    });
  }

  test(title('the log and health() name the append that the others wait for'), async (t) => {
    const { caller, clock, cluster, id, network } = await started(place);
    await clock.run(caller.append(note('y', 0)));
    network.setAll({ loss: 1 });
    const all = Promise.all([caller.append(note('x', 0, 300_000)), caller.append(note('x', 1))]);
    await clock.pass(6_000);
    const need = id === 'client' ? 'an answer from a member' : 'a majority of a, b, c';
    const expected = new RegExp(`for an earlier append of type "note" with 300\\d+ bytes, which needs ${need}`);
    t.regex(
      JSON.stringify((await clock.run(caller.health())).details.map(({ message }) => message)).replaceAll('\\', ''),
      expected,
    );
    network.setAll({ loss: 0 });
    await clock.run(all);
    t.is(cluster.warnings.filter((line) => expected.test(line)).length, 1);
    t.deepEqual(await waitsOf(cluster, caller), []);
  });
}

test('H124: the calls of an idle process succeed although the cluster has forgotten its session', async (t) => {
  const { clock, cluster, follower, leader, network } = await started('leader', { maps: { m: true } });
  const [busy, idle] = [leader, follower].map((id) => Object(cluster.node(id)));
  const connect = async (id: string) =>
    Object(await cluster.connect(member, id, { maps: { m: true }, checkMs: 1_000_000 }));
  const [late, large, loose, mapper] = [
    await connect('late'),
    await connect('large'),
    await connect('loose'),
    await connect('mapper'),
  ];
  const calls = {
    'a map of a node': (n: number, options?: object) => idle.maps.m.set('node', n, options),
    'a map of a client': (n: number, options?: object) => mapper.maps.m.set('client', n, options),
    'unordered appends': (n: number, options?: object) => loose.append(note('loose', n), { ...unordered, ...options }),
    'large appends': (n: number, options?: object) => large.append(note('large', n, n < 3 ? 300_000 : 0), options),
    'appends after a minute': (n: number, options?: object) => late.append(note('late', n), options),
  };
  for (const call of Object.values(calls)) {
    await clock.run(call(-2));
    const aborting = new AbortController();
    const doubtful = call(-1, { signal: aborting.signal });
    await clock.pass(0);
    aborting.abort();
    t.like(await clock.failure(doubtful), { effect: 'unknown' });
  }
  const once = async (n: number) => busy.append(note('z', n), { session: (await busy.session()).next() });
  for (const batch of upTo(42)) await clock.run(Promise.all(upTo(100).map((n) => once(batch * 100 + n))));
  for (const id of ['a', 'b', 'c'])
    for (const client of ['late', 'large'])
      for (const link of [network.link(client, id), network.link(id, client)]) link.set({ delayMs: 150 });
  const failed: Record<string, number> = {};
  for (const [name, call] of Object.entries(calls)) {
    if (name === 'appends after a minute') await clock.pass(60_000);
    const all = [];
    for (const n of upTo(100)) {
      all.push(timed(cluster, call(n)));
      await clock.pass(10);
    }
    const count = (await clock.run(Promise.all(all))).filter(({ code }) => code !== undefined).length;
    if (count > 0) failed[name] = count;
  }
  t.deepEqual(failed, {});
  for (const by of ['late', 'large'])
    t.deepEqual(
      (await clock.run<number[]>(busy.query('of', by))).filter((n) => n >= 0),
      upTo(100),
    );
});

test("H124: a queue that moves refuses none of a client's appends", async (t) => {
  const { caller, clock, network, stream } = await started('client');
  await clock.run(caller.append(note('y', 0)));
  for (const id of ['a', 'b', 'c'])
    for (const link of [network.link('client', id), network.link(id, 'client')]) link.set({ delayMs: 1_000 });
  const began = clock.now;
  t.deepEqual(await clock.run(stream(300, 0, (n) => note('x', n, 130_000))), []);
  t.true(clock.now - began > 33_000, `the last append has waited for only ${clock.now - began} ms`);
});

for (const place of ['client', 'leader'] as const)
  test(`H124: the large entries of a ${place} all succeed on a narrow link`, async (t) => {
    const { caller, clock, network, order, stream } = await started(place);
    await clock.run(caller.append(note('y', 0)));
    const [from, others] = place === 'client' ? ['client', ['a', 'b', 'c']] : [Object(caller).id, ['a', 'b', 'c']];
    for (const id of others) if (id !== from) network.link(from, id).set({ bytesPerSecond: 60_000 });
    t.deepEqual(await clock.run(stream(16, 0, (n) => note('x', n, 140_000))), []);
    t.deepEqual(await order(), upTo(16));
  });

test('H124: unordered appends wait for as long as their queue moves, and a small one passes them', async (t) => {
  const { caller, clock, cluster, network, stream } = await started('client');
  await clock.run(caller.append(note('y', 0), unordered));
  for (const id of ['a', 'b', 'c']) network.link('client', id).set({ bytesPerSecond: 80_000 });
  const all = stream(3_600, 0, (n) => note('x', n, 1_100), unordered);
  await clock.pass(6_000);
  const small = timed(cluster, caller.append(note('y', 1), unordered));
  t.deepEqual(await clock.run(all, 120_000), []);
  const { code, ms } = await small;
  t.true(code === undefined && ms < 30_000, `${code} after ${ms} ms`);
  t.regex(cluster.warnings.join(), /for the member to work through \d+ unordered appends/);
});

test('H124: on a narrow link, a burst of large entries hardly delays another process', async (t) => {
  const { caller, clock, cluster, follower, leader, network, stream } = await started('leader');
  const other = cluster.node(follower) as unknown as Caller;
  await clock.run(Promise.all([caller.append(note('y', 0)), other.append(note('y', 1))]));
  for (const id of ['a', 'b', 'c']) if (id !== leader) network.link(leader, id).set({ bytesPerSecond: 500_000 });
  const burst = stream(30, 0, (n) => note('x', n, 200_000));
  const small = [];
  for (const n of upTo(20)) {
    small.push(timed(cluster, other.append(note('z', n))));
    await clock.pass(500);
  }
  t.deepEqual(await clock.run(burst), []);
  // One entry takes 400 ms.
  const times = (await clock.run(Promise.all(small))).map(({ ms }) => Math.round(ms));
  t.true(Math.max(...times) < 2_000, times.join());
});

test('H124: in an outage, each append of a client fails after 30 s', async (t) => {
  const { caller, clock, cluster, network } = await started('client');
  await clock.run(caller.append(note('y', 0)));
  for (const id of ['a', 'b', 'c']) if (id !== Object(caller).member) network.cut(id);
  const calls = [];
  for (const n of upTo(70)) {
    calls.push(timed(cluster, caller.append(note('x', n))));
    await clock.pass(1_000);
  }
  const results = await clock.run(Promise.all(calls));
  t.deepEqual(
    results.filter(({ code, ms }) => code !== 'PAXAKOS_NO_QUORUM' || ms < 29_000 || ms > 32_000),
    [],
  );
});

const withoutMemo = { create: () => journal({}, ['note']), thaw: (lines: never) => journal(lines, ['note']) };
const fieldsOf = (...names: string[]): FieldsSchema<never> => ({
  '~standard': {
    version: 1,
    validate: (value) => ({
      value: Object.fromEntries(Object.entries(Object(value)).filter(([name]) => names.includes(name))) as never,
    }),
  },
});
const canaries = {
  type: {
    old: defineMember({ ...parts, state: withoutMemo }),
    canary: member,
    newEntry: (n: number) => note('new', n, 0, 'memo'),
    code: 'PAXAKOS_UNKNOWN_ENTRY',
  },
  field: {
    old: defineMember({ ...parts, schemas: { note: fieldsOf('by', 'n', 'text') } }),
    canary: defineMember({ ...parts, schemas: { note: fieldsOf('by', 'n', 'text', 'tag') } }),
    newEntry: (n: number) => ({ ...note('new', n), tag: 1 }),
    code: 'PAXAKOS_UPGRADE',
  },
};

for (const [kind, { canary, code, newEntry, old }] of Object.entries(canaries))
  test(`H124: only the first append with a new ${kind} stalls a canary`, async (t) => {
    const cluster = await new MemberCluster(['a']).startAll(old);
    const { clock } = cluster;
    const client = (await cluster.connect(canary)) as unknown as Caller;
    const first = timed(cluster, client.append(newEntry(0)));
    const behind = timed(cluster, client.append(note('x', 0)));
    await clock.pass(6_000);
    t.regex(
      (await waitsOf(cluster, client)).join(),
      /an earlier append of type "\w+" .* needs (a reload of the members|an answer)/,
    );
    t.true((await clock.run(first)).ms >= 10_000 && (await clock.run(behind)).ms >= 10_000);

    const calls = [];
    for (let n = 1; n <= 100; n += 1) {
      calls.push(timed(cluster, client.append(n % 20 === 5 ? newEntry(n) : note('x', n))));
      await clock.pass(n % 40 === 5 ? 0 : 50);
    }
    const results = await clock.run(Promise.all(calls));
    t.deepEqual(
      results.flatMap((result) => result.code ?? []),
      Array(5).fill(code),
    );
    t.true(
      results.every((result) => result.ms < (result.code === undefined ? 20 : 70)),
      JSON.stringify(results),
    );

    // With nothing behind it, an append still waits for the reload. So does an unordered one.
    const patient = Promise.all([
      client.append(newEntry(200), unordered),
      client.append(note('x', 200)),
      client.append(newEntry(201)),
    ]);
    await clock.pass(1_000);
    await cluster.restart('a', canary);
    await t.notThrowsAsync(clock.run(patient));
  });

for (const [kind, definition] of Object.entries({ 'with a member': member, 'with a state': undefined })) {
  const more = definition === undefined ? { state: parts.state } : {};

  test(`the first appends of startNode ${kind} wait for the other founders, in order`, async (t) => {
    const cluster = new MemberCluster();
    const node = (await cluster.start('a', definition, more)) as unknown as Caller;
    const all = Promise.all([...upTo(3).map((n) => node.append(note('x', n))), node.append(note('y', 0), unordered)]);
    const settled = all.catch((error) => error);
    await cluster.clock.pass(15_000);
    for (const id of ['b', 'c']) await cluster.start(id, definition, more);
    await cluster.clock.run(settled);
    const rounds = (await all).slice(0, 3).map(({ round }) => round);
    t.deepEqual(
      rounds,
      rounds.toSorted((one, other) => one - other),
    );
  });

  test(`without the other founders, the appends of startNode ${kind} fail after 30 s`, async (t) => {
    const cluster = new MemberCluster();
    const node = (await cluster.start('a', definition, more)) as unknown as Caller;
    const impatient = await cluster.clock.run(timed(cluster, node.append(note('y', 0), { retry: never })));
    t.deepEqual(impatient, { code: 'PAXAKOS_UNFOUNDED', ms: 2_000 });
    const results = await cluster.clock.run(
      Promise.all(upTo(20).map((n) => timed(cluster, node.append(note('x', n))))),
    );
    t.true(
      results.every(({ code, ms }) => code === 'PAXAKOS_UNFOUNDED' && ms >= 28_000 && ms < 35_000),
      JSON.stringify(results),
    );
  });
}

test('the first append of a type outlasts a short outage, as later ones do', async (t) => {
  const { caller, clock, network } = await started('follower');
  network.setAll({ loss: 1 });
  clock.view().after(12_000, () => network.setAll({ loss: 0 }));
  await t.notThrowsAsync(clock.run(caller.append(note('x', 0, 0, 'memo'))));
});
