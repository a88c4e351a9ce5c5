import { elections, locks, maps } from '@paxakos/coordination';
import type { NodeBuilder } from '@paxakos/core';
import {
  type CampaignOptions,
  counterModel,
  registerModel,
  setModel,
  testbedChanges,
  testbedEntry,
  testbedRead,
  type WorkloadRandom,
} from '@paxakos/simulator';
import { loadFeatures } from 'paxakos';
import { allWorkloads, workloadMaps } from './all-workloads.ts';
import { decoratedBranches } from './decorated-branches.ts';
import { decoratedFeatures, lockOptions } from './decorated-features.ts';
import { DecoratedRun } from './decorated-run.ts';
import { type DecoratedState, decoratedFactory, digestOf } from './decorated-state.ts';
import type { FullyDecoratedNode } from './decoration-watch.ts';

/**
 * Resolves to the options of a simulation in which each node has all decorations, in the same order as in the package
 * `paxakos`. The nodes and two clients run the workloads, and additional checkers watch them. Only one run may be in progress at a time.
 */
export async function decoratedSimulation(): Promise<CampaignOptions> {
  let run = new DecoratedRun();
  const load = async (measuresDrift: boolean) => {
    const features = decoratedFeatures({
      worldMs: () => run.worldMs(),
      nextId: () => run.nextId(),
      measuresDrift,
      appendsHeartbeats: !measuresDrift,
    });
    const ofWorkloads = allWorkloads.flatMap(({ decorations = [] }) => decorations);
    return [...(await loadFeatures(features)), locks(lockOptions), elections(), maps(workloadMaps), ...ofWorkloads];
  };
  const [trusting, measuring] = [await load(false), await load(true)];
  return {
    state(founders, window) {
      run = new DecoratedRun();
      return decoratedFactory(founders, window) as never;
    },
    workload: testbedEntry as (id: string, random: WorkloadRandom) => never,
    invariant: (state) => run.checkState(state as DecoratedState),
    digest: (state) => digestOf(state as DecoratedState),
    changes: testbedChanges,
    models: [registerModel, counterModel, setModel],
    reads(id, random) {
      const { entry, read } = testbedRead(id, random);
      return { entry, read: (state) => read((state as unknown as DecoratedState).own.testbed) };
    },
    consistencies: ['linearizable', 'lease', 'laxLease'],
    sessions: 'lasting',
    operatorInstallsSnapshots: false,
    requireUnpromptedLeader: true,
    decorate(builder, { random, worldMs }) {
      run.worldMs = worldMs;
      run.prepare(random);
      const decorations = random.chance(0.5) ? measuring : trusting;
      return decorations.reduce<NodeBuilder<never, object>>(
        (below, decoration) => below.with(decoration as never) as never,
        builder as never,
      ) as never;
    },
    drive: (node, context) => run.begin({ node: node as unknown as FullyDecoratedNode, context }),
    driveClient: (context) => run.beginClient(context),
    unmetCondition: () => run.unmetCondition(),
    requires: decoratedBranches,
  };
}
