// Goal: a group lists each entry of a live process once, on members and clients, through stops, crashes, outages and upgrades. Method:
// three members and their clients on a virtual clock.

import test from 'ava';
import type { PresenceEntry } from '../src/index.ts';
import { ClientCluster, collect, durationMs, entryTypesAt, startedCluster } from './client-cluster.ts';
import { kinds } from './lock-user.ts';

const lock = 'paxakos/presence/api';
const textOf = (entries: readonly PresenceEntry[] = []): string =>
  entries.map(({ node, value }) => `${node}=${String(value)}`).join(' ');
const listAt = async (cluster: ClientCluster, id = 'b'): Promise<string> =>
  textOf(await cluster.clock.run(cluster.node(id).presence.list('api')));

/** Returns the member c, or a client of it. */
async function userOf(kind: (typeof kinds)[number], cluster: ClientCluster) {
  const client = kind === 'client' ? await cluster.connect('w', 'c') : undefined;
  const { id, presence, locks } = client ?? cluster.node('c');
  const kill = (): void => (client === undefined ? cluster.kill(id) : cluster.clockOf(client).kill());
  /** Resolves to the number of timers that are left. */
  const stop = (): Promise<number> =>
    client === undefined
      ? cluster.stop(id)
      : cluster.clock.run(client.stop()).then(() => cluster.clockOf(client).pending);
  return { id, presence, locks, kill, stop };
}

/** Cuts a process off until its entries are gone. */
async function expire(cluster: ClientCluster, id: string): Promise<void> {
  cluster.network.cut(id);
  await cluster.clock.pass(durationMs + 1_500);
}

