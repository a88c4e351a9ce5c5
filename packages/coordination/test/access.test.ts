// Goal: a client acts only on its own claims, and only as far as the members allow.
import { ForbiddenError } from '@paxakos/errors';
import type { ClientRequest } from '@paxakos/link';
import test from 'ava';
import { meaningsOf, reservedNames } from '../src/state/entries/reserved-names.ts';
import { add, ClientCluster, collect, startedCluster, type TestClient } from './client-cluster.ts';

interface Claim {
  readonly session: string;
  readonly claim: string;
  readonly holder: string;
}

const claimAt = (cluster: ClientCluster, name: string): Promise<Claim> =>
  cluster
    .node('a')
    .read((state) => (state as unknown as { leases: { holderOf(name: string): Claim } }).leases.holderOf(name), {
      consistency: 'stale',
    });

const take = (holder: string, session: string, claim: string): object => ({
  type: 'lease/take',
  holder,
  session,
  durationMs: 6_000,
  claims: [{ names: ['other'], claim, limit: 1, queue: true }],
});

const append = (client: TestClient, entry: object): Promise<unknown> => client.append({ id: 'x', ...entry } as never);

/** Each holder takes the lock x. */
const holders: Readonly<Record<string, (cluster: ClientCluster) => Promise<unknown>>> = {
  'a member': (cluster) => cluster.clock.run(cluster.node('a').locks.take('x')),
  'another client': async (cluster) => cluster.clock.run((await cluster.connect('v')).locks.take('x')),
};

for (const [who, hold] of Object.entries(holders))
  test(`P13: a client cannot touch the claims of ${who}, even through a member that lags`, async (t) => {
    const cluster = await startedCluster();
    const { clock } = cluster;
    const client = await cluster.connect('w', 'c');
    await clock.run(client.append(add(0)));
    cluster.network.link('a', 'c').set({ delayMs: 100 });
    await hold(cluster);
    const held = await claimAt(cluster, 'x');
    const { session, claim, holder } = held;
    const entries = [
      { type: 'lease/release', claims: ['w/life/1', claim] },
      ...['extend', 'end', 'clear'].map((name) => ({ type: `lease/${name}`, session, renewal: 1 })),
      take(holder, 'w/life/1', 'w/life/2'),
      take('w', session, 'w/life/2'),
      take('w', 'w/life/1', claim),
      // A session and a claim that their owner has yet to make.
      take('w', 'w/life/1', `${claim}0`),
      { type: 'lease/end', session: `${session}0` },
      // Ids that name no owner.
      take('w', 'life/1', 'w/life/2'),
      { type: 'lease/release', claims: ['life/2'] },
      { type: 'map/expire', keys: [] },
      { type: 'map/tick', version: 2, from: 0, to: 1e9 },
      { type: 'coordination/raise', version: 2, cluster: 'x', atLeast: 0 },
    ];
    const errors = await clock.run(Promise.all(entries.map((entry) => append(client, entry).catch((error) => error))));
    for (const [at, error] of errors.entries()) t.true(error instanceof ForbiddenError, JSON.stringify(entries[at]));
    t.deepEqual(await claimAt(cluster, 'x'), held);
    for (const own of [take('w', 'w/own/1', 'w/own/2'), { type: 'lease/release', claims: ['w/own/2'] }])
      await t.notThrowsAsync(clock.run(append(client, own)));
  });

test('locks: work for a client with the longest id', async (t) => {
  const cluster = await startedCluster();
  const client = await cluster.connect(`${'w/'.repeat(127)}w`);
  t.is(await cluster.clock.run(client.locks.using('x', () => 'done')), 'done');
});

async function guardedCluster(decide: (request: ClientRequest) => unknown, options: object = {}) {
  const cluster = new ClientCluster();
  const requests: ClientRequest[] = [];
  const authorize = (request: ClientRequest): boolean => {
    requests.push(request);
    return decide(request) as boolean;
  };
  cluster.clientsOptions = { authorize };
  await cluster.startAll(options);
  return { cluster, requests, client: await cluster.connect('w', 'b') };
}

