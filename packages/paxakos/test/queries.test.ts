// Goal: queries and watches are right in an outage, and their cost is bounded. Method: three nodes and a client on a virtual clock.
// `faults/entrances.test.ts` has the behaviour that needs no fault.
import { flushMicrotasks } from '@paxakos/testing';
import test from 'ava';
import { type ClientRequest, defineMember } from '../src/index.ts';
import { Bank, member, pay, state } from './bank.ts';
import { collect, MemberCluster } from './member-cluster.ts';

test('query: a node that is cut off answers only a stale query, and its watch waits for the majority', async (t) => {
  const cluster = await new MemberCluster().startAll(member);
  const { clock, network } = cluster;
  await clock.run(cluster.node('a').append(pay('ada', 5)));
  await clock.pass(1_000);
  network.partition(['a', 'b'], ['c']);
  await clock.run(cluster.node('a').append(pay('ada', 1)));
  const c = cluster.node('c');
  const { items } = collect(c.watch('balance', 'ada'));
  t.is(await clock.run(c.query('balance', 'ada', { consistency: 'stale' })), 5);
  t.like(await clock.failure(c.query('balance', 'ada')), { code: 'PAXAKOS_NO_QUORUM' });
  await clock.pass(40_000);
  t.deepEqual(items, []);
  network.heal();
  await clock.until(() => items.length > 0);
  t.deepEqual(items, [6]);
});

test('watch: a client goes on at another member, without a repeated result', async (t) => {
  const cluster = await new MemberCluster().startAll(member);
  const client = await cluster.connect();
  const { items, end } = collect(client.watch('balance', 'ada'));
  await cluster.clock.until(() => items.length === 1);
  await cluster.stop(client.member);
  await cluster.clock.pass(5_000);
  await cluster.clock.run(client.append(pay('ada', 5)));
  await cluster.clock.pass(1_000);
  await cluster.clock.run(client.stop());
  t.deepEqual([items, await end], [[0, 5], undefined]);
});

test('watch: never goes back while an ejected node passes through earlier states again', async (t) => {
  const cluster = await new MemberCluster().startAll(member);
  const [{ clock }, a, c] = [cluster, cluster.node('a'), cluster.node('c')];
  await clock.run(a.append(pay('ada', 1)));
  await clock.pass(1_000);
  const early = await clock.run(c.takeSnapshot({ consistency: 'stale' }));
  // The node applies so many entries in several slices.
  await clock.run(Promise.all(Array.from({ length: 2_500 }, () => a.append(pay('bob', 1)))));
  await clock.run(a.append(pay('ada', 1)));
  const watch = c.watch('balance', 'ada');
  t.is((await clock.run(watch.next())).value, 2);
  cluster.network.partition(['a', 'b'], ['c']);
  // The watch has just asked for its next result, so its query is due while the state is an earlier one.
  const next = watch.next();
  await flushMicrotasks();
  await c.eject('a test');
  await c.installSnapshot(early);
  await clock.pass(1_000);
  cluster.network.heal();
  await clock.run(a.append(pay('ada', 1)));
  t.is((await clock.run(next)).value, 3);
});

/** A definition that counts how often its query reads the node's state, and not a copy. */
function counting(onRun: () => void = () => {}) {
  const count = { runs: 0 };
  const copies = new WeakSet<Bank>();
  const thaw: typeof state.thaw = (accounts) => {
    const copy = new Bank(accounts);
    copies.add(copy);
    return copy;
  };
  const balance = (bank: Bank, id: string): number => {
    if (!copies.has(bank)) count.runs += 1;
    if (!copies.has(bank)) onRun();
    return bank.balanceOf(id);
  };
  return { count, member: defineMember({ state: { ...state, thaw }, queries: { balance } }) };
}

test('watch: equal watches share their runs, entries share a run, and locks cause none', async (t) => {
  const { count, member: counted } = counting();
  const cluster = await new MemberCluster(['a']).startAll(counted);
  const [{ clock }, a] = [cluster, cluster.node('a')];
  const watches = Array.from({ length: 50 }, () => collect(a.watch('balance', 'ada')));
  await clock.run(a.append(pay('bob', 1)));
  await clock.pass(1_000);
  count.runs = 0;
  await clock.run(a.locks.using('report', () => {}));
  await clock.pass(1_000);
  t.is(count.runs, 0);
  await clock.run(Promise.all(Array.from({ length: 200 }, () => a.append(pay('ada', 1)))));
  await clock.pass(1_000);
  t.true(count.runs <= 4, `${count.runs} runs`);
  t.true(watches.every(({ items }) => items.at(-1) === 200));
});

test('watch: slow queries take a fifth of the time, and each gets its turn', async (t) => {
  let spentMs = 0;
  const { member: slow } = counting(() => {
    spentMs += 5;
  });
  const cluster = new MemberCluster(['a']);
  const view = cluster.clock.view();
  await cluster.startAll(slow, { clock: { ...view, now: () => view.now() + spentMs } });
  const [{ clock }, a] = [cluster, cluster.node('a')];
  const watches = Array.from({ length: 20 }, (_, at) => collect(a.watch('balance', `${at}`)));
  await clock.pass(1_000);
  await clock.run(a.append(pay('19', 1)));
  const [spentBefore, startedAt] = [spentMs, clock.now];
  for (let entries = 0; entries < 200; entries += 1) await Promise.all([a.append(pay('0', 1)), clock.pass(5)]);
  const share = (spentMs - spentBefore) / (spentMs - spentBefore + clock.now - startedAt);
  t.true(share > 0.1 && share < 0.21, `${share}`);
  t.deepEqual(watches[19]?.items, [0, 1]);
});