for (const kind of kinds) {
  test(`${kind}: lists and watches joins, updates and leaves of one group, in the order of the ids`, async (t) => {
    const cluster = await startedCluster();
    const { clock } = cluster;
    const { id, presence } = await userOf(kind, cluster);
    const { items } = collect(presence.watch('api'));
    const step = async <Result>(work: Promise<Result>): Promise<Result> => {
      const result = await clock.run(work);
      t.deepEqual(await clock.run(presence.list('api')), await clock.pass(10).then(() => items.at(-1)));
      return result;
    };
    await step(presence.join('api/other', 0));
    const own = await step(presence.join('api', 1));
    const other = await step(cluster.node('a').presence.join('api'));
    await step(own.update(2));
    t.deepEqual(items.at(-1), [
      { id: other.id, node: 'a', value: undefined },
      { id: own.id, node: id, value: 2 },
    ]);
    await step(other.leave());
    await step(Promise.resolve(own[Symbol.asyncDispose]()));
    await clock.pass(2 * durationMs);
    t.deepEqual(items.map(textOf), ['', `${id}=1`, `a=undefined ${id}=1`, `a=undefined ${id}=2`, `${id}=2`, '']);
    t.like(await clock.failure(own.update(3)), { code: 'PAXAKOS_INVALID' });
  });

  test(`${kind}: the last update wins, and a leave also removes an update that is on its way`, async (t) => {
    const cluster = await startedCluster();
    const { clock } = cluster;
    const { id, presence } = await userOf(kind, cluster);
    await clock.run(presence.join('other'));
    const { update, leave } = await clock.run(presence.join('api', 0));
    await clock.run(Promise.all([1, 2, 3].map(update)));
    t.is(await listAt(cluster), `${id}=3`);
    cluster.network.setAll({ delayMs: 10 });
    const updates = [update(4)];
    await clock.pass(1);
    updates.push(update(5));
    await clock.run(leave());
    t.is(await cluster.node('a').read((state) => Reflect.get(state, 'leases').size, { consistency: 'stale' }), 1);
    await clock.run(Promise.all(updates));
  });

  test(`${kind}: an entry lasts while its process lives, and is gone when its stop resolves`, async (t) => {
    const cluster = await startedCluster();
    const { clock } = cluster;
    const { id, presence, stop } = await userOf(kind, cluster);
    const entry = await clock.run(presence.join('api', 1));
    const watch = collect(presence.watch('api'));
    await clock.pass(3 * durationMs);
    t.deepEqual(watch.items.map(textOf), [`${id}=1`]);
    // A member's last message to the others, which frees its locks, is not enough.
    cluster.network.setAll({ delayMs: 10 });
    t.is(await stop(), 0);
    t.is(await cluster.node('a').read((state) => Reflect.get(state, 'leases').size, { consistency: 'stale' }), 0);
    t.is(await watch.end, undefined);
    for (const call of [presence.join('api'), entry.update(2)]) await t.throwsAsync(call, { code: 'PAXAKOS_STOPPED' });
  });

  test(`${kind}: a stop during an outage leaves no timer, and ends a waiting join`, async (t) => {
    const cluster = await startedCluster();
    const { id, presence, stop } = await userOf(kind, cluster);
    const entry = await cluster.clock.run(presence.join('api', 1));
    cluster.network.cut(id);
    const calls = Promise.allSettled([entry.update(2), presence.join('api')]);
    await cluster.clock.pass(10);
    t.is(await stop(), 0);
    t.like(await calls, [{ status: 'fulfilled' }, { reason: { code: 'PAXAKOS_STOPPED' } }]);
  });

  test(`${kind}: the entry of a killed process is gone soon after durationMs`, async (t) => {
    const cluster = await startedCluster();
    const { id, presence, kill } = await userOf(kind, cluster);
    await cluster.clock.run(presence.join('api', 1));
    kill();
    await cluster.clock.pass(durationMs - 100);
    t.is(await listAt(cluster), `${id}=1`);
    await cluster.clock.pass(1_200);
    t.is(await listAt(cluster), '');
  });

  test(`${kind}: after an outage, an entry returns with its id and its last value, unless it has left`, async (t) => {
    const cluster = await startedCluster();
    const { clock } = cluster;
    const { id, presence } = await userOf(kind, cluster);
    const value = ['last'];
    const [entry, leaving] = await clock.run(Promise.all([presence.join('api', ['first']), presence.join('api')]));
    await clock.run(entry.update(value));
    value[0] = 'changed by the caller';
    for (const _ of [1, 2]) {
      await expire(cluster, id);
      t.is(await listAt(cluster), '');
      await clock.run(leaving.leave());
      cluster.network.heal();
      await clock.pass(durationMs);
      t.deepEqual(await clock.run(presence.list('api')), [{ id: entry.id, node: id, value: ['last'] }]);
    }
  });

  test(`${kind}: an entry that expires together with a lock stays listed, and is gone once it has left`, async (t) => {
    const cluster = await startedCluster();
    const { clock, network } = cluster;
    const { id, presence, locks } = await userOf(kind, cluster);
    const [own] = await clock.run(Promise.all([presence.join('api', 1), locks.take('report')]));
    const { items } = collect(cluster.node('c').presence.watch('api'));
    network.partition(['a'], ['b']);
    await clock.pass(durationMs + 2_000);
    network.heal();
    await clock.pass(2_000);
    t.deepEqual([...new Set(items.map(textOf))], [`${id}=1`]);
    await clock.run(own.leave());
    t.is(await listAt(cluster), '');
  });

  test(`${kind}: entries and watches outlast the loss of the leader without a change`, async (t) => {
    const cluster = await startedCluster();
    const { clock } = cluster;
    const { id, presence } = kind === 'member' ? cluster.node('c') : await cluster.connect('w', 'a');
    await clock.run(presence.join('api', 1));
    const { items } = collect(presence.watch('api'));
    await clock.pass(10);
    cluster.kill('a');
    await clock.pass(2 * durationMs);
    await clock.run(cluster.node('b').presence.join('api', 2));
    await clock.pass(10);
    t.deepEqual(items.map(textOf), [`${id}=1`, `b=2 ${id}=1`]);
  });

  test(`${kind}: a watch sees the changes that a snapshot skips, and those that it was too slow for`, async (t) => {
    const cluster = await startedCluster();
    const { clock } = cluster;
    const a = cluster.node('a');
    const { presence } = await userOf(kind, cluster);
    const first = await clock.run(a.presence.join('api', 1));
    await cluster.level();
    const watch = presence.watch('api');
    const next = async (): Promise<readonly PresenceEntry[]> => (await watch.next()).value;
    t.is(textOf(await clock.run(next())), 'a=1');
    const waiting = next();
    for (const id of ['a', 'b']) cluster.network.cut(id, 'c');
    await clock.run(first.leave().then(() => a.presence.join('api', 2)));
    await clock.run(cluster.node('c').installSnapshot(await a.takeSnapshot({ consistency: 'stale' })));
    t.is(textOf(await clock.run(waiting)), 'a=2');
    cluster.network.heal();
    await clock.run(Promise.all(Array.from({ length: 2_100 }, () => a.presence.join('api'))));
    await cluster.level();
    t.is((await clock.run(next())).length, 2_101);
  });

  test(`${kind}: refuses invalid arguments, and keeps the value of the entry`, async (t) => {
    const cluster = await startedCluster();
    const { clock } = cluster;
    const { presence } = await userOf(kind, cluster);
    const [group, longest] = ['g'.repeat(1_000), 'v'.repeat(998)];
    const entry = await clock.run(presence.join<unknown>(group, longest));
    for (const value of [`${longest}v`, new Date(), () => {}, 1n, Number.NaN]) {
      await t.throwsAsync(presence.join('api', value), { code: 'PAXAKOS_INVALID', message: /^join: value .*1,000/ });
      await t.throwsAsync(entry.update(value), { code: 'PAXAKOS_INVALID', message: /^update: value/ });
    }
    for (const [name, options] of [
      [''],
      [`${group}g`],
      [1],
      ['api', { signal: 1 }],
      ['api', { ttlMs: 1 }],
    ] as never[][]) {
      await t.throwsAsync(presence.join(name as never, 1, options), { code: 'PAXAKOS_INVALID' });
      await t.throwsAsync(presence.list(name as never, options), { code: 'PAXAKOS_INVALID' });
      t.throws(() => presence.watch(name as never, options), { code: 'PAXAKOS_INVALID' });
    }
    await t.throwsAsync(presence.join('api', 1, { signal: AbortSignal.abort() }), { code: 'PAXAKOS_ABORTED' });
    t.like(await clock.run(presence.list(group)), { length: 1, 0: { value: longest } });
  });
}

