// Goal: a new type of entry neither stops nor changes a member with older code, although nobody has set `entryVersions`. Method: nodes on a
// virtual clock restart with another definition.
import test from 'ava';
import { defineMember, type LogEntry } from '../src/index.ts';
import { bankWithFees, fee, member, newer, pay, schemaOf, state } from './bank.ts';
import { collect, MemberCluster } from './member-cluster.ts';

const ids = ['a', 'b', 'c'];
const balances = (cluster: MemberCluster): Promise<unknown[]> =>
  cluster.clock.run(Promise.all(ids.map((id) => cluster.node(id).query('balance', 'ada'))));

test('a new type waits for the last member, also while that one restarts, and the others go on', async (t) => {
  const cluster = await new MemberCluster().startAll(member);
  const { clock } = cluster;
  for (const id of ['a', 'b']) await cluster.restart(id, newer);
  const a = cluster.node('a');
  const refusal = await clock.failure(a.append(fee('ada')));
  t.like(refusal, { code: 'PAXAKOS_UPGRADE', effect: 'none', entryType: 'fee' });
  t.regex(String(refusal), /the code of "c" does not handle them: reload/);
  const startedAt = clock.now;
  await clock.run(Promise.allSettled([a.append(fee('ada')), a.append(pay('ada', 5))]));
  t.true(clock.now - startedAt < 100, 'a refusal does not delay the next entry');
  await cluster.stop('c');
  t.like(await clock.failure(a.append(fee('ada'))), { code: 'PAXAKOS_UPGRADE' });
  await cluster.start('c', newer);
  await clock.pass(500);
  await clock.run(a.append(fee('ada')));
  t.deepEqual(await balances(cluster), [4, 4, 4]);
});

test('a member that is down blocks no first use of a type, and entries keep their order meanwhile', async (t) => {
  const cluster = await new MemberCluster().startAll(newer);
  await cluster.stop('c');
  await cluster.clock.run(cluster.node('a').append(pay('ada', 5)));
  await cluster.restart('a', newer);
  const a = cluster.node('a');
  await cluster.clock.run(a.append(pay('ada', 5)));
  const commits = (await cluster.clock.run(Promise.all([a.append(fee('ada')), a.append(pay('ada', 5))]))) as {
    round: number;
  }[];
  t.true((commits[0]?.round as number) < (commits[1]?.round as number));
});

test('the first state of a cluster waits for the members that have none', async (t) => {
  const cluster = await new MemberCluster().startAll(undefined);
  for (const id of ['a', 'b']) await cluster.restart(id, member);
  t.like(await cluster.clock.failure(cluster.node('a').append(pay('ada', 5))), { code: 'PAXAKOS_UPGRADE' });
  await cluster.clock.run(cluster.node('c').locks.using('report', () => {}));
  await cluster.restart('c', member);
  await cluster.clock.run(cluster.node('a').append(pay('ada', 5)));
  t.deepEqual(await balances(cluster), [5, 5, 5]);
});

for (const locks of [true, false])
  test(`nodes with the option state move to a definition one by one, with locks: ${locks}`, async (t) => {
    const cluster = await new MemberCluster().startAll(undefined, { state, locks });
    await cluster.clock.run(cluster.node('a').append(pay('ada', 1)));
    for (const id of ids) {
      await cluster.restart(id, newer, { locks });
      await cluster.clock.run(cluster.node(id).append(pay('ada', 1)));
    }
    t.deepEqual(await balances(cluster), [4, 4, 4]);
  });

test('older code can return until the new type is used, and then refuses the snapshot', async (t) => {
  const cluster = await new MemberCluster(['a']).startAll(newer);
  await cluster.clock.run(cluster.node('a').append(pay('ada', 5)));
  await cluster.restart('a', member);
  await cluster.restart('a', newer);
  await cluster.clock.run(cluster.node('a').append(fee('ada')));
  const error = await t.throwsAsync(cluster.restart('a', member), { code: 'PAXAKOS_SNAPSHOT' });
  t.regex(String(error.cause), /lacks the type "fee", which the log has used/);
  await cluster.start('a', newer);
  t.is(await cluster.clock.run(cluster.node('a').query('balance', 'ada')), 4);
});

test('the calls of a client with the newer definition wait for the reload, but for at most 10 s', async (t) => {
  const cluster = await new MemberCluster(['a']).startAll(member);
  const [{ clock }, client, plain] = [cluster, await cluster.connect(newer), await cluster.connect()];
  const startedAt = clock.now;
  t.like(await clock.failure(plain.append(fee('ada'))), { code: 'PAXAKOS_UNKNOWN_ENTRY' });
  t.like(await clock.failure(client.append({ id: '1', type: 'typo' })), { code: 'PAXAKOS_UNKNOWN_ENTRY' });
  t.like(await clock.failure(client.query('typo')), { code: 'PAXAKOS_INVALID' });
  t.true(clock.now - startedAt < 1_000);
  const { items } = collect(client.watch('debt', 'ada'));
  t.regex(String(await clock.failure(client.append(fee('ada')))), /the member runs an older definition or none/);
  t.like(await clock.failure(client.query('debt', 'ada')), { code: 'PAXAKOS_INVALID' });
  t.true(cluster.warnings.some((line) => line.includes('a watch waits: query "debt" does not exist')));
  const calls = Promise.all([client.append(fee('ada')), client.query('debt', 'bob')]);
  await clock.pass(2_000);
  await cluster.restart('a', newer);
  t.is((await clock.run(calls))[1], 0);
  await clock.until(() => items.at(-1) === 1);
});

test('a hand-written apply handles the types of its schemas, and warns if it has none', async (t) => {
  const plain = (accounts?: Parameters<typeof bankWithFees>[0]) => {
    const bank = bankWithFees(accounts);
    return {
      apply: (entry: LogEntry<'pay', object, number>) => bank.apply(entry as never, {} as never),
      freeze: bank.freeze,
    };
  };
  const factory = { create: plain, thaw: plain };
  const listed = defineMember({ state: factory, schemas: { pay: schemaOf<object>(() => true) } });
  const cluster = await new MemberCluster(['a']).startAll(listed);
  t.like(await cluster.clock.failure(cluster.node('a').append(fee('ada'))), { code: 'PAXAKOS_UNKNOWN_ENTRY' });
  t.deepEqual(cluster.warnings, []);
  await cluster.restart('a', defineMember({ state: factory }));
  t.regex(cluster.warnings.join(), /the state does not list its types of entries/);
});

test('H106: a new type waits for a standby of any member, until that standby has gone', async (t) => {
  const cluster = await new MemberCluster().startAll(newer);
  const listeners: (() => void)[] = [];
  const onChange = (listener: () => void): (() => void) => {
    listeners.push(listener);
    return () => {};
  };
  const all: object[] = [];
  await cluster.restart('c', newer, { standbys: { all, onChange } });
  const become = async (...standbys: object[]): Promise<void> => {
    all.splice(0, all.length, ...standbys);
    for (const listener of listeners) listener();
    await cluster.clock.pass(100);
  };
  await become({ name: 'process 7', reads: () => 254, handles: (type: string) => type !== 'fee' });
  await cluster.clock.run(cluster.node('a').append(pay('ada', 5)));
  t.like(await cluster.clock.failure(cluster.node('a').append(fee('ada'))), { code: 'PAXAKOS_UPGRADE' });
  t.regex(String(await cluster.clock.failure(cluster.node('c').append(fee('ada')))), /process 7$/);
  await become();
  await cluster.clock.run(cluster.node('a').append(fee('ada')));
  t.deepEqual(await balances(cluster), [4, 4, 4]);
});