test('watch: a pause of the process during a query delays no watch further, but a query that stays slow does', async (t) => {
  let [spentMs, slowRuns] = [0, 0];
  const { member: slow } = counting(() => {
    if (slowRuns-- > 0) spentMs += 3_000;
  });
  const cluster = new MemberCluster(['a']);
  const view = cluster.clock.view();
  await cluster.startAll(slow, { clock: { ...view, now: () => view.now() + spentMs } });
  const [{ clock }, a] = [cluster, cluster.node('a')];
  const { items } = collect(a.watch('balance', 'ada'));
  const payFor = async (runs: number): Promise<number | undefined> => {
    slowRuns = runs;
    await clock.run(a.append(pay('ada', 1)));
    await clock.pass(900);
    return items.at(-1) as number;
  };
  await clock.pass(100);
  t.deepEqual([await payFor(1), await payFor(0), await payFor(0)], [1, 2, 3]);
  t.deepEqual([await payFor(10), await payFor(0)], [4, 4]);
});

test('watch: a member refuses the different watch after 10,000, until one ends', async (t) => {
  const cluster = await new MemberCluster(['a']).startAll(member);
  const [{ clock }, a] = [cluster, cluster.node('a')];
  const watches = Array.from({ length: 10_001 }, (_, at) => a.watch('nothing', at));
  await clock.run(Promise.all(watches.map((watch) => watch.next())));
  const nexts = watches.map((watch) => watch.next());
  t.like(await clock.failure(nexts[10_000] as Promise<unknown>), { code: 'PAXAKOS_OVERLOADED', effect: 'none' });
  await clock.run(Promise.resolve(watches[0]?.return?.()));
  const { items } = collect(a.watch('balance', 'ada'));
  await clock.pass(100);
  await clock.run(a.append(pay('ada', 5)));
  await clock.until(() => items.length === 2);
  t.deepEqual(items, [0, 5]);
});

test('query: a large state is frozen once for a trial, and never copied', async (t) => {
  const calls = { freeze: 0, thaw: 0 };
  const freeze = (): string => {
    calls.freeze += 1;
    return 'x'.repeat(200_000);
  };
  const create = () => ({ entryTypes: ['pay'], apply() {}, freeze });
  const thaw = () => {
    calls.thaw += 1;
    return create();
  };
  const definition = defineMember({ state: { create, thaw }, queries: { one: () => 1 } });
  const cluster = await new MemberCluster(['a']).startAll(definition);
  // The start has frozen the first state, to compare it.
  calls.freeze = 0;
  for (let times = 0; times < 3; times += 1) await cluster.clock.run(cluster.node('a').query('one'));
  t.deepEqual(calls, { freeze: 1, thaw: 0 });
});

test('query: large results of a small state end its trials, as a large state would', async (t) => {
  let runs = 0;
  const page = (): string => {
    runs += 1;
    return 'x'.repeat(200_000);
  };
  const cluster = await new MemberCluster(['a']).startAll(defineMember({ state, queries: { page } }));
  for (let times = 0; times < 30; times += 1) await cluster.clock.run(cluster.node('a').query('page'));
  t.is(runs - 30, 6, 'so many results fill 1 MiB');
});

test('query: authorize sees the name and the argument, also for each result of a watch', async (t) => {
  let allowed = 'ada';
  const authorize = ({ operation, name, argument }: ClientRequest): boolean =>
    operation === 'query' && name === 'balance' && argument === allowed;
  const cluster = await new MemberCluster().startAll(member, { features: { clients: { authorize } } });
  const [{ clock }, client] = [cluster, await cluster.connect()];
  t.is(await clock.run(client.query('balance', 'ada')), 0);
  t.like(await clock.failure(client.query('balance', 'bob')), { code: 'PAXAKOS_FORBIDDEN' });
  t.like(await clock.failure(client.query('nothing', 'ada')), { code: 'PAXAKOS_FORBIDDEN' });
  t.is(await clock.run(cluster.node('a').query('balance', 'bob')), 0);
  const { end } = collect(client.watch('balance', 'ada'));
  await clock.pass(1_000);
  allowed = '';
  await clock.run(cluster.node('a').append(pay('ada', 5)));
  t.like(await clock.run(end), { code: 'PAXAKOS_FORBIDDEN' });
});

test('query: a member without a definition names the option', async (t) => {
  const cluster = await new MemberCluster(['a']).startAll(undefined);
  const error = await cluster.clock.failure((await cluster.connect()).query('balance', 'ada'));
  t.like(error, { code: 'PAXAKOS_INVALID', option: 'query' });
  t.regex(String(error), /"balance" does not exist on the member: it has no queries; pass the option member/);
});