test('presence: a caller cannot change the state through a result', async (t) => {
  const { clock, nodes } = await startedCluster();
  const { presence } = nodes[0] as (typeof nodes)[number];
  await clock.run(presence.join('api', [1]));
  const results = [(await clock.run(presence.watch('api').next())).value, await clock.run(presence.list('api'))];
  for (const [{ value }] of results) value.push(2);
  t.like(await clock.run(presence.list('api')), [{ value: { length: 1 } }]);
});

test('presence: a late claim with an earlier value does not hide the current one, and a foreign claim is no entry', async (t) => {
  const cluster = await startedCluster();
  const { presence, locks } = cluster.node('a');
  const entry = await cluster.clock.run(presence.join('api', 'old'));
  await cluster.clock.run(entry.update('new'));
  for (const value of [[entry.id.slice(2), 0, 'old'], undefined, 'text', ['short', 0], ['12345678']])
    await cluster.clock.run(locks.take(lock, { shared: true, value }));
  t.is(await listAt(cluster), 'a=new');
});

test('presence: a client cannot replace, remove or block the entry of another process', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const entry = await clock.run(cluster.node('a').presence.join('api', 'true'));
  const client = await cluster.connect('w');
  await clock.run(client.locks.take(lock, { shared: true, value: [entry.id.slice(2), 9, 'forged'] }));
  const held = await cluster
    .node('a')
    .read((state) => Reflect.get(state, 'leases').holderOf(lock), { consistency: 'stale' });
  const claims = [{ ...held, claim: 'w/life/2', queue: true }];
  const calls = [
    () => client.append({ id: 'x', type: 'lease/release', claims: [held.claim] } as never),
    () => client.append({ id: 'x', type: 'lease/take', holder: 'a', session: 'w/life/1', durationMs, claims } as never),
    () => client.locks.revoke(lock),
    () => client.locks.take(lock),
    () => client.locks.take(lock, { limit: 3 }),
    () => client.locks.take(['x', lock], { shared: true }),
  ];
  for (const call of calls) t.like(await clock.failure(call()), { code: 'PAXAKOS_FORBIDDEN' }, call.toString());
  t.is(await listAt(cluster), 'a=true w=forged');
});

test('presence: a refused update keeps the value, and a refused return is reported once and repeated', async (t) => {
  const cluster = new ClientCluster();
  const { clock } = cluster;
  let isAllowed = true;
  cluster.clientsOptions = { authorize: () => isAllowed };
  await cluster.startAll();
  const client = await cluster.connect('w');
  const warnings: string[] = [];
  client.on('trouble', ({ trouble }) => trouble.type === 'warning' && warnings.push(String(trouble.reason)));
  const entry = await clock.run(client.presence.join('api', 1));
  isAllowed = false;
  t.like(await clock.failure(entry.update(2)), { code: 'PAXAKOS_FORBIDDEN' });
  await expire(cluster, 'w');
  cluster.network.heal();
  await clock.pass(2 * durationMs);
  t.is(warnings.length, 1);
  t.regex(warnings.join(), /cannot return to the group "api" .*may not join the group "api"/);
  isAllowed = true;
  await clock.pass(2_100);
  t.is(await listAt(cluster), 'w=1');
});

test('presence: a client works through members that have locks but no presence', async (t) => {
  const cluster = await startedCluster(7, { flags: { presence: false } });
  const { clock } = cluster;
  const { presence } = await cluster.connect('w');
  const types = entryTypesAt(cluster, 'a');
  const { items } = collect(presence.watch('api'));
  await clock.pass(10);
  const entry = await clock.run(presence.join('api', 1));
  for (const change of [() => entry.update(2), entry.leave, async () => {}])
    await clock.pass(2_100).then(() => clock.run(change()));
  t.deepEqual(items.map(textOf), ['', 'w=1', 'w=2', '']);
  t.deepEqual([...new Set(types)].sort(), ['lease/batch', 'lease/end', 'lease/extend', 'lease/take']);
  await t.throwsAsync(cluster.node('a').presence.join('api'), { code: 'PAXAKOS_DECORATION_DISABLED' });
});

test('presence: has no timer and appends nothing, before and after its use', async (t) => {
  const [cluster, without] = [await startedCluster(), await startedCluster(7, { flags: { presence: false } })];
  const { clock } = cluster;
  const { presence } = cluster.node('a');
  const checkIdle = async (): Promise<void> => {
    const types = entryTypesAt(cluster, 'a');
    for (const each of [cluster, without]) await each.clock.pass(11_000);
    t.deepEqual([types, cluster.pending('a')], [[], without.pending('a')]);
  };
  await checkIdle();
  await clock.run(presence.watch('api').next());
  await clock.run(presence.join('api').then(({ leave }) => leave()));
  await checkIdle();
});