test('authorize: gets the client, the operation and the name of each call, and a refusal is final', async (t) => {
  const { cluster, requests, client } = await guardedCluster(() => false);
  const { locks, elections, maps, presence } = client;
  const calls: readonly (readonly [() => Promise<unknown>, object])[] = [
    [() => client.append(add(1)), { operation: 'append', name: 'add', entry: { amount: 1 } }],
    [() => maps.stock.get('k'), { operation: 'read', name: 'stock', key: 'k' }],
    [() => maps.stock.entries(), { operation: 'read', name: 'stock', key: '', isPrefix: true }],
    [() => maps.transaction(({ stock }) => stock.get('k')), { operation: 'read', name: 'stock', key: 'k' }],
    [() => maps.stock.watch({ prefix: 'p' }).next(), { operation: 'watch', name: 'stock', key: 'p', isPrefix: true }],
    [() => maps.stock.set('k', 1), { operation: 'set', name: 'stock', key: 'k' }],
    [() => maps.stock.delete('k'), { operation: 'delete', name: 'stock', key: 'k' }],
    [() => locks.take('x'), { operation: 'lock', name: 'x' }],
    [() => locks.holdersOf('x'), { operation: 'readLock', name: 'x' }],
    [() => presence.join('api'), { operation: 'join', name: 'api' }],
    [() => presence.list('api'), { operation: 'readPresence', name: 'api' }],
    [() => presence.watch('api').next(), { operation: 'readPresence', name: 'api' }],
    [() => elections.run('job', () => {}), { operation: 'elect', name: 'job' }],
    [() => elections.watch('job').next(), { operation: 'readElection', name: 'job' }],
  ];
  for (const [call, expected] of calls) {
    t.like(await cluster.clock.failure(call()), { code: 'PAXAKOS_FORBIDDEN', effect: 'none' }, call.toString());
    await cluster.clock.pass(300);
    t.like(requests.splice(0), { length: 1, 0: { client: 'w', isProven: false, ...expected } }, call.toString());
  }
  t.is(client.member, 'b');
});

test('authorize: a refused call does not fail the other calls of its turn', async (t) => {
  const { cluster, client } = await guardedCluster(async ({ name, key = name }) => key !== 'secret');
  const { locks, maps } = client;
  const codesOf = (calls: readonly Promise<unknown>[]): Promise<unknown> =>
    cluster.clock.run(Promise.all(calls.map((call) => call.then(Boolean, ({ code }) => code))));
  const keys = ['a', 'secret', 'b'];
  for (const call of [
    (key: string) => maps.stock.set(key, 1),
    (key: string) => maps.stock.get(key),
    (key: string) => locks.take(key),
  ])
    t.deepEqual(await codesOf(keys.map((key) => call(key))), [true, 'PAXAKOS_FORBIDDEN', true]);
  const condition = { map: 'stock', key: 'secret', version: 0 };
  const probing = { type: 'map/transact', conditions: [condition], operations: [] };
  t.deepEqual(await codesOf([append(client, probing)]), ['PAXAKOS_FORBIDDEN']);
  t.is(await cluster.clock.run(cluster.node('a').maps.stock.get('secret')), undefined);
});

test('authorize: only true allows a request, an error refuses it, and a refusal also ends an open watch', async (t) => {
  let decide = (): unknown => true;
  const { cluster, client } = await guardedCluster(() => decide());
  const { clock } = cluster;
  const watch = collect(client.maps.stock.watch());
  await clock.pass(10);
  decide = () => 'yes';
  t.like(await clock.failure(client.append(add(1))), {
    code: 'PAXAKOS_FORBIDDEN',
    message:
      'on node "b": this client may not append an entry of type "add": allow it in the authorize function of the members',
  });
  decide = () => Promise.reject(new Error('test'));
  await clock.run(cluster.node('a').maps.stock.set('k', 1));
  t.like(await clock.run(watch.end), { code: 'PAXAKOS_FORBIDDEN' });
  t.like(cluster.events('b', 'hookError'), [{ error: { message: 'test' } }]);
});

test('authorize: the appends of a client keep their order, however long each decision takes', async (t) => {
  const delays = [30, 20, 10];
  let decisions = 0;
  const { cluster, client } = await guardedCluster(
    () => new Promise((resolve) => cluster.clock.view().after(delays[decisions++] ?? 0, () => resolve(true))),
  );
  const commits = await cluster.clock.run(Promise.all([1, 10, 100].map((amount) => client.append(add(amount)))));
  t.deepEqual(await Promise.all(commits.map((commit) => commit.applied())), [1, 11, 111]);
  // The tickets of a current client would mend a wrong order by a repetition. Those of a client of 0.6 cannot.
  t.is(decisions, 3);
});

test('authorize: a deletion by prefix in the map of schedules needs the right to all schedules', (t) => {
  for (const key of ['', 'report'])
    t.like(
      meaningsOf(reservedNames.schedules).meaningOf({
        operation: 'delete',
        name: 'paxakos/schedules',
        key,
        isPrefix: true,
      }),
      {
        operation: 'schedule',
        name: '',
      },
    );
});
