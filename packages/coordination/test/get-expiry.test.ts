// Goal: `getExpiry` predicts when a key disappears, also across changes, outages and restarts. Method: three members and a client on a
// virtual clock.
import type { ClientRequest } from '@paxakos/link';
import { TestDisk } from '@paxakos/testing';
import test from 'ava';
import { ClientCluster, mapUsers, startedCluster } from './client-cluster.ts';

const isNear = (ms: number | undefined, expected: number, toleranceMs = 300): boolean =>
  ms !== undefined && Number.isInteger(ms) && ms >= expected - 50 && ms <= expected + toleranceMs;

for (const [user, mapsOf] of Object.entries(mapUsers))
  test(`getExpiry: counts down to the deletion, and follows each kind of change, on a ${user}`, async (t) => {
    const cluster = await startedCluster();
    const { clock } = cluster;
    const { stock } = await mapsOf(cluster);
    const leftOf = async (key: string) => (await clock.run(stock.getExpiry(key)))?.expiresInMs;
    const keys = ['kept', 'renewed', 'permanent'];
    await clock.run(Promise.all(keys.map((key) => stock.set(key, 1, { ttlMs: 5_000 }))));
    t.true(isNear(await leftOf('kept'), 5_000, 0));
    await clock.pass(3_000);
    await clock.run(Promise.all([stock.set('kept', 2, { keepTtl: true }), stock.increment('renewed')]));
    const { version } = await clock.run(stock.set('permanent', 2));
    t.deepEqual(await clock.run(stock.getExpiry('permanent')), { key: 'permanent', version });
    t.true(isNear(await leftOf('renewed'), 5_000, 0));
    const leftMs = (await leftOf('kept')) as number;
    t.true(isNear(leftMs, 2_000), `${leftMs}`);
    await clock.pass(leftMs - 300);
    t.true(isNear(await leftOf('kept'), 300, 0));
    await clock.pass(800);
    t.is(await clock.run(stock.getExpiry('kept')), undefined);
    await t.throwsAsync(stock.getExpiry(''), { code: 'PAXAKOS_INVALID' });
    await t.throwsAsync(stock.getExpiry('k', { ttlMs: 1 } as never), { code: 'PAXAKOS_INVALID' });
  });

test('getExpiry: keeps the elapsed time across a restart of all members, and does not count the outage', async (t) => {
  const cluster = new ClientCluster();
  const { clock } = cluster;
  const disks = Object.entries({ a: new TestDisk(), b: new TestDisk(), c: new TestDisk() });
  const start = () => Promise.all(disks.map(([id, disk]) => cluster.start(id, { storage: disk.storage() })));
  await start();
  await clock.run(cluster.node('a').maps.stock.set('k', 1, { ttlMs: 12_000 }));
  await clock.pass(8_000);
  for (const [id] of disks) await cluster.stop(id);
  await clock.pass(60_000);
  await start();
  for (const [id] of disks) {
    const expiry = await clock.run(cluster.node(id).maps.stock.getExpiry('k'));
    t.true(isNear(expiry?.expiresInMs, 3_500, 3_000), JSON.stringify(expiry));
  }
});

test('getExpiry: a client needs the right to read that key', async (t) => {
  const cluster = new ClientCluster();
  cluster.clientsOptions = { authorize: ({ operation, key }: ClientRequest) => operation === 'read' && key === 'open' };
  await cluster.startLed();
  const { stock } = (await cluster.connect('w', 'c')).maps;
  t.is(await cluster.clock.run(stock.getExpiry('open')), undefined);
  await t.throwsAsync(cluster.clock.run(stock.getExpiry('secret')), { code: 'PAXAKOS_FORBIDDEN' });
});
