// Goal: the causes of stale lease reads in other systems (H19, H22 to H27) cause none here, even with the worst timing.
// Method: a leader keeps reading while others try to append. Once an append is acknowledged, a read must see it or be refused.
import test from 'ava';
import { type Contest, contest, eager } from '../contest.ts';
import { type ClusterOptions, leasingCluster, TestCluster } from '../test-cluster.ts';
import { add, setMembers } from '../test-state.ts';

/** Renews the leases of `a`, cuts `a` off `offsetMs` later, and lets `b` and `c` try to lead. */
async function deposed(options: ClusterOptions, offsetMs: number, forMs = 1_600): Promise<Contest> {
  const cluster = await leasingCluster({ tuning: eager, ...options });
  await cluster.clock.run(cluster.node('a').append(add()));
  cluster.acked += 1;
  await cluster.clock.pass(offsetMs);
  cluster.network.partition(['a'], ['b', 'c']);
  const result = await contest(cluster, 'a', ['b', 'c'], forMs);
  cluster.network.heal();
  await cluster.stopAll();
  return result;
}

test('H19: a new leader reads only after it has applied all entries of earlier leaders', async (t) => {
  const cluster = new TestCluster({ leases: { measuresDrift: false } });
  const { network } = cluster;
  await cluster.start('a');
  await cluster.start('b');
  // `c` proposes one round at a time.
  await cluster.start('c', { tuning: { acceptAheadMax: 1 } });
  await cluster.add('a');
  await cluster.clock.pass(2);
  network.cut('c');
  const acks = [cluster.node('a').append(add()), cluster.node('a').append(add())];
  await cluster.clock.pass(0.6);
  // `b` has accepted rounds 2 and 3, and never hears that they are committed.
  network.link('a', 'b').set({ isCut: true });
  await cluster.clock.run(Promise.all(acks));
  cluster.kill('a');
  await cluster.clock.pass(1_100);
  network.heal();
  void cluster
    .node('c')
    .append(add())
    .catch(() => {});
  await cluster.clock.until(() => cluster.node('c').round === 2);
  network.link('b', 'c').set({ isCut: true });
  t.true(cluster.node('c').masterLeases.laxForMs > 0, 'c leads, with leases, and has not applied round 3');
  for (const consistency of ['lease', 'laxLease'] as const) {
    let seen: number | undefined;
    const read = cluster.read('c', consistency).then((count) => {
      seen = count;
    });
    await cluster.clock.pass(100);
    if (consistency === 'lease') t.is(seen, undefined);
    network.heal();
    await cluster.clock.run(read);
    t.true((seen ?? 0) >= 3);
  }
  await cluster.stopAll();
});

test('H19: a lease read waits for an entry that was acknowledged while an earlier round was still open', async (t) => {
  const cluster = await leasingCluster();
  const a = cluster.node('a');
  const next = a.round + 1;
  cluster.network.setAll({ isCut: true });
  void a.append(add(), { round: { from: next, to: next } }).catch(() => {});
  await cluster.clock.pass(1);
  cluster.network.setAll({ isCut: false });
  await cluster.clock.run(a.append(add(), { round: { from: next + 1, to: next + 1 } }));
  t.is(a.committed, next - 1);
  t.is(await cluster.clock.run(cluster.read('a')), 3);
  await cluster.stopAll();
});

test('H22: a restarted leader has no leases from before the restart', async (t) => {
  const cluster = await leasingCluster({ tuning: eager });
  cluster.kill('a');
  await cluster.start('a');
  const { served, refused } = await contest(cluster, 'a', [], 100);
  t.is(served, 0);
  t.is(refused, 50);
  await cluster.stopAll();
});

test('H23: a cut-off leader never reads stale data, however old its leases are', async (t) => {
  let served = 0;
  for (const offsetMs of [0, 1, 150, 400, 800, 930, 960, 975, 990, 1_020]) {
    const result = await deposed({}, offsetMs);
    t.is(result.stale, 0, `${offsetMs} ms`);
    t.true((result.ackedAfterMs ?? Number.NaN) < 1_200 - Math.min(offsetMs, 900), 'the others lead soon');
    served += result.served;
  }
  t.true(served > 1_000);
});

for (const request of ['entry', 'heartbeat'])
  test(`H23: a lease starts when the ${request} is sent, not when the resulting promise arrives`, async (t) => {
    const cluster = await leasingCluster({ tuning: { ...eager, attemptMs: 600 } });
    cluster.network.partition(['a', 'b'], ['c']);
    cluster.network.link('b', 'a').set({ delayMs: 500 });
    await cluster.clock.pass(100);
    const a = cluster.node('a');
    if (request === 'entry') await cluster.clock.run(a.append(add()));
    else await cluster.clock.run(a.masterLeases.renew());
    if (request === 'entry') cluster.acked += 1;
    cluster.network.partition(['a'], ['b', 'c']);
    const { stale, ackedAfterMs } = await contest(cluster, 'a', ['b', 'c'], 1_000);
    t.is(stale, 0);
    t.true((ackedAfterMs ?? Number.NaN) < 600);
    await cluster.stopAll();
  });

