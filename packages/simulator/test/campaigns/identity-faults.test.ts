// Goal: the library survives several processes under one id, other clusters, strangers and old disks. Method: a cluster of three
// with one such fault, and the events by which its nodes report it.
import test, { type ExecutionContext } from 'ava';
import type { Fault } from '../../src/faults/fault.ts';
import { Nemesis } from '../../src/faults/nemesis.ts';
import { restoreCluster } from '../../src/faults/restore-cluster.ts';
import { ConvergencePhase } from '../../src/run/convergence-phase.ts';
import { founded } from './faulty-world.ts';

const at = 3_000;

/**
 * Returns a test. It checks that the fault happens once and has the given consequence, and that the nodes still form one cluster.
 */
function survives(fault: Fault, consequence: string, ...others: Fault[]): (t: ExecutionContext) => Promise<void> {
  return async (t) => {
    const { counts, world } = await founded([fault, ...others]);
    t.is(world.violation, undefined);
    t.is(counts()[`fault: ${fault.kind}`], 1);
    t.truthy(world.coverage.counts.get(consequence), consequence);
    const clusters = world.plan.founders.map((id) => world.host(id).node?.clusterId);
    t.deepEqual([...new Set(clusters)], [world.clusterId]);
  };
}

test(
  'H73 a process with a cloned disk stops, and the original node continues',
  survives({ at, kind: 'clone', node: 'b' }, 'message: overlap'),
);

test(
  'H9 a node whose disk is rolled back stops, and restarts with an empty disk',
  // The disk loses its last 2 s. The other nodes can detect this only if the disk then lacks a vote for a later leader. The
  // pauses make the leader change in these 2 s. Either node may win, and the simulator spares the one that leads.
  survives(
    { at: 1_500, kind: 'rollBack', node: 'b', backMs: 2_000 },
    'a node fails',
    { at: 1_500, kind: 'rollBack', node: 'c', backMs: 2_000 },
    { at: 1_600, kind: 'pause', node: 'a', forMs: 600 },
    { at: 2_300, kind: 'pause', node: 'b', forMs: 600 },
  ),
);

test(
  'H71 another cluster with the same name and ids is reported, and has no effect',
  survives({ at, kind: 'foreign', forMs: 2_000 }, 'another cluster is reported'),
);

test(
  'H79 a stranger that sends the right cluster id gets answers, and has no effect',
  survives({ at, kind: 'stranger', id: 'z', claims: 'cluster', forMs: 2_000 }, 'a stranger is answered'),
);

test(
  "H71 a stranger with a member's id but a different cluster id is reported, and has no effect",
  survives({ at, kind: 'stranger', id: 'b', claims: 'another', forMs: 2_000 }, 'another cluster is reported'),
);

test(
  'H75 a members option that differs from the log is reported, and has no effect',
  survives({ at, kind: 'deploy', members: ['a', 'b', 'c', 'd'], everyMs: 500 }, 'options that differ are reported'),
);

test(
  'a state that applies entries slowly causes no violation',
  survives({ at, kind: 'slowState', node: 'b', forMs: 2_000, entryMs: 5 }, 'message: commit'),
);

test('H74 a second process with an empty disk stops after 30 s, and the original node continues', async (t) => {
  const { counts, world } = await founded([{ at, kind: 'second', node: 'b' }], 38_000);
  t.is(world.violation, undefined);
  t.is(counts()['fault: second'], 1);
  t.is(world.host('b').life?.ordinal, 1);
  t.is(world.host('b').node?.participation.type, 'active');
});

test('H72 a second set of nodes with empty disks stops, and the original nodes continue', async (t) => {
  const { counts, world } = await founded([{ at, kind: 'secondSet' }], 50_000);
  t.is(world.violation, undefined);
  t.like(counts(), { 'fault: secondSet': 1, 'fault: second': 3 });
  for (const id of world.plan.founders)
    t.like(world.host(id), { life: { ordinal: 1 }, node: { participation: { type: 'active' } } });
});

test('a cluster whose disks are all lost is restored from a backup', async (t) => {
  const { counts, world } = await founded([]);
  await new ConvergencePhase(world, new Nemesis(world, {})).run();
  await restoreCluster(world);
  t.is(world.violation, undefined);
  t.is(counts()['fault: restore'], 1);
});
