// Goal: the nemesis, which causes the planned faults of a run, counts only faults that happened. Faults that overlap do not affect
// one another. Method: a cluster of three whose faults are planned by hand.
import { isVerifying } from '@paxakos/testing';
import test from 'ava';
import type { Fault } from '../../src/faults/fault.ts';
import { founded, worldOf } from './faulty-world.ts';

const weatherOf = (latencyMs: number) => ({ latencyMs, jitterMs: 0, loss: 0, duplication: 0 });

test('nemesis: if several network faults overlap, the latest one applies, and the network recovers when the last one ends', async (t) => {
  const { world } = worldOf([
    { at: 10, kind: 'weather', forMs: 30, weather: weatherOf(100) },
    { at: 20, kind: 'weather', forMs: 10, weather: weatherOf(200) },
    { at: 25, kind: 'weather', forMs: 40, weather: weatherOf(300) },
  ]);
  const fair = world.network.weather.latencyMs;
  const seen: (readonly [number, number])[] = [];
  for (const at of [15, 21, 26, 31, 41, 66]) {
    await world.scheduler.runUntil(at);
    seen.push([at, world.network.weather.latencyMs]);
  }
  const expected = [
    [15, 100],
    [21, 200],
    [26, 300],
    [31, 300],
    [41, 300],
    [66, fair],
  ] as const;
  t.deepEqual(seen, [...expected]);
});

test('nemesis: the end of a network fault does not end a later one', async (t) => {
  const long = { at: 10, kind: 'weather', forMs: 30, weather: weatherOf(100) } as const;
  const short = { at: 5, kind: 'weather', forMs: 10, weather: weatherOf(200) } as const;
  for (const faults of [[long], [short, long]]) {
    const { world } = worldOf(faults);
    await world.scheduler.runUntil(20);
    t.is(world.network.weather.latencyMs, 100);
  }
});

test('nemesis: overlapping disk faults stay in effect until the last one ends', async (t) => {
  const { world } = worldOf([
    { at: 5_000, kind: 'diskFull', node: 'a', forMs: 50 },
    { at: 5_010, kind: 'diskFull', node: 'a', forMs: 10 },
    { at: 5_000, kind: 'diskSlow', node: 'a', forMs: 20, slowness: 10 },
    { at: 5_010, kind: 'diskSlow', node: 'a', forMs: 40, slowness: 100 },
    { at: 5_000, kind: 'diskHung', node: 'b', forMs: 50 },
    { at: 5_010, kind: 'diskHung', node: 'b', forMs: 10 },
  ]);
  for (const id of world.plan.founders) world.host(id).start();
  await world.scheduler.runUntil(5_030);
  const a = world.host('a').disk.faults;
  const b = world.host('b').disk.faults;
  t.deepEqual([a.isFull, a.slowness, b.isHung], [true, 100, true]);
  await world.scheduler.runUntil(5_060);
  t.deepEqual([a.isFull, a.slowness, b.isHung], [false, 1, false]);
});

const onA = { node: 'a', at: 3_000 } as const;
const all: readonly Fault[] = [
  { ...onA, kind: 'pause', forMs: 10 },
  { ...onA, kind: 'clockRate', rate: 2 },
  { ...onA, kind: 'clockJump', aheadMs: 10 },
  { ...onA, kind: 'dissent', forMs: 10, share: 1 },
  { ...onA, kind: 'diskFull', forMs: 500 },
  { ...onA, kind: 'diskHung', forMs: 500 },
  { ...onA, kind: 'diskSlow', forMs: 500, slowness: 10 },
  { ...onA, kind: 'failSync' },
  { ...onA, kind: 'failWrite' },
  { ...onA, kind: 'stop', downMs: 10 },
  { ...onA, kind: 'eject' },
  { ...onA, kind: 'crash', downMs: 10, isPowerCut: true, afterChanges: 3 },
  { at: 3_000, kind: 'admit', node: 'b' },
  { at: 3_000, kind: 'dismiss', node: 'b' },
  { at: 3_000, kind: 'window', concurrency: 4 },
  { at: 3_000, kind: 'add', node: 'd', votes: true },
  { at: 3_000, kind: 'remove', node: 'b', force: false },
  { at: 3_000, kind: 'replace', node: 'b', by: 'd', force: false },
  { at: 3_000, kind: 'promote', node: 'd' },
  { at: 3_000, kind: 'setAddress', node: 'b', address: 'b:1' },
  { at: 3_000, kind: 'setConcurrency', concurrency: 4 },
  { at: 3_000, kind: 'reinstall', node: 'b', downMs: 10 },
  { at: 3_000, kind: 'snapshot', from: 'a', to: 'b' },
  { at: 3_000, kind: 'replay', count: 5 },
  { at: 3_000, kind: 'cut', forMs: 10, ways: [] },
  { at: 3_000, kind: 'blackout', downMs: 10 },
];

test('coverage: ignores faults on a node that never ran', async (t) => {
  const { world, counts } = worldOf(all);
  await world.scheduler.runUntil(5_000);
  t.deepEqual(counts(), {});
});

test('coverage: ignores faults on a node that is down', async (t) => {
  const crash: Fault = { ...onA, at: 2_000, kind: 'blackout', downMs: 60_000 };
  const { counts } = await founded([crash, ...all.filter(({ kind }) => kind !== 'replay')]);
  const faults = Object.keys(counts()).filter((name) => name.startsWith('fault'));
  t.deepEqual(faults, ['fault: blackout']);
});

