// Goal: the metrics of a node tell the truth, also in an outage, and their number is bounded. Method: clusters on a virtual clock, whose
// registries are scraped as Prometheus would.
import { connect } from '@paxakos/client';
import { createNode, defaultTuning, defineDecoration, never, type Storage } from '@paxakos/core';
import { memoryNetwork, volatileStorage } from '@paxakos/core/memory';
import { add, testStates } from '@paxakos/testing';
import test from 'ava';
import { Registry } from 'prom-client';
import { metrics } from '../src/index.ts';
import { MeasuredCluster, seriesOf } from './measured-cluster.ts';

const hostile = '<script>alert(1)</script>"\n\\';

test('metrics: follow the leader and the majority as members die', async (t) => {
  const cluster = await new MeasuredCluster({ waitMs: 50 }).settled();
  const { leader, followers } = cluster;
  const healthy = { has_majority: 1, spare_members: 1, voters: 3, has_leader: 1, healthy: 1, leader_changes_total: 1 };
  t.like(await cluster.scrape(leader), { ...healthy, is_leader: 1, 'status{status="leading"}': 1 });
  t.like(await cluster.scrape(followers[0]), { ...healthy, is_leader: 0, [`peer_up{peer="${leader}"}`]: 1 });

  cluster.kill(leader);
  const bereft = { has_majority: 1, spare_members: 0, has_leader: 0, [`peer_up{peer="${leader}"}`]: 0 };
  t.like(await cluster.scrape(followers[0]), bereft);
  await cluster.clock.pass(10_000);
  const next = followers.find((id) => cluster.node(id).status === 'leading') as string;
  for (const id of followers)
    t.like(await cluster.scrape(id), { has_leader: 1, leader_changes_total: 2, 'problem{code="memberDown"}': 1 });

  cluster.kill(followers.find((id) => id !== next) as string);
  const before = cluster.clock.now;
  const lost = { has_majority: 0, spare_members: 0, has_leader: 0, is_leader: 0, healthy: 0 };
  t.like(await cluster.scrape(next), { ...lost, 'problem{code="noMajority"}': 1, 'limit_used{limit="map_keys"}': 0 });
  t.is(cluster.clock.now - before, 50, 'the scrape ends after waitMs');
});

test('metrics: a learner is no spare member, and a removed member leaves no series', async (t) => {
  const cluster = await new MeasuredCluster().settled();
  const { leader } = cluster;
  const { members } = cluster.node(leader);
  await cluster.clock.run(members.add({ id: 'd', votes: false }));
  await cluster.start('d', { starting: { as: 'join' } });
  await cluster.clock.pass(5_000);
  t.like(await cluster.scrape(leader), { voters: 3, spare_members: 1, 'peer_up{peer="d"}': 1 });
  await cluster.clock.run(members.remove('d'));
  await cluster.clock.pass(5_000);
  t.false((await cluster.text(leader)).includes('peer="d"'));
});

test('metrics: time appends, syncs and round trips, and count each failed attempt once', async (t) => {
  const cluster = await new MeasuredCluster().settled();
  const { leader, followers } = cluster;
  const [follower] = followers;
  for (const id of [leader, follower]) {
    const before = await cluster.scrape(id);
    for (let count = 0; count < 3; count += 1) await cluster.clock.run(cluster.node(id).append(add()));
    await cluster.clock.run(cluster.node(id).maps.config.set('key', 1));
    const after = await cluster.scrape(id);
    const rise = (name: string) => (after[name] as number) - (before[name] as number);
    t.is(rise('append_duration_seconds_count'), 4);
    t.is(rise('append_duration_seconds_bucket{le="+Inf"}'), 4);
    t.true(rise('sync_duration_seconds_count') >= 4);
    t.is(rise(`peer_round_trip_seconds_count{peer="${followers[1]}"}`), 1);
    t.like(after, { appends_in_progress: 0, lag_rounds: 0, applied_round: cluster.node(id).round });
  }

  cluster.network.partition([leader], followers);
  const failing = t.throwsAsync(cluster.node(leader).append(add(), { retry: never }), { code: 'PAXAKOS_NO_QUORUM' });
  const waiting = await cluster.scrape(leader);
  t.is(waiting['appends_in_progress'], 1);
  t.true((waiting['limit_used{limit="queued_bytes"}'] as number) > 1_024);
  await cluster.clock.run(failing);
  t.like(await cluster.scrape(leader), {
    'append_failures_total{code="PAXAKOS_NO_QUORUM"}': 1,
    appends_in_progress: 0,
  });
});

