// Goal: lasting faults of some nodes do not stop a healthy majority, and the simulator notices if they do. Method: clusters with
// one lasting fault. The simulator constantly checks which nodes are healthy, and whether the log advances.
import { applyWith, defineDecoration, type LogEntry } from '@paxakos/core';
import test from 'ava';
import { HealthyMajority } from '../../src/cluster/healthy-majority.ts';
import { Surveyor } from '../../src/cluster/surveyor.ts';
import type { Fault } from '../../src/faults/fault.ts';
import { Nemesis } from '../../src/faults/nemesis.ts';
import { simulate } from '../../src/index.ts';
import { ConvergencePhase } from '../../src/run/convergence-phase.ts';
import { founded, worldOf } from './faulty-world.ts';

const at = 1_500;

/** Runs a cluster with these faults for 10 s, and constantly checks that a healthy majority makes progress. */
async function surveyed(faults: readonly Fault[]) {
  const { counts, world } = worldOf(faults);
  for (const id of world.plan.founders) world.host(id).start();
  world.clients.begin();
  const surveyor = new Surveyor(world);
  surveyor.begin();
  await world.scheduler.runUntil(10_000);
  return { counts, surveyor, world };
}

const lasting: readonly Fault[] = [
  { at, kind: 'refuseAll', node: 'b' },
  { at, kind: 'otherFormat', node: 'b' },
  { at, kind: 'diskLimited', node: 'b', bytesPerMs: 2 },
  { at, kind: 'linkLimited', from: 'a', to: 'b', bytesPerMs: 2 },
  { at, kind: 'diskHung', node: 'b', forMs: 60_000 },
  { at, kind: 'downgrade', nodes: ['b'], everyMs: 0 },
];

for (const fault of lasting)
  test(`the ${fault.kind} fault on one node does not keep the other nodes from making progress`, async (t) => {
    const { counts, surveyor, world } = await surveyed([fault]);
    t.is(world.violation, undefined);
    t.is(counts()[`fault: ${fault.kind}`], 1);
    t.true(surveyor.judgedMs >= 3_000, `judged for ${surveyor.judgedMs} ms`);
    t.true((world.log.model?.applied ?? 0) > 100);
    const majority = new HealthyMajority(world);
    majority.look();
    t.deepEqual(majority.find(0), ['a', 'c']);
    await new ConvergencePhase(world, new Nemesis(world, {})).run();
    t.is(world.violation, undefined);
  });

test('H85 no node loses its state during a rolling downgrade and a rolling upgrade', async (t) => {
  const nodes = ['a', 'b', 'c'];
  const { counts, world } = await founded(
    [
      { at, kind: 'downgrade', nodes, everyMs: 300 },
      { at: 4_000, kind: 'upgrade', nodes, everyMs: 500 },
    ],
    8_000,
  );
  t.is(world.violation, undefined);
  t.is(counts()['fault: downgrade'], 1);
  t.is(counts()['fault: upgrade'], 1);
  t.truthy(counts()['a node is outdated']);
  t.truthy(counts()['an outdated node continues with newer code']);
  t.deepEqual(
    nodes.map((id) => world.host(id).node?.status === 'outdated'),
    [false, false, false],
  );
});

test('HealthyMajority: find() returns a majority only if its nodes have been healthy and connected for the given time', async (t) => {
  const { world } = await founded([], 3_000);
  const majority = new HealthyMajority(world);
  const found = (forMs = 0) => {
    majority.look();
    return majority.find(forMs);
  };
  t.deepEqual(found(), ['a', 'b']);
  t.is(found(1), undefined);
  await world.scheduler.runUntil(3_100);
  t.deepEqual(found(100), ['a', 'b']);
  world.network.cut('a', 'b');
  t.deepEqual(found(100), ['a', 'c']);
  world.network.cut('c', 'a');
  t.deepEqual(found(100), ['b', 'c']);
  world.host('c').disk.faults.isHung = true;
  t.is(found(), undefined);
  world.host('c').disk.unhang();
  world.network.mendAll();
  t.deepEqual(found(), ['a', 'b']);
  t.is(found(1), undefined, 'the link was cut in the meantime');
  world.host('a').life?.pause();
  t.deepEqual(found(), ['b', 'c']);
  world.host('b').crash(false);
  t.is(found(), undefined);
});

/** Creates a decoration that loses every append after the first 2 s, so that the log no longer advances. */
const losing = (worldMs: () => number) =>
  defineDecoration()({
    name: 'losing',
    install: ({ aroundAppend }) => {
      aroundAppend((next) => (entry, options) => (worldMs() < 2_000 ? next(entry, options) : new Promise(() => {})));
      return {};
    },
  });

test('progress: a run fails if a healthy majority makes no progress while a fault lasts', async (t) => {
  const idle = { apply: applyWith<LogEntry<'nothing', object, null>>({ nothing: () => null }), freeze: () => null };
  const options = {
    seed: 1,
    profile: 'none',
    nodes: 3,
    horizonMs: 12_000,
    state: () => ({ create: () => idle, thaw: () => idle }),
    workload: (id: string) => ({ id, type: 'nothing' }) as const,
  } as const;
  const { violation } = await simulate<typeof idle>({
    ...options,
    decorate: (builder, { worldMs }) => builder.with(losing(worldMs)),
  });
  t.is(violation?.checker, 'progress');
  t.regex(violation?.problem ?? '', /^the log has not advanced for 5\d\d\d ms, although a, b are a healthy majority$/);
  const { judgedMs, passed } = await simulate<typeof idle>(options);
  t.true(passed);
  t.true(judgedMs > 5_000, `judged for ${judgedMs} ms`);
});

test('H82 a 24 MiB state survives a lost disk and a power cut', async (t) => {
  const faults: readonly Fault[] = [
    { at: 4_000, kind: 'forget', node: 'c', downMs: 100 },
    { at: 8_000, kind: 'crash', node: 'b', downMs: 100, isPowerCut: true, afterChanges: 0 },
  ];
  const { counts, world } = worldOf(faults, 3, {
    pages: 768,
    snapshotEveryBytes: 3_000,
    retain: { entries: 20, bytes: 20_000 },
  });
  for (const id of world.plan.founders) world.host(id).start();
  world.clients.begin();
  await world.scheduler.runUntil(10_000);
  await new ConvergencePhase(world, new Nemesis(world, {})).run();
  t.is(world.violation, undefined);
  for (const branch of ['fault: forget', 'a snapshot of tens of megabytes is stored', 'a snapshot is restored'])
    t.truthy(counts()[branch], branch);
});