if (isVerifying)
  test('coverage: each fault that happens is counted exactly once', async (t) => {
    for (const fault of all) {
      if (fault.kind === 'cut') continue;
      // Only a node that is behind installs a snapshot.
      const cut: Fault = {
        at: 1_500,
        kind: 'cut',
        forMs: 1_600,
        ways: [
          ['a', 'b'],
          ['c', 'b'],
        ],
      };
      const { world, counts } = await founded(fault.kind === 'snapshot' ? [cut, fault] : [fault]);
      // A membership change counts only once the new voters govern the next rounds, so run the simulation until then.
      for (let at = 8_000; counts()[`fault: ${fault.kind}`] === undefined && at <= 30_000; at += 1_000)
        await world.scheduler.runUntil(at);
      t.is(world.violation, undefined, fault.kind);
      t.is(counts()[`fault: ${fault.kind}`], 1, fault.kind);
    }
  });

test('H76 a member that is removed and returns with an empty disk votes again', async (t) => {
  for (const nodes of [2, 3]) {
    const { world } = await founded([{ at: 3_000, kind: 'reinstall', node: 'b', downMs: 100 }], 10_000, nodes);
    t.is(world.violation, undefined);
    t.is(world.host('b').node?.participation.type, 'active', `in a cluster of ${nodes}`);
    t.true(world.incarnations.isHealable);
  }
});

test('IncarnationTracker: does not let a node lose data that a two-node cluster needs', async (t) => {
  const { world } = await founded([], 3_000, 2);
  const host = world.host('b');
  t.false(world.incarnations.mayLose(host));
  t.true(world.incarnations.isHealable);
  host.forget();
  t.false(world.incarnations.isHealable);
});

test('IncarnationTracker: refuses to remove a member whose votes the cluster needs', async (t) => {
  const { world } = await founded([], 3_000);
  const { incarnations } = world;
  const end = incarnations.beginRemoval(['a']);
  t.truthy(end);
  t.false(incarnations.mayLose(world.host('b')));
  end?.();
  t.true(incarnations.mayLose(world.host('b')));
  world.host('b').forget();
  t.is(incarnations.beginRemoval(['a']), undefined);
  t.truthy(incarnations.beginRemoval(['b']));
});

test('coverage: ignores disk faults that affect no call, and crashes that never happen', async (t) => {
  const late: readonly Fault[] = [
    { ...onA, at: 4_000, kind: 'diskFull', forMs: 100 },
    { ...onA, at: 4_000, kind: 'failSync' },
    { ...onA, at: 4_000, kind: 'crash', downMs: 10, isPowerCut: true, afterChanges: 3 },
    { ...onA, at: 4_000, kind: 'diskHung', forMs: 100 },
  ];
  const { world, counts } = worldOf(late);
  for (const id of world.plan.founders) world.host(id).start();
  await world.scheduler.runUntil(3_999);
  // Nothing is appended during this time.
  await world.scheduler.runUntil(6_000);
  t.deepEqual(
    Object.keys(counts()).filter((name) => /^(fault:|a (call|sync|write|crash)) /.test(name)),
    [],
  );
});

test('coverage: ignores snapshots that a node sends to itself, and snapshots that never arrive', async (t) => {
  const self = await founded([{ at: 3_000, kind: 'snapshot', from: 'a', to: 'a' }]);
  t.is(self.counts()['fault: snapshot'], undefined);
  const late = await founded([
    { at: 3_000, kind: 'pause', node: 'b', forMs: 1_000 },
    { at: 3_010, kind: 'snapshot', from: 'a', to: 'b' },
    { at: 3_020, kind: 'crash', node: 'b', downMs: 100, isPowerCut: true, afterChanges: 0 },
  ]);
  t.is(late.counts()['fault: snapshot'], undefined);
});

if (isVerifying)
  test('a bit flip while a node is starting may go unnoticed until the next start, without a violation', async (t) => {
    const restarted = async (at: number) => {
      const { world } = await founded([{ at: at - 100, kind: 'diskSlow', node: 'c', forMs: 1_000, slowness: 20 }], at);
      const host = world.host('c');
      host.crash(false);
      host.start();
      return { world, host };
    };
    let unread = 0;
    // A node reads its log while it starts. So a flipped bit goes unnoticed only if the node has already read that part of the log.
    for (let at = 2_800; at < 4_000; at += 100) {
      const { world: measured, host: c } = await restarted(at);
      let endsAt = at;
      for (; c.processStatus === 'starting'; endsAt += 0.1) await measured.scheduler.runUntil(endsAt);
      const { world, host } = await restarted(at);
      await world.scheduler.runUntil(endsAt - 1);
      t.is(host.processStatus, 'starting');
      t.true(host.disk.flip());
      host.isMemoryAtRisk = true;
      await world.scheduler.runUntil(at + 500);
      if (host.isMemoryAtRisk) unread += 1;
      host.crash(false);
      host.start();
      await world.scheduler.runUntil(at + 1_000);
      t.is(world.violation?.problem, undefined, `started at ${at} ms`);
    }
    t.true(unread > 0);
  });