test('H24: a lease read is refused if the process is paused during the read', async (t) => {
  const cluster = await leasingCluster();
  const read = cluster.node('a').read(
    ({ count }) => {
      cluster.clockOf('a').leap(2_000);
      return count;
    },
    { consistency: 'lease' },
  );
  t.like(await t.throwsAsync(read), { code: 'PAXAKOS_NO_LEASE', reason: 'expired' });
  await cluster.stopAll();
});

test('H24: a process that was paused reads nothing until its leases are renewed', async (t) => {
  const cluster = await leasingCluster({ tuning: eager });
  cluster.pause('a');
  await cluster.add('b');
  await cluster.clock.pass(2_000);
  t.is(cluster.node('a').status, 'leading', 'a has not noticed the new leader');
  await t.throwsAsync(cluster.read('a'), { code: 'PAXAKOS_NO_LEASE' });
  cluster.resume('a');
  const { stale } = await contest(cluster, 'a', ['b'], 500);
  t.is(stale, 0);
  await cluster.stopAll();
});

test('H24: lease reads are served while clocks drift by exactly driftMax, and none is stale', async (t) => {
  for (const driftMax of [0.01, 0.1]) {
    const [slow, fast] = [1 - driftMax, 1 + driftMax];
    const rates = { a: slow, b: fast, c: fast };
    for (const offsetMs of [0, 500]) {
      const result = await deposed({ rates, leases: { driftMax } }, offsetMs, 1_800);
      t.is(result.stale, 0, `${driftMax}, ${offsetMs} ms`);
      t.true(result.served > 50, `${result.served} reads were served`);
      t.true((result.ackedAfterMs ?? Number.NaN) < 1_300);
    }
  }
});

test('H24: lease reads are refused if clocks drift by more than driftMax', async (t) => {
  const drifting: readonly Readonly<Record<string, number>>[] = [
    { a: 0.9 },
    { b: 1.1, c: 1.1 },
    { a: 0.95, b: 1.02, c: 1.05 },
  ];
  for (const rates of drifting) {
    const result = await deposed({ rates }, 0);
    t.is(result.stale, 0, JSON.stringify(rates));
    t.is(result.served, 0, JSON.stringify(rates));
  }
});

test('H24: lease reads are refused while a clock that used to be accurate drifts by more than driftMax', async (t) => {
  const cluster = await leasingCluster({ tuning: eager });
  t.is(await cluster.read('a'), 1);
  cluster.clockOf('a').rate = 0.8;
  for (let times = 0; times < 8; times += 1) await cluster.warmUp('a');
  await t.throwsAsync(cluster.read('a'), { code: 'PAXAKOS_NO_LEASE' });
  cluster.clockOf('a').rate = 1;
  for (let times = 0; times < 2; times += 1) await cluster.warmUp('a');
  t.is(await cluster.read('a'), 1, 'the clock is trusted again once its rate is right');
  await cluster.stopAll();
});

test('H24: no lease read is stale if clocks begin to drift by more than driftMax late in a long run', async (t) => {
  const cluster = await leasingCluster({ tuning: eager });
  for (let times = 0; times < 20; times += 1) await cluster.warmUp('a');
  t.is(await cluster.read('a'), 1);
  for (const id of ['b', 'c']) cluster.clockOf(id).rate = 1.1;
  await cluster.warmUp('a');
  cluster.network.partition(['a'], ['b', 'c']);
  const { stale } = await contest(cluster, 'a', ['b', 'c'], 1_600);
  t.is(stale, 0);
  await cluster.stopAll();
});

test('H24: a leader whose clock stopped while its machine was suspended reads nothing until its leases are renewed', async (t) => {
  const cluster = new TestCluster({ tuning: eager });
  await cluster.startAll({ wallClock: () => cluster.clock.now });
  await cluster.warmUp('a');
  t.is(await cluster.read('a'), 1);
  cluster.clockOf('a').rate = 0;
  cluster.pause('a');
  await cluster.add('b');
  cluster.clockOf('a').rate = 1;
  await t.throwsAsync(cluster.read('a'), { code: 'PAXAKOS_NO_LEASE' });
  cluster.resume('a');
  const { stale } = await contest(cluster, 'a', ['b'], 500);
  t.is(stale, 0);
  await cluster.stopAll();
});

