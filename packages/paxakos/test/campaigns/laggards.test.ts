// Goal: a process that learns of its entries too late keeps nobody from a lock, an election, a schedule or a job (H119). Method: members
// and a client on a virtual clock. The links to one of them are slow or late, and those from it are good.
import test from 'ava';
import type { StartedNode } from '../../src/index.ts';
import { MemberCluster } from '../member-cluster.ts';

type Node = StartedNode<{ locks: true; elections: true; schedules: true; maps: { data: unknown } }>;

const options = { elections: true, schedules: true, maps: { data: true } };
const durationMs = 3_000;

async function started() {
  const cluster = await new MemberCluster().startAll(undefined, options);
  const { clock, network } = cluster;
  network.setAll({ delayMs: 1 });
  const node = (id: string) => cluster.node(id) as unknown as Node;
  await clock.run(node('a').maps.data.set('first', 1));
  const sleep = (ms: number) => new Promise<void>((resolve) => clock.view().after(ms, resolve));
  /** Lets a process take the lock again and again. */
  const share = ({ locks }: Pick<Node, 'locks'>, waitMs = Number.POSITIVE_INFINITY) => {
    const turns = { count: 0 };
    const hold = () => sleep(100).then(() => (turns.count += 1));
    void (async () => {
      for (;;) await locks.using('shared', hold, { durationMs, waitMs }).catch(() => sleep(10));
    })();
    return turns;
  };
  const hear = (id: string, faults: object): void => {
    for (const from of ['a', 'b', 'c']) if (from !== id) network.link(from, id).set(faults);
  };
  const warnings = () => cluster.warnings.filter((line) => line.includes('gives up its place'));
  return { cluster, clock, node, share, hear, sleep, warnings };
}

test('H119: a member that has 6 MB to fetch at 50 kB/s blocks a lock for one duration, and says why', async (t) => {
  const { cluster, clock, node, share, hear, warnings } = await started();
  await cluster.stop('c');
  for (let key = 0; key < 60; key += 1) await clock.run(node('a').maps.data.set(`${key}`, `${key}`.padEnd(100_000)));
  const others = [share(node('a')), share(node('b'))];
  hear('c', { bytesPerSecond: 50_000 });
  await cluster.start('c', undefined, options);
  const own = share(node('c'));
  await clock.pass(durationMs + 2_000);
  const before = others.map(({ count }) => count);
  await clock.pass(30_000);
  t.true(node('c').round < node('a').round - 100);
  for (const [at, { count }] of others.entries()) t.true(count - (before[at] ?? 0) > 100, `${count} turns`);
  t.is(warnings().length, 1);
  t.regex(warnings()[0] ?? '', /waits for the lock "shared".*has caught up/);
  hear('c', { bytesPerSecond: 1e9 });
  await clock.until(() => own.count > 0);
});

for (const who of ['member', 'client'])
  for (const waitMs of [Number.POSITIVE_INFINITY, 2_000, 0])
    test(`H119: a ${who} that hears late, and asks with waitMs ${waitMs}, leaves the lock free`, async (t) => {
      const { cluster, clock, node, share, hear, warnings } = await started();
      const late = who === 'member' ? node('c') : await cluster.connect(undefined, 'late');
      hear(who === 'member' ? 'c' : 'late', { delayMs: 8_000 });
      const own = share(late, waitMs);
      await clock.pass(3 * durationMs);
      for (let tries = 0; tries < 50; tries += 1) {
        await clock.run(node('a').locks.using('shared', () => {}, { waitMs: 0 }));
        await clock.pass(400);
      }
      t.deepEqual([own.count, warnings().length], [0, 1]);
      hear(who === 'member' ? 'c' : 'late', { delayMs: 1 });
      await clock.until(() => own.count > 0);
    });

test('H119: a member that hears late keeps nobody from an election, a schedule or a job', async (t) => {
  const { clock, node, hear, sleep } = await started();
  const runs = { election: 0, schedule: 0, job: 0 };
  const count = (kind: keyof typeof runs) => () => {
    runs[kind] += 1;
  };
  const join = ({ elections, schedules }: Node): void => {
    void elections.run('leader', () => sleep(50).then(count('election')), { durationMs });
    void schedules.run('report', 1_000, count('schedule'), { durationMs });
    void schedules.handle('mail', count('job'), { durationMs });
  };
  await clock.run(node('a').schedules.plan('mail', 'ada'));
  await clock.pass(100);
  hear('c', { delayMs: 60_000 });
  join(node('c'));
  await clock.pass(1_000);
  join(node('a'));
  await clock.pass(3 * durationMs);
  t.deepEqual([runs.election > 0, runs.schedule > 0, runs.job], [true, true, 1]);
});

test('the time without a call counts as no lag', async (t) => {
  const { cluster, clock, hear, warnings } = await started();
  const late = await cluster.connect(undefined, 'late');
  hear('late', { delayMs: 900 });
  const abort = new AbortController();
  const taking = late.locks.take('shared', { signal: abort.signal });
  taking.catch(() => {});
  await clock.pass(700);
  abort.abort();
  await clock.failure(taking);
  hear('late', { delayMs: 1 });
  await clock.pass(3 * durationMs);
  await clock.run(late.locks.using('shared', () => {}));
  t.deepEqual(warnings(), []);
});