test('metrics: the time of an append includes its retries', async (t) => {
  const cluster = await new MeasuredCluster().settled();
  const [follower] = cluster.followers;
  cluster.network.partition(...cluster.ids.map((id) => [id]));
  const startedAt = cluster.clock.now;
  const commit = cluster.node(follower).append(add());
  await cluster.clock.pass(12_000);
  cluster.network.heal();
  await cluster.clock.run(commit);
  const seconds = (cluster.clock.now - startedAt) / 1_000;
  const series = await cluster.scrape(follower);
  t.true(Math.abs((series['append_duration_seconds_sum'] as number) - seconds) < 0.1);
  t.like(series, { append_duration_seconds_count: 1, 'append_duration_seconds_bucket{le="10"}': 0 });
});

test('metrics: names add no series, and the limits count them', async (t) => {
  const cluster = await new MeasuredCluster().settled();
  const { clock, network, founders: members } = cluster;
  const node = cluster.node('a');
  // The quotas of schedules and jobs get their series with the first write.
  await clock.run(node.maps.config.set(hostile, 0));
  const before = await cluster.scrape('a');
  const names = [hostile, ...Array.from({ length: 19 }, (_, index) => `name-${index}`)];
  const ids = names.map((_, index) => `client-${index}`);
  const join = (id: string) =>
    connect({ id, members: members.slice(0, 1), transport: network.transport(id), clock: clock.view() });
  await clock.run(Promise.all(ids.map(async (id) => (await join(id)).locks.holdersOf(id))));
  await clock.run(Promise.all(names.flatMap((name) => [node.locks.take(name), node.maps.config.set(name, 1)])));
  for (const name of names) await clock.run(t.throwsAsync(node.locks.take(name, { waitMs: 0 })));
  for (const name of names) void node.schedules.run(name.replace('\n', ''), 3_600_000, () => {});
  await clock.pass(1_000);

  const text = await cluster.text('a');
  const after = seriesOf(text, 'a');
  t.deepEqual(Object.keys(after), Object.keys(before));
  t.notRegex(text, /script|name-|client-/);
  const used = (limit: string) => after[`limit_used{limit="${limit}"}`];
  t.deepEqual(
    ['lock_claims', 'lock_sessions', 'map_keys', 'library_map_keys', 'schedules'].map(used),
    [20, 1, 20, 20, 20],
  );
  t.is(used('clients'), (node as unknown as { clients: { count: number } }).clients.count);
  t.true((used('clients') as number) > 0);
  t.like(after, {
    lock_wait_duration_seconds_count: 20,
    'lock_failures_total{code="PAXAKOS_LEASE_TIMEOUT"}': 20,
    'limit_max{limit="lock_claims"}': 65_536,
    'limit_max{limit="queued_bytes"}': defaultTuning.queuedBytesMax,
    'limit_max{limit="storage_bytes"}': defaultTuning.openBytesMax,
  });
});

test('metrics: count lost locks on their holder, and expired holders on the others', async (t) => {
  const cluster = await new MeasuredCluster().settled();
  const { leader, followers } = cluster;
  const [holder, other] = followers;
  await cluster.clock.run(cluster.node(holder).locks.using('released', () => {}));
  await cluster.clock.run(cluster.node(holder).locks.take([hostile, 'second']));
  t.like(await cluster.scrape(holder), { locks_lost_total: 0, lock_holders_expired_total: 0 });
  cluster.network.partition([holder], [leader, other]);
  await cluster.clock.pass(15_000);
  t.like(await cluster.scrape(holder), { locks_lost_total: 2, 'status{status="cutOff"}': 1 });
  t.like(await cluster.scrape(other), { locks_lost_total: 0, lock_holders_expired_total: 1 });
});

test('metrics: count runs where they happen, and missed ticks on every member', async (t) => {
  const cluster = await new MeasuredCluster().settled();
  const { schedules } = cluster.node('a');
  const ending = new AbortController();
  let runs = 0;
  const job = async () => {
    runs += 1;
    if (runs === 1) throw new Error('no');
    if (runs === 2) await new Promise<void>((resolve) => cluster.clock.view().after(3_500, resolve));
    if (runs === 3) ending.abort();
  };
  await cluster.clock.run(schedules.run('job', 1_000, job, { overlap: 'skip', signal: ending.signal }));
  const [{ counts } = t.fail()] = await cluster.clock.run(schedules.list());
  t.is(counts.missed, 3);
  t.like(await cluster.scrape('a'), {
    'schedule_runs_total{outcome="succeeded"}': 2,
    'schedule_runs_total{outcome="failed"}': 1,
    schedule_run_duration_seconds_sum: 3.5,
    lock_wait_duration_seconds_count: 0,
  });
  t.like(await cluster.scrape('b'), {
    schedule_missed_ticks: 3,
    schedule_failed_runs: 1,
    schedule_run_duration_seconds_count: 0,
  });
});