test("H24: a leader uses its clock's wallNow method to notice a suspension, even without the wallClock option", async (t) => {
  const cluster = new TestCluster({ tuning: eager });
  const clocks = new Map(cluster.ids.map((id) => [id, cluster.clock.view()]));
  for (const [id, clock] of clocks)
    await cluster.start(id, { clock: Object.assign(clock, { wallNow: () => cluster.clock.now }) });
  await cluster.founded();
  await cluster.add('a');
  await cluster.warmUp('a');
  t.is(await cluster.read('a'), 1);
  const clock = clocks.get('a');
  if (clock === undefined) throw new Error('node a has no clock');
  clock.rate = 0;
  cluster.network.partition(['a'], ['b', 'c']);
  await cluster.add('b');
  clock.rate = 1;
  await t.throwsAsync(cluster.read('a'), { code: 'PAXAKOS_NO_LEASE' });
  cluster.network.heal();
  await cluster.stopAll();
});

test('H24: setting the wall clock never causes a stale read, and at worst ends the current leases', async (t) => {
  for (const stepMs of [-3_600_000, 3_600_000]) {
    let setMs = 0;
    const cluster = new TestCluster({ tuning: eager });
    await cluster.startAll({ wallClock: () => cluster.clock.now + setMs });
    await cluster.warmUp('a');
    t.is(await cluster.read('a'), 1);
    setMs = stepMs;
    if (stepMs < 0) t.is(await cluster.read('a'), 1);
    else await t.throwsAsync(cluster.read('a'), { code: 'PAXAKOS_NO_LEASE' });
    await cluster.warmUp('a');
    t.is(await cluster.read('a'), 1);
    cluster.network.partition(['a'], ['b', 'c']);
    setMs = 0;
    const { stale, ackedAfterMs } = await contest(cluster, 'a', ['b', 'c'], 1_500);
    t.is(stale, 0);
    t.true((ackedAfterMs ?? Number.NaN) < 1_200);
    await cluster.stopAll();
  }
});

test('H25: restarted members elect no leader until their earlier promises have expired', async (t) => {
  const cluster = await leasingCluster({ tuning: eager });
  cluster.network.partition(['a'], ['b', 'c']);
  for (const id of ['b', 'c']) {
    cluster.kill(id);
    await cluster.start(id);
  }
  const { stale, served, ackedAfterMs } = await contest(cluster, 'a', ['b', 'c'], 1_600);
  t.is(stale, 0);
  t.true(served > 400);
  t.true((ackedAfterMs ?? Number.NaN) > 1_000 && (ackedAfterMs ?? Number.NaN) < 1_200);
  await cluster.stopAll();
});

test("H27: a former leader waits for its successor's leases to expire, like any other node", async (t) => {
  const cluster = await leasingCluster({ tuning: eager });
  // The promise of `c` to `a` has expired, and `a` has promised nothing. So everything depends on the current promise of `c`.
  cluster.network.partition(['a'], ['b', 'c']);
  await cluster.clock.pass(1_100);
  await cluster.add('b');
  await cluster.warmUp('b');
  t.is(await cluster.read('b'), 2);
  cluster.network.partition(['b'], ['a', 'c']);
  const { stale, served, ackedAfterMs } = await contest(cluster, 'b', ['a'], 1_500);
  t.is(stale, 0);
  t.true(served > 400);
  t.true((ackedAfterMs ?? Number.NaN) > 900);
  await cluster.stopAll();
});

test('H27: a member does not bid for leadership while its own promise to a leader is still in force', async (t) => {
  const cluster = await leasingCluster({ tuning: eager });
  cluster.network.partition(['a', 'b'], ['c']);
  await cluster.clock.pass(1_100);
  await cluster.add('b');
  await cluster.warmUp('b');
  t.is(await cluster.read('b'), 2);
  // `c` has promised nothing, so everything depends on `a`.
  cluster.network.partition(['b'], ['a', 'c']);
  const { stale, served, ackedAfterMs } = await contest(cluster, 'b', ['a'], 1_500);
  t.is(stale, 0);
  t.true(served > 400);
  t.true((ackedAfterMs ?? Number.NaN) > 900);
  await cluster.stopAll();
});

test('masterLeases: promises from removed members do not count after a membership change', async (t) => {
  const cluster = await leasingCluster({ tuning: eager, concurrency: 4 });
  for (const id of ['d', 'e']) await cluster.start(id, { starting: { as: 'join' } });
  await cluster.append('a', setMembers('a', 'd', 'e'));
  await cluster.clock.until(() => cluster.node('d').participation.type === 'active');
  await cluster.warmUp('a');
  t.is(await cluster.read('a'), 1);
  cluster.network.partition(['a', 'b', 'c'], ['d', 'e']);
  for (const consistency of ['lease', 'laxLease'] as const) {
    void cluster
      .node('a')
      .append(add(), { retry: () => undefined })
      .catch(() => {});
    const { stale, ackedAfterMs } = await contest(cluster, 'a', ['d'], 1_500, consistency);
    t.is(stale, 0);
    t.true((ackedAfterMs ?? Number.NaN) < 1_200);
  }
  await cluster.stopAll();
});