test('metrics: show a run that never ends, and a pause, on every member', async (t) => {
  const cluster = await new MeasuredCluster().settled();
  const { schedules } = cluster.node('a');
  void schedules.run('job', 1_000, () => new Promise(() => {}));
  await cluster.clock.pass(3_000);
  t.like(await cluster.scrape('b'), { schedules_overdue: 0, schedules_paused: 0 });
  await cluster.clock.pass(5_000);
  await cluster.clock.run(schedules.pause('job'));
  await cluster.clock.pass(500);
  t.like(await cluster.scrape('b'), { schedules_overdue: 1, schedules_paused: 1 });
});

test('metrics: show the jobs on every member', async (t) => {
  const cluster = await new MeasuredCluster().settled();
  const { schedules } = cluster.node('a');
  void schedules.handle('hangs', () => new Promise(() => {}));
  void schedules.handle('fails', () => Promise.reject(new Error('no answer')));
  for (const kind of ['hangs', 'fails', 'waits'])
    await cluster.clock.run(schedules.plan(kind, 'a', { at: new Date(0) }));
  await cluster.clock.pass(6_000);
  t.like(await cluster.scrape('b'), { jobs_waiting: 1, jobs_running: 1, jobs_failed: 1, job_kinds_overdue: 1 });
  t.like(await cluster.scrape('a'), { schedule_run_duration_seconds_count: 1 });
});

test('metrics: a node that is unfounded, disoriented or failed says so', async (t) => {
  const cluster = new MeasuredCluster();
  let isBroken = false;
  const storage = volatileStorage();
  const append = storage.append.bind(storage);
  const broken: Storage['append'] = (records) => (isBroken ? Promise.reject(new Error('EIO')) : append(records));
  await cluster.start('a', { storage: Object.assign(storage, { append: broken }) });
  t.like(await cluster.scrape('a'), { has_majority: 0, spare_members: 0, 'problem{code="unfounded"}': 1 });
  for (const id of ['b', 'c']) await cluster.start(id);
  await cluster.clock.pass(4_000);

  await cluster.node('b').eject('a drill');
  const disoriented = await cluster.scrape('b');
  t.like(disoriented, { healthy: 0, 'status{status="disoriented"}': 1 });
  t.false('limit_used{limit="map_keys"}' in disoriented || 'schedule_missed_ticks' in disoriented);

  isBroken = true;
  await cluster.clock.run(cluster.node('c').append(add()));
  await cluster.clock.pass(1_000);
  t.like(await cluster.scrape('a'), { healthy: 0, has_majority: 0, 'status{status="failed"}': 1 });
});

test('metrics: nodes share a registry, also in the format OpenMetrics, and a restart replaces the series', async (t) => {
  const registry = new Registry();
  registry.setContentType(Registry.OPENMETRICS_CONTENT_TYPE as never);
  const cluster = await new MeasuredCluster({ registry, labels: { shard: hostile } }).settled();
  const ids = async () =>
    [...(await cluster.text('b')).matchAll(/^paxakos_voters\{node_id="(.)"/gm)].map(([, id]) => id);
  t.deepEqual((await ids()).sort(), ['a', 'b', 'c']);
  const shard = String.raw`shard="<script>alert(1)</script>\"\n\\"`;
  t.true((await cluster.text('b')).includes(`\npaxakos_leader_changes_total{node_id="a",${shard}} 1\n`));
  await cluster.stop('a');
  t.deepEqual((await ids()).sort(), ['b', 'c']);
  await cluster.start('a');
  t.deepEqual((await ids()).sort(), ['a', 'b', 'c']);
  const families = (await cluster.text('b')).match(/^# TYPE \S+/gm);
  t.deepEqual(families, [...new Set(families)]);
});

const lone = () =>
  createNode({ id: 'a', members: [{ id: 'a' }], state: testStates(), transport: memoryNetwork().transport('a') });

test('metrics: a registry refuses a second node with the same labels, but not after a failed start', async (t) => {
  const registry = new Registry();
  const failing = defineDecoration()({ name: 'failing', install: () => Promise.reject(new Error('no')) });
  await t.throwsAsync(lone().with(metrics({ registry })).with(failing).start());
  await using first = await lone().with(metrics({ registry })).start();
  await t.throwsAsync(lone().with(metrics({ registry })).start(), { message: /metrics\.labels/ });
  await using _second = await lone()
    .with(metrics({ registry, labels: { shard: 'two' } }))
    .start();
  await first.append(add());
  t.like(seriesOf(await registry.metrics(), 'a'), {
    append_duration_seconds_count: 1,
    'append_duration_seconds_count{shard="two"}': 0,
  });
});

test('metrics: refuses invalid options', (t) => {
  const bad = [
    { register: new Registry() },
    { registry: {} },
    { waitMs: -1 },
    { labels: { le: 'x' } },
    { labels: { 'a b': 'x' } },
    { labels: { shard: 1 } },
    { storage: volatileStorage() },
    { limits: { openBytesMax: 0 } },
  ];
  for (const options of bad) t.throws(() => metrics(options as never), { code: 'PAXAKOS_INVALID' });
});
